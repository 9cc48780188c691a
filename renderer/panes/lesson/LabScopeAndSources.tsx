import type { LabContents } from '../../../app/contract/api.ts'
import type { UntoleratedFault } from '../../../app/model/sdk/orrery.d.ts'
import { getCourseTitle } from '../../../resources/courses/courses.ts'
import { runCommand } from '../../base/commands/command-registry.ts'
import { t } from '../../base/i18n/translate.ts'

/** Lists what the lab does and does not model, and the course sections that it covers. */
export function LabScopeAndSources({ contents }: { contents: LabContents }) {
  const { models, doesNotModel, sources } = contents.note
  const untoleratedFaults = contents.summary.description?.untoleratedFaults ?? []
  return (
    <section className="sources" aria-label={t('note.aboutThisLab')}>
      <TitledList title={t('note.modeledHeading')} items={models} />
      <TitledList title={t('note.notModeledHeading')} items={doesNotModel} />
      <TitledList
        title={t('note.untoleratedFaults')}
        items={untoleratedFaults.map(formatUntoleratedFault)}
      />
      <p>
        <button type="button" className="link" onClick={() => runCommand('simulation-page')}>
          {t('note.simulationModel')}
        </button>
      </p>
      <p>
        <button type="button" className="link" onClick={() => runCommand('copy-lab')}>
          {t('note.copyLab')}
        </button>
      </p>
      {contents.summary.own && (
        <p>
          <button type="button" className="link" onClick={() => runCommand('own-lab')}>
            {t('note.manageLab')}
          </button>
        </p>
      )}
      <TitledList
        title={t('note.topicsCovered')}
        items={sources.map(({ course, section }) => `${getCourseTitle(course)}: ${section}`)}
      />
    </section>
  )
}

function formatUntoleratedFault({ kind, target, peer, reason }: UntoleratedFault): string {
  const kinds = [kind].flat().map((name) => t('note.untoleratedFaultKind', { kind: name }))
  return `${kinds.join(', ')} (${peer === undefined ? target : `${target} ↔ ${peer}`}): ${reason}`
}

function TitledList({ title, items }: { title: string; items: readonly string[] }) {
  if (items.length === 0) return null
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </>
  )
}
