import { Dialog } from '../controls/Dialog.tsx'
import { t } from '../i18n/translate.ts'
import { LabGrid } from './LabGrid.tsx'

/** The labs over the window, to go on to another. */
export function LabsSheet({ open, onClose }: { open: boolean; onClose: () => void }) {
  return (
    <Dialog open={open} onClose={onClose} title={t('catalogue.labs')} className="labs-sheet">
      {open && <LabGrid onChoose={onClose} />}
    </Dialog>
  )
}
