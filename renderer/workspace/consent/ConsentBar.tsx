import { useEffect, useState } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import {
  approveConsentRequest,
  type ConsentRequest,
  consentStore,
  watchImportedCode,
} from './consent.ts'
import { FileDiff } from './FileDiff.tsx'
import './consent.css'

/** The bar that appears above the panes while they show code that is not approved. */
export function ConsentBar() {
  useEffect(watchImportedCode, [])
  const request = useStore(consentStore, ({ runRequest, labRequest }) => runRequest ?? labRequest)
  // The dialog belongs to one request, so its button can approve only the code that it shows.
  const [reviewed, setReviewed] = useState<ConsentRequest | null>(null)
  if (request === null) return null
  const { kind, files } = request
  return (
    <section className="message-bar" aria-label={t('consent.viewOnly')}>
      <Icon name="warning" size={14} />
      <p role="status">
        <b>{t('consent.viewOnly')}</b> {t('consent.contains', { kind })} {t('consent.warning')}
      </p>
      <div className="consent-actions">
        <Button onClick={() => setReviewed(request)}>{t('consent.viewCode')}</Button>
        <DecisionButtons request={request} />
      </div>
      <Dialog
        open={reviewed === request}
        onClose={() => setReviewed(null)}
        title={t('consent.title')}
        className="consent-review"
      >
        <p>
          {t('consent.warning')} {t('consent.diffExplained')}
        </p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area needs keyboard focus */}
        <div className="consent-files" tabIndex={0} data-first-focus>
          {files.map((file) => (
            <FileDiff key={`${file.origin}/${file.exercise}/${file.file}`} file={file} />
          ))}
        </div>
        <div className="consent-actions">
          <DecisionButtons request={request} />
        </div>
      </Dialog>
    </section>
  )
}

function DecisionButtons({ request }: { request: ConsentRequest }) {
  const { kind, onDeclined } = request
  return (
    <>
      <Button onClick={() => void approveConsentRequest(request)}>
        {t('consent.approve', { kind })}
      </Button>
      {onDeclined && (
        <Button weight="quiet" onClick={onDeclined}>
          {t('consent.decline', { kind })}
        </Button>
      )}
    </>
  )
}
