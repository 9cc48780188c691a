import { t } from '../../base/i18n/translate.ts'
import {
  type EditorLineMark,
  findExecutingLineAnnotation,
  type LineInspector,
  type LocatedProblem,
} from './decorations.ts'
import { cleanPastedText, enableTabEscape } from './editor-input.ts'
import { ExecutionCounts } from './execution-counts.ts'
import { LineAnnotation } from './line-annotation.ts'
import { LineInspection } from './line-inspection.ts'
import { editorOptions, monaco } from './monaco.ts'
import {
  type FileRevision,
  getEditorModel,
  getEditorViewState,
  replaceEditorModelText,
  saveEditorViewState,
  setEditorModelRevision,
} from './monaco-models.ts'

export interface DisplayedFile extends FileRevision {
  /** The reason that the file is read-only, or null if it is editable. */
  readonly readOnly: string | null
  /** True for built-in code. Typing in it edits the user's copy and leaves this text unchanged. */
  readonly isShipped: boolean
  readonly marks: readonly EditorLineMark[]
  readonly problems: readonly LocatedProblem[]
  /** Reserves room for execution counts, so that the code does not move when they appear. */
  readonly hasCounts: boolean
  readonly inspector: LineInspector | undefined
}

export interface CodeViewListener {
  /** Returns the store revision after the edit. */
  onEdit(variant: string, file: string, text: string): number
  onCursorMove(line: number, column: number): void
  onFocusChange(focused: boolean): void
  /** Called when the user clicks the footnote marker on a line. */
  onFootnoteClick(line: number): void
}

const owner = 'orrery'

/** Wraps a Monaco editor. It displays file models and reports edits and cursor movement. */
export class MonacoCodeView {
  readonly #editor: monaco.editor.IStandaloneCodeEditor
  readonly #marks: monaco.editor.IEditorDecorationsCollection
  readonly #note: LineAnnotation
  readonly #counts: ExecutionCounts
  readonly #inspection: LineInspection
  readonly #listener: CodeViewListener
  #shown: DisplayedFile | null = null
  /** The built-in file from which the user's copy was last started. */
  #forkedFrom: DisplayedFile | null = null
  /** The line that was revealed without the caret, until the caret moves or the file changes. */
  #revealed: monaco.IPosition | null = null

