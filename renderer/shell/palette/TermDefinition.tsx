import { useEffect, useId, useRef } from 'react'
import type { TermDefinitionLocation } from '../../../app/content/search/lab-documents.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { useStore } from '../../create-store.ts'

interface Props {
  readonly definition: TermDefinitionLocation
  readonly onOpenLab: (lab: string) => void
  readonly onBack: () => void
}

/** Shows the glossary entry of a term that no lesson passage explains. */
export function TermDefinition({ definition, onOpenLab, onBack }: Props) {
  const { term, meaning, synonyms, labs } = definition
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const headingId = useId()
  const article = useRef<HTMLElement>(null)
  // The search field had the focus and has been removed.
  useEffect(() => article.current?.focus(), [])
  return (
    <article ref={article} tabIndex={-1} className="term-definition" aria-labelledby={headingId}>
      <header>
        <h3 id={headingId} lang="en">
          {term}
        </h3>
        <Button weight="quiet" onClick={onBack}>
          {t('palette.backToResults')}
        </Button>
      </header>
      <p lang="en">{meaning}</p>
      <dl>
        {synonyms.length > 0 && (
          <>
            <dt>{t('palette.synonyms')}</dt>
            <dd lang="en">{synonyms.join(', ')}</dd>
          </>
        )}
        {labs.length > 0 && (
          <>
            <dt>{t('palette.relatedLabs')}</dt>
            <dd>
              {labs.map((lab) => (
                <Button key={lab} onClick={() => onOpenLab(lab)}>
                  {getLabTitle(catalogue, lab)}
                </Button>
              ))}
            </dd>
          </>
        )}
      </dl>
    </article>
  )
}
