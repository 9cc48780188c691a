import type { LabContents } from '../../app/contract/api.ts'
import { courseName } from '../catalogue/outline.ts'
import { act } from '../commands/command-registry.ts'
import { t } from '../i18n/translate.ts'

/** What the lab models, what it doesn't, and the sections of the courses it covers. */
export function Sources({ contents }: { contents: LabContents }) {
  const { models, doesNotModel, sources } = contents.note
  return (
    <section className="sources" aria-label={t('note.aboutThisLab')}>
      <Listed title={t('note.thisLabModels')} items={models} />
      <Listed title={t('note.itDoesNotModel')} items={doesNotModel} />
      <p>
        <button type="button" className="link" onClick={() => act('simulation-page')}>
          {t('note.whatEveryRunModels')}
        </button>
      </p>
      <p>
        <button type="button" className="link" onClick={() => act('copy-lab')}>
          {t('note.copyThisLabAnd')}
        </button>
      </p>
      {contents.summary.own && (
        <p>
          <button type="button" className="link" onClick={() => act('own-lab')}>
            {t('note.renameThisLabAdd')}
          </button>
        </p>
      )}
      <Listed
        title={t('note.itCovers')}
        items={sources.map(({ course, section }) => `${courseName(course)}: ${section}`)}
      />
    </section>
  )
}

function Listed({ title, items }: { title: string; items: readonly string[] }) {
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
