import type { LabContents } from '../../app/contract/api.ts'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { switchLabRevision } from './switch-revision.ts'
import './revisions.css'

/** Offers to return to each other archived revision of a lab that has saved edits. */
export function EarlierWorkLinks({ contents: { revisions } }: { contents: LabContents }) {
  if (revisions === undefined) return null
  return revisions.edited
    .filter((revision) => revision !== revisions.revision && revision !== revisions.current)
    .map((revision) => (
      <p key={revision} className="earlier-work">
        {t('revisions.earlierWork', { revision })}
        <Button onClick={() => void switchLabRevision(revision)}>
          {t('revisions.returnTo', { revision })}
        </Button>
      </p>
    ))
}
