import type { LabContents } from '../../app/contract/api.ts'
import { formatCourseName } from '../catalogue/course-outline.ts'
import { runCommand } from '../commands/command-registry.ts'
import { t } from '../i18n/translate.ts'

/** Lists what the lab does and does not model, and the course sections that it covers. */
export function LabScopeAndSources({ contents }: { contents: LabContents }) {
  const { models, doesNotModel, sources } = contents.note
  return (
    <section className="sources" aria-label={t('note.aboutThisLab')}>
      <TitledList title={t('note.thisLabModels')} items={models} />
      <TitledList title={t('note.itDoesNotModel')} items={doesNotModel} />
      <p>
        <button type="button" className="link" onClick={() => runCommand('simulation-page')}>
          {t('note.whatEveryRunModels')}
        </button>
      </p>
      <p>
        <button type="button" className="link" onClick={() => runCommand('copy-lab')}>
          {t('note.copyThisLabAnd')}
        </button>
      </p>
      {contents.summary.own && (
        <p>
          <button type="button" className="link" onClick={() => runCommand('own-lab')}>
            {t('note.renameThisLabAdd')}
          </button>
        </p>
      )}
      <TitledList
        title={t('note.itCovers')}
        items={sources.map(({ course, section }) => `${formatCourseName(course)}: ${section}`)}
      />
    </section>
  )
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
