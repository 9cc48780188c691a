import { useEffect, useState } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import './consent.css'

/** Asks whose code it is, if the data folder has code but no record of approvals. */
export function OwnCodeDialog() {
  const [isOpen, setIsOpen] = useState(false)
  useEffect(() => {
    getRpcClient()
      .hasUnconfirmedCode({})
      .then(({ isUnconfirmed }) => setIsOpen(isUnconfirmed), showError)
  }, [])
  function answer(isOwn: boolean): void {
    setIsOpen(false)
    getRpcClient()
      .confirmOwnCode({ isOwn })
      // Every screen has loaded the code as unapproved.
      .then(() => isOwn && location.reload(), showError)
  }
  return (
    <Dialog
      open={isOpen}
      onClose={() => setIsOpen(false)}
      title={t('consent.ownTitle')}
      className="consent-question"
    >
      <p>
        {t('consent.ownQuestion')} {t('consent.warning')}
      </p>
      <p>{t('consent.ownAdvice')}</p>
      <div className="consent-actions">
        <Button onClick={() => answer(false)} data-first-focus>
          {t('consent.notOwn')}
        </Button>
        <Button onClick={() => answer(true)}>{t('consent.own')}</Button>
      </div>
    </Dialog>
  )
}
