import type { LabContents } from '../../app/contract/api.ts'
import { meantRun } from '../../app/note/resolve-run.ts'
import type { Live } from '../../app/note/run-context.ts'
import { Icon } from '../controls/Icon.tsx'
import { t } from '../i18n/translate.ts'
import { InstantLink } from './InstantLink.tsx'

interface Props {
  readonly block: Live
  readonly contents: LabContents
  /** Its number among the lesson's moments. */
  readonly moment: number | undefined
}

/** `{run …}`, `{table …}` and their like: a line that brings a run and its pane to the stage. */
export function LiveBlock({ block, contents, moment }: Props) {
  const { description } = contents.summary
  if (description === null || block.at.run === null) return null
  const run = meantRun(block.at.run, description)
  if (typeof run === 'string') return <p className="fault">{run}</p>
  const scenario = description.scenarios.find(({ id }) => id === run.scenario)
  return (
    <p className="live" data-moment={moment}>
      <Icon name="play" size={12} />
      <span>
        <InstantLink at={block.at} contents={contents}>
          {scenario?.title}
        </InstantLink>{' '}
        <small>{[run.variant, ...shownIn(block)].join(' · ')}</small>
      </span>
    </p>
  )
}

/** What is to be seen there, where that is not the map alone. */
function shownIn({ name, settings }: Live): readonly string[] {
  if (name === 'run') return [settings.show ?? 'latency']
  if (name === 'sequence') return [t('note.messageByMessage')]
  return name === 'table' ? [[settings.service, settings.name].filter(Boolean).join('.')] : []
}
