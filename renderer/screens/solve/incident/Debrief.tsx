import { useMemo } from 'react'
import type { PublishedOutage } from '../../../../app/model/sdk/orrery.d.ts'
import { diffFiles } from '../../../../app/simulation/judging/exercise/solution-diff.ts'
import { t } from '../../../base/i18n/translate.ts'
import { labStore } from '../../../base/store/lab.ts'
import { useStore } from '../../../create-store.ts'
import { getStartingFiles } from '../first-step.ts'
import { Markdown } from '../Markdown.tsx'
import { CodeChanges } from '../Solution.tsx'
import type { ExerciseState } from '../use-exercise-state.ts'

const outageParts = ['happened', 'remedy', 'simplified'] as const

/** Formats `2020-03-09`, `2020-03`, or `2020` without adding precision. */
function formatOutageDate(date: string): string {
  const [, month, day] = date.split('-')
  return new Date(date).toLocaleDateString(document.documentElement.lang || 'en', {
    timeZone: 'UTC',
    year: 'numeric',
    ...(month && { month: 'long' }),
    ...(day && { day: 'numeric' }),
  })
}

/** Explains the cause of an incident, its repair, and the real outage that it reproduces. */
export function Debrief({ state }: { state: ExerciseState }) {
  const { cause, outage } = state.exercise.incident!.debrief
  return (
    <div className="incident-debrief">
      <div>
        <h2>{t('incident.cause')}</h2>
        <Markdown text={cause} />
      </div>
      <Repairs state={state} />
      {outage && <Outage outage={outage} />}
    </div>
  )
}

/** Shows the learner's changes, if there are any, beside those of the reference solution. */
function Repairs({ state }: { state: ExerciseState }) {
  const { solution } = state
  const edits = useStore(labStore, (lab) => lab.edits)
  const starting = getStartingFiles(state)
  const changes = useMemo(() => diffFiles(starting, edits), [starting, edits])
  return (
    <div className="incident-repairs">
      {changes.length > 0 && (
        <section aria-label={t('incident.ownRepair')}>
          <h2>{t('incident.ownRepair')}</h2>
          <CodeChanges changes={changes} />
        </section>
      )}
      <section aria-label={t('incident.referenceRepair')}>
        <h2>{t('incident.referenceRepair')}</h2>
        {solution === null && <i className="busy-line" />}
        {solution?.problem && <p>{solution.problem}</p>}
        <CodeChanges changes={solution?.changes ?? []} />
      </section>
    </div>
  )
}

function Outage({ outage }: { outage: PublishedOutage }) {
  const { company, date, url } = outage
  return (
    <div>
      <h2>{t('incident.outage', { company, date: formatOutageDate(date) })}</h2>
      <a href={url} target="_blank" rel="noreferrer" title={url}>
        {t('incident.readReport')}
      </a>
      {outageParts.map((part) => (
        <div key={part}>
          <h3>{t(`incident.${part}`)}</h3>
          <Markdown text={outage[part]} />
        </div>
      ))}
    </div>
  )
}

/** Covers the editor after a pass. */
export function DebriefCover({ state }: { state: ExerciseState }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="solve-moment scroll" aria-label={t('incident.debrief')} tabIndex={0}>
      <Debrief state={state} />
    </section>
  )
}