  constructor(element: HTMLElement, listener: CodeViewListener) {
    this.#listener = listener
    this.#editor = monaco.editor.create(element, { ...editorOptions, model: null })
    this.#marks = this.#editor.createDecorationsCollection()
    this.#note = new LineAnnotation(this.#editor)
    this.#counts = new ExecutionCounts(this.#editor)
    this.#inspection = new LineInspection(this.#editor)
    this.#editor.onDidChangeCursorPosition(({ position }) => {
      this.#revealed = null
      listener.onCursorMove(position.lineNumber, position.column)
    })
    this.#editor.onDidFocusEditorText(() => listener.onFocusChange(true))
    this.#editor.onDidBlurEditorText(() => listener.onFocusChange(false))
    this.#editor.onMouseDown(({ target }) => this.#onMouseDown(target))
    this.#editor.onDidChangeModelContent((event) => this.#onContentChanged(event))
    enableTabEscape(this.#editor)
    this.#keepCaretVisible()
    cleanPastedText(this.#editor)
  }

  /** Displays a file. The model and options are updated only if they changed. */
  show(shown: DisplayedFile): void {
    const before = this.#shown
    this.#shown = shown
    const model = getEditorModel(shown)
    if (this.#editor.getModel() !== model) {
      const old = this.#editor.getModel()
      const hadFocus = this.#editor.hasTextFocus()
      if (old) saveEditorViewState(old, this.#editor.saveViewState())
      this.#editor.setModel(model)
      this.#revealed = null
      this.#editor.restoreViewState(getEditorViewState(model))
      // Monaco reports no cursor movement for a file that opens at its first character.
      this.#listener.onCursorMove(this.line, this.#editor.getPosition()?.column ?? 1)
      if (hadFocus) this.#editor.focus()
    }
    if (
      before?.readOnly !== shown.readOnly ||
      before.file !== shown.file ||
      before.variant !== shown.variant
    ) {
      this.#editor.updateOptions({
        readOnly: shown.readOnly !== null,
        ...(shown.readOnly === null ? {} : { readOnlyMessage: { value: shown.readOnly } }),
        ...(shown.hasCounts && { lineNumbersMinChars: 7 }),
        ariaLabel: t('editor.accessibleName', { file: shown.file, variant: shown.variant }),
      })
    }
    this.#marks.set(shown.marks.flatMap(toMonacoDecorations))
    this.#note.show(findExecutingLineAnnotation(shown.marks))
    this.#counts.show(shown.marks)
    this.#inspection.connect(shown.inspector)
    monaco.editor.setModelMarkers(model, owner, shown.problems.map(toMarker))
  }

  /**
   * Scrolls to a line and moves the caret there, so that keyboard users continue from that line.
   */
  reveal(line: number, focus: boolean, keepsCaret = false): void {
    const model = this.#editor.getModel()
    const lineNumber = Math.min(line, model?.getLineCount() ?? 1)
    const column =
      model?.getLineFirstNonWhitespaceColumn(lineNumber) || model?.getLineMaxColumn(lineNumber) || 1
    if (!keepsCaret) this.#editor.setPosition({ lineNumber, column })
    this.#revealed = keepsCaret ? { lineNumber, column } : null
    if (focus) this.#editor.focus()
    // An editor that was hidden until now has not measured its size yet.
    this.#editor.layout()
    this.#editor.revealLineInCenterIfOutsideViewport(lineNumber)
  }

  center(firstLine: number, lastLine: number): void {
    this.#editor.revealLinesInCenter(firstLine, lastLine)
  }

  /** Formats the file if it is editable. */
  format(): void {
    void this.#editor.getAction('editor.action.formatDocument')?.run()
  }

  /** The line that contains the cursor. */
  get line(): number {
    return this.#editor.getPosition()?.lineNumber ?? 1
  }

  focus(): void {
    this.#editor.focus()
  }

  dispose(): void {
    const model = this.#editor.getModel()
    if (model) saveEditorViewState(model, this.#editor.saveViewState())
    this.#inspection.dispose()
    this.#editor.dispose()
    this.#listener.onFocusChange(false)
  }

  #onContentChanged(event: monaco.editor.IModelContentChangedEvent): void {
    const shown = this.#shown
    const model = this.#editor.getModel()
    if (!shown || !model || event.isFlush) return
    const text = model.getValue()
    if (shown.isShipped) {
      if (text === shown.text) return
      this.#forkToUserVariant(shown, model, event)
    }
    const edited = shown.isShipped ? 'mine' : shown.variant
    setEditorModelRevision(
      edited,
      shown.file,
      this.#listener.onEdit(shown.variant, shown.file, text),
    )
  }

  /** Moves an edit of built-in code to the user's copy and restores the built-in text. */
  #forkToUserVariant(
    shown: DisplayedFile,
    model: monaco.editor.ITextModel,
    { changes }: monaco.editor.IModelContentChangedEvent,
  ): void {
    const isFirst = this.#forkedFrom !== shown
    this.#forkedFrom = shown
    // A paste reports its indentation in a second event, which must not be applied to the built-in
    // text.
    const text = isFirst ? shown.text : model.getValue()
    const userModel = getEditorModel({ ...shown, variant: 'mine', text })
    // The model can hold the edits of another variant, which Undo must not restore.
    if (isFirst) userModel.setValue(text)
    else replaceEditorModelText(userModel, text)
    if (isFirst) userModel.pushEditOperations([], [...changes], () => null)
    saveEditorViewState(userModel, this.#editor.saveViewState())
    // Deferred because Monaco is still notifying other listeners of this change.
    queueMicrotask(() => model.setValue(shown.text))
  }

  #onMouseDown(target: monaco.editor.IMouseTarget): void {
    const gutter = target.type === monaco.editor.MouseTargetType.GUTTER_GLYPH_MARGIN
    const line = target.position?.lineNumber
    if (!gutter || line === undefined) return
    const marked = this.#shown?.marks.some((mark) => mark.kind === 'footnote' && mark.line === line)
    if (marked) this.#listener.onFootnoteClick(line)
  }

  /** Keeps the caret or the revealed line in view if a panel opens, unless it is already hidden. */
  #keepCaretVisible(): void {
    let lastHeight = this.#editor.getLayoutInfo().height
    this.#editor.onDidLayoutChange(({ height }) => {
      const heightBefore = lastHeight
      lastHeight = height
      const position = this.#revealed ?? this.#editor.getPosition()
      // A hidden editor is only a few pixels high, and it keeps its scroll position.
      if (position === null || height >= heightBefore || height < editorOptions.lineHeight!) return
      // Deferred because Monaco has not applied the new height to its viewport yet.
      queueMicrotask(() => {
        const caret = this.#editor.getScrolledVisiblePosition(position)
        if (caret === null || caret.top < 0 || caret.top >= heightBefore) return
        const { Immediate } = monaco.editor.ScrollType
        // The values of a revealed line can be below it.
        if (this.#revealed)
          this.#editor.revealPositionInCenterIfOutsideViewport(position, Immediate)
        else this.#editor.revealPosition(position, Immediate)
      })
    })
  }
}

