import { useEffect, useState } from 'react'
import type { ApiResult } from '../../app/contract/api.ts'
import { Button } from '../controls/Button.tsx'
import { Dialog } from '../controls/Dialog.tsx'
import { ImportExportDialog } from '../export/ImportDialog.tsx'
import { exportUserData, startUserDataImport } from '../export/import-export.ts'
import { t } from '../i18n/translate.ts'
import { getRpcClient, showError } from '../store/rpc-client-and-notices.ts'

/** The About dialog, and the dialog that takes its place during an import or after an export. */
export function AboutAndDataDialogs(props: { open: boolean; onClose: () => void }) {
  return (
    <>
      <AboutDialog {...props} />
      <ImportExportDialog />
    </>
  )
}

/** Shows the version, the host, and the location of the user's files. */
function AboutDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [about, setAbout] = useState<ApiResult<'about'> | null>(null)
  useEffect(() => {
    if (open) getRpcClient().about().then(setAbout, showError)
  }, [open])
  return (
    <Dialog open={open} onClose={onClose} title={t('app.aboutOrrery')}>
      <p>{t('app.description')}</p>
      {about && (
        <dl className="about">
          <dt>{t('app.version')}</dt>
          <dd>{about.version}</dd>
          <dt>{t('app.runsIn')}</dt>
          <dd>{about.host === 'electron' ? t('app.desktopWindow') : t('app.browserWindow')}</dd>
          <dt>{t('app.platform')}</dt>
          <dd>{about.platform}</dd>
          <dt>{t('app.dataFolder')}</dt>
          <dd>
            <code>{about.dataFolder}</code>
          </dd>
        </dl>
      )}
      <p className="own-data">
        <Button onClick={() => void exportUserData()}>{t('app.exportData')}</Button>
        <Button onClick={startUserDataImport}>{t('app.importData')}</Button>
      </p>
      <Licenses />
    </Dialog>
  )
}

/** Shows the third-party licenses, which load when the section is expanded. */
function Licenses() {
  const [text, setText] = useState<string | null>(null)
  const read = async () => setText(await (await fetch('licences.md')).text())
  return (
    <details onToggle={() => text === null && void read().catch(showError)}>
      <summary>{t('app.thirdPartyLicenses')}</summary>
      <pre className="licences">{text ?? '…'}</pre>
    </details>
  )
}
