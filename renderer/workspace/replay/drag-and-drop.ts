import { notesFilePattern } from '../../../app/content/notebook/decode-notes.ts'
import { wrapBrowserFile } from '../../base/controls/chosen-file.ts'
import { t } from '../../base/i18n/translate.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { openDroppedNotes } from '../notes/open-notes.ts'
import { openReplayFile } from './open-replay.ts'

const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true

/**
 * Opens replays and notes that are dropped on the window. Otherwise, the browser would navigate to
 * the file. Returns a function that removes the listeners.
 */
export function listenForFileDrops(): () => void {
  const onDragOver = (event: DragEvent) => {
    if (!hasFiles(event)) return
    event.preventDefault()
    event.dataTransfer!.dropEffect = 'copy'
    document.body.classList.add('dropping')
  }
  const onDragLeave = (event: DragEvent) => {
    // `dragleave` also fires when the pointer moves between panes.
    if (event.relatedTarget === null) document.body.classList.remove('dropping')
  }
  const onDrop = (event: DragEvent) => {
    if (!hasFiles(event)) return
    event.preventDefault()
    event.stopPropagation()
    document.body.classList.remove('dropping')
    const files = event.dataTransfer!.files
    if (files.length > 1) showNotice(t('replay.onlyFirstOpened'))
    const [file] = files
    const isFolder = event.dataTransfer!.items[0]?.webkitGetAsEntry()?.isDirectory ?? false
    if (file && (isFolder || notesFilePattern.test(file.name)))
      openDroppedNotes(file, isFolder).catch(showError)
    else if (file) void openReplayFile(wrapBrowserFile(file))
  }
  const options = { capture: true }
  window.addEventListener('dragover', onDragOver, options)
  window.addEventListener('dragleave', onDragLeave, options)
  window.addEventListener('drop', onDrop, options)
  return () => {
    window.removeEventListener('dragover', onDragOver, options)
    window.removeEventListener('dragleave', onDragLeave, options)
    window.removeEventListener('drop', onDrop, options)
  }
}