/**
 * Converts a mark to Monaco decorations. Whole-line decorations cover every row of a wrapped line.
 */
export function toMonacoDecorations({
  line,
  kind,
  hover,
  text,
  color,
}: EditorLineMark): monaco.editor.IModelDeltaDecoration[] {
  const range = new monaco.Range(line, 1, line, 1)
  const toDecorations = (...all: monaco.editor.IModelDecorationOptions[]) =>
    all.map((options) => ({ range, options }))
  if (kind === 'footnote') {
    const glyphMarginHoverMessage = { value: hover! }
    return toDecorations({ glyphMarginClassName: 'mark-footnote', glyphMarginHoverMessage })
  }
  if (kind === 'changed')
    return toDecorations({
      isWholeLine: true,
      className: 'mark-changed-text',
      marginClassName: 'mark-changed',
    })
  if (kind === 'count') return []
  if (kind === 'subject' || kind === 'exception')
    return toDecorations({
      isWholeLine: true,
      className: `mark-${kind}`,
      marginClassName: `mark-${kind}`,
    })
  if (kind === 'step')
    return toDecorations({
      isWholeLine: true,
      className: 'mark-step',
      marginClassName: 'mark-step-margin',
    })
  // Monaco limits a column to the length of its line.
  const wholeLine = new monaco.Range(line, 1, line, 1_000_000)
  if (kind === 'unexecuted')
    return [{ range: wholeLine, options: { inlineClassName: 'mark-unexecuted' } }]
  if (kind === 'value') {
    // Injected text wraps with its line, so a value hides no code.
    const cursorStops = monaco.editor.InjectedTextCursorStops.None
    // Monaco can wrap after a closing bracket, which must not leave only brackets for the next row.
    const content = ` ${text?.replace(/(?<=[)\]}]) (?=[\]} ]*$)/g, '')}`.replace(/\s/g, '\u00a0')
    return [
      { content: '  ', cursorStops },
      { content, cursorStops, inlineClassName: `mark-value ${color ?? ''}` },
    ].map((after) => ({ range: wholeLine, options: { after } }))
  }
  const ran = { isWholeLine: true, linesDecorationsClassName: `mark-ran ${color}` }
  if (kind === 'ran') return toDecorations(ran)
  return toDecorations(
    { ...ran, className: `mark-line ${color}`, zIndex: 10 },
    { glyphMarginClassName: `mark-arrow ${color}`, zIndex: 10 },
  )
}

function toMarker({ line, column, message, isWarning }: LocatedProblem): monaco.editor.IMarkerData {
  return {
    severity: isWarning ? monaco.MarkerSeverity.Info : monaco.MarkerSeverity.Error,
    startLineNumber: line,
    startColumn: column,
    endLineNumber: line,
    endColumn: column + 200,
    message,
    source: 'run',
  }
}
