/** Removes notes from Study, and deletes Orrery's copy when the offer to undo has ended. */
import { t } from '../../base/i18n/translate.ts'
import {
  getRpcClient,
  noticeStore,
  showError,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'

export interface ListedNotebook {
  readonly id: string
  readonly name: string
}

/** Version 0.7.0 left removed notes in the state `kept`, in which their copy stays. */
type NotesState = 'listed' | 'kept' | 'deleting'

export async function saveNotesState(
  { id: notebook, name }: ListedNotebook,
  state: NotesState,
): Promise<void> {
  const at = new Date().toISOString()
  await getRpcClient().saveNotebookRecord({
    record: {
      kind: 'notebook',
      notebook,
      name,
      isRemoved: state !== 'listed',
      deletesCopy: state === 'deleting',
      at,
    },
  })
}

export async function removeNotes(
  notebook: ListedNotebook,
  previous: NotesState,
  onChange: () => Promise<void>,
): Promise<void> {
  await saveNotesState(notebook, 'deleting')
  const action = {
    label: t('study.undo'),
    run: (): void => {
      unsubscribe()
      saveNotesState(notebook, previous).then(onChange).catch(showError)
    },
  }
  showNotice(t('notebook.removed', { name: notebook.name }), { action })
  const unsubscribe = noticeStore.subscribe(() => {
    if (noticeStore.get().notices.some((notice) => notice.action === action)) return
    unsubscribe()
    getRpcClient().deleteNotebookCopies({ notebook: notebook.id }).catch(showError)
  })
  await onChange()
}
