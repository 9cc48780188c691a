import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { UserNoteEditor } from './UserNoteEditor.tsx'

/** Edits the user's note on the open lab without leaving its layout. */
export function UserNoteDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const contents = useStore(labStore, (state) => state.contents)
  return (
    <Dialog open={open} onClose={onClose} title={t('note.yourNote')}>
      {contents && <UserNoteEditor lab={contents.summary.id} text={contents.ownNote} />}
    </Dialog>
  )
}
