/** A replay file dropped on the window. */

import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { openFile } from './replay-store.ts'

const holdsFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') === true

/** Takes dropped files until the returned function is called; without it a drop leaves the page. */
export function listenToDrops(): () => void {
  const over = (event: DragEvent) => {
    if (!holdsFiles(event)) return
    event.preventDefault()
    event.dataTransfer!.dropEffect = 'copy'
    document.body.classList.add('dropping')
  }
  const leave = (event: DragEvent) => {
    // Moving from one pane to the next is no leaving.
    if (event.relatedTarget === null) document.body.classList.remove('dropping')
  }
  const drop = (event: DragEvent) => {
    if (!holdsFiles(event)) return
    event.preventDefault()
    event.stopPropagation()
    document.body.classList.remove('dropping')
    const files = event.dataTransfer!.files
    if (files.length > 1) tell(t('replay.oneReplayAtA'))
    const [file] = files
    if (file) void openFile(file)
  }
  const options = { capture: true }
  window.addEventListener('dragover', over, options)
  window.addEventListener('dragleave', leave, options)
  window.addEventListener('drop', drop, options)
  return () => {
    window.removeEventListener('dragover', over, options)
    window.removeEventListener('dragleave', leave, options)
    window.removeEventListener('drop', drop, options)
  }
}
