import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { getWorkspaceEdits, listWorkspaces } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { switchLabRevision } from './switch-revision.ts'

/** The bar that appears above the panes while they show an archived revision of a lab. */
export function ArchivedRevisionBar() {
  const revisions = useStore(labStore, ({ contents }) => contents?.revisions)
  const hasEdits = useStore(labStore, (state) =>
    listWorkspaces(state).some((id) => Object.keys(getWorkspaceEdits(state, id)).length > 0),
  )
  if (!revisions?.archived) return null
  const { revision, current } = revisions
  const explanation = hasEdits ? t('revisions.editsAreKept') : t('revisions.hasBeenUpdated')
  return (
    <section className="message-bar" aria-label={t('revisions.archivedVersion')}>
      <p role="status">
        <b>{t('revisions.archivedVersion')}</b> {t('revisions.displayed', { revision })}{' '}
        {current === null ? t('revisions.noLongerShipped') : explanation}
      </p>
      {current !== null && (
        <Button onClick={() => void switchLabRevision(current)}>
          {t('revisions.openCurrent')}
        </Button>
      )}
    </section>
  )
}
