import type { LabContents } from '../../../app/contract/api.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { switchLabRevision } from './switch-revision.ts'
import './revisions.css'

/** Offers to return to each other archived revision with saved edits or solved exercises. */
export function EarlierWorkLinks({ contents }: { contents: LabContents }) {
  const { revisions, solvedElsewhere = {} } = contents
  if (revisions === undefined) return null
  const solvedIn = Object.values(solvedElsewhere)
  return [...new Set([...revisions.edited, ...solvedIn])]
    .filter((revision) => revision !== revisions.revision && revision !== revisions.current)
    .map((revision) => {
      const count = solvedIn.filter((other) => other === revision).length
      const sentences = [
        ...(revisions.edited.includes(revision) ? [t('revisions.earlierWork', { revision })] : []),
        ...(count > 0 ? [t('revisions.solvedEarlier', { count, revision })] : []),
      ]
      return (
        <p key={revision} className="earlier-work">
          {sentences.join(' ')}
          <Button onClick={() => void switchLabRevision(revision)}>
            {t('revisions.returnTo', { revision })}
          </Button>
        </p>
      )
    })
}
