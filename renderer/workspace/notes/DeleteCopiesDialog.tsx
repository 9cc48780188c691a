import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import './delete-copies.css'

/** Warns before Orrery deletes the copies of files whose originals it cannot find. */
export function DeleteCopiesDialog(props: {
  files: readonly string[]
  onDelete: () => Promise<void>
  onClose: () => void
}) {
  const { files, onDelete, onClose } = props
  const count = files.length
  const confirm = (): void => {
    onClose()
    onDelete().catch(showError)
  }
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('notebook.onlyCopyTitle', { count })}
      className="delete-copies"
    >
      <p>{t('notebook.onlyCopy', { count })}</p>
      <ul>
        {files.map((file) => (
          <li key={file}>{file}</li>
        ))}
      </ul>
      <footer className="row">
        <span className="grow" />
        <Button data-first-focus onClick={onClose}>
          {t('data.cancel')}
        </Button>
        <Button icon="trash" onClick={confirm}>
          {t('notebook.deleteCopies', { count })}
        </Button>
      </footer>
    </Dialog>
  )
}
