import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { listChaptersWithLabs } from '../../base/store/chapters.ts'
import { useStore } from '../../create-store.ts'
import { LabGrid, LabLinks } from './LabGrid.tsx'

/** A compact list of chapters for the first launch. Each chapter expands to show its labs. */
export function ChapterList() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  // `LabGrid` shows the error if the catalogue failed to load.
  if (catalogue === null) return <LabGrid />
  const chapters = listChaptersWithLabs(catalogue)
  const half = Math.ceil(chapters.length / 2)
  return (
    <nav className="lab-grid chapter-list" aria-label={t('catalogue.labs')} data-pane="labs">
      {[chapters.slice(0, half), chapters.slice(half)].map((column, index) => (
        <div key={index}>
          {column.map(({ title, labs }) => (
            <details key={title}>
              <summary>
                {title} <span className="num">{labs.length}</span>
              </summary>
              <LabLinks labs={labs} />
            </details>
          ))}
        </div>
      ))}
    </nav>
  )
}
