/** Passes Edit menu actions to the code editor, which loads later and has its own undo history. */

export type EditorAction = 'undo' | 'redo' | 'select-all' | 'find'

let runInFocusedEditor: (action: EditorAction) => boolean = () => false

export function registerEditorActions(run: typeof runInFocusedEditor): void {
  runInFocusedEditor = run
}

/** Returns false if no editor has the focus. */
export function runEditorAction(action: EditorAction): boolean {
  return runInFocusedEditor(action)
}
