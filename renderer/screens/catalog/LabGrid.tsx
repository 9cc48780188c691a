import { Icon } from '../../base/controls/Icon.tsx'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { listChaptersWithLabs } from '../../base/store/chapters.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { SubjectTile } from '../study/SubjectTile.tsx'
import { formatLevelCounts } from '../study/subject-labels.ts'
import { type Subject, useSubjects } from '../study/subjects.ts'
import './catalog.css'

/** Shows all labs by chapter, with the user's progress. */
export function LabGrid() {
  const { catalogue, problem } = useStore(catalogueStore, (state) => state)
  const { subjects } = useSubjects()
  return (
    <nav aria-label={t('catalogue.labs')} data-pane="labs">
      {catalogue === null && (
        <LoadingState problem={problem && t('catalogue.loadFailed', { problem })} />
      )}
      {catalogue &&
        listChaptersWithLabs(catalogue).map(({ title, labs }) => (
          <Chapter
            key={title}
            title={title}
            subjects={labs.flatMap(({ id }) => subjects.find(({ lab }) => lab?.id === id) ?? [])}
          />
        ))}
    </nav>
  )
}

export function Chapter({ title, subjects }: { title: string; subjects: readonly Subject[] }) {
  const openLabId = useStore(labStore, (state) => state.id)
  return (
    <section className="lab-chapter">
      <header>
        <h2>{title}</h2>
        <small>{formatLevelCounts(subjects)}</small>
      </header>
      <ul>
        {subjects.map((subject) => (
          <li key={subject.id}>
            <SubjectTile subject={subject} isCurrent={subject.id === openLabId}>
              {subject.lab?.edited && (
                <span
                  className="edited"
                  title={t('catalogue.hasEditedFiles', { title: subject.title })}
                >
                  <Icon name="pencil" size={12} />
                  <span className="hidden-text">{t('catalogue.edited')}</span>
                </span>
              )}
            </SubjectTile>
          </li>
        ))}
      </ul>
    </section>
  )
}
