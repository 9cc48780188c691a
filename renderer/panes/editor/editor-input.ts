/** The handling of keys and pasted text that every editable Monaco editor has. */
import { cleanPastedCode } from '../../../app/analysis/formats/clean-pasted-code.ts'
import { monaco } from './monaco.ts'

type Editor = monaco.editor.IStandaloneCodeEditor

/**
 * Tab normally indents. After Escape, it moves the focus instead, so that the editor is not a
 * keyboard trap.
 */
export function enableTabEscape(editor: Editor): void {
  editor.onKeyDown(({ keyCode }) => {
    const { KeyCode } = monaco
    if (keyCode === KeyCode.Tab || keyCode === KeyCode.Shift) return
    editor.updateOptions({ tabFocusMode: keyCode === KeyCode.Escape })
  })
  editor.onDidBlurEditorText(() => editor.updateOptions({ tabFocusMode: false }))
}

/**
 * Cleans pasted code before Monaco handles it, because invisible characters cause errors that are
 * hard to find.
 */
export function cleanPastedText(editor: Editor): void {
  const paste = (event: ClipboardEvent): void => {
    const copied = event.clipboardData?.getData('text/plain') ?? ''
    const text = cleanPastedCode(copied)
    if (text === copied || !editor.hasTextFocus()) return
    event.preventDefault()
    event.stopPropagation()
    editor.trigger('keyboard', 'paste', { text, pasteOnNewLine: false })
  }
  editor.getContainerDomNode().addEventListener('paste', paste, { capture: true })
}
