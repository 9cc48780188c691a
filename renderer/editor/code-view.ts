/** The editor behind its React component: models in, edits and positions out. */
import { meantCode } from '../../app/formats/pasted-code.ts'
import { t } from '../i18n/translate.ts'
import { executingNote, type Mark, type PlacedProblem } from './decorations.ts'
import { LineNote } from './line-note.ts'
import { keepView, modelOf, replace, setRevision, type Text, viewOf } from './models.ts'
import { editorOptions, monaco } from './monaco.ts'

/** What is shown. */
export interface Shown extends Text {
  /** Why keys do nothing; null where they do. */
  readonly readOnly: string | null
  /** A key begins the reader's own copy, and leaves this text as it is. */
  readonly isShipped: boolean
  readonly marks: readonly Mark[]
  readonly problems: readonly PlacedProblem[]
}

/** What the editor tells. */
export interface Told {
  /** Answers the revision of the texts after it. */
  edited(variant: string, file: string, text: string): number
  moved(line: number, column: number): void
  focused(focused: boolean): void
  /** A footnote's mark was pressed, in this line. */
  footnote(line: number): void
}

const owner = 'orrery'

/** One editor. */
export class CodeView {
  readonly #editor: monaco.editor.IStandaloneCodeEditor
  readonly #marks: monaco.editor.IEditorDecorationsCollection
  readonly #note: LineNote
  readonly #told: Told
  #shown: Shown | null = null
  /** The shipped text in which the reader's own code was begun last. */
  #left: Shown | null = null

  constructor(element: HTMLElement, told: Told) {
    this.#told = told
    this.#editor = monaco.editor.create(element, { ...editorOptions, model: null })
    this.#marks = this.#editor.createDecorationsCollection()
    this.#note = new LineNote(this.#editor)
    this.#editor.onDidChangeCursorPosition(({ position }) => {
      told.moved(position.lineNumber, position.column)
    })
    this.#editor.onDidFocusEditorText(() => told.focused(true))
    this.#editor.onDidBlurEditorText(() => {
      told.focused(false)
      this.#editor.updateOptions({ tabFocusMode: false })
    })
    this.#editor.onMouseDown(({ target }) => this.#pressed(target))
    this.#editor.onDidChangeModelContent((event) => this.#changed(event))
    this.#letTabLeave()
    element.addEventListener('paste', (event) => this.#paste(event), { capture: true })
  }

  /** Shows a file; what is the same as before is left alone. */
  show(shown: Shown): void {
    const before = this.#shown
    this.#shown = shown
    const model = modelOf(shown)
    if (this.#editor.getModel() !== model) {
      const old = this.#editor.getModel()
      if (old) keepView(old, this.#editor.saveViewState())
      this.#editor.setModel(model)
      this.#editor.restoreViewState(viewOf(model))
    }
    if (before?.readOnly !== shown.readOnly || before.file !== shown.file) {
      this.#editor.updateOptions({
        readOnly: shown.readOnly !== null,
        ...(shown.readOnly === null ? {} : { readOnlyMessage: { value: shown.readOnly } }),
        ariaLabel: t('editor.escapeThenTabLeaves', { file: shown.file, variant: shown.variant }),
      })
    }
    this.#marks.set(shown.marks.flatMap(decorationsOf))
    this.#note.show(executingNote(shown.marks))
    monaco.editor.setModelMarkers(model, owner, shown.problems.map(markerOf))
  }

  /**
   * Brings a line into sight, and the caret with it: who comes to the editor by key goes on there.
   */
  reveal(line: number, focus: boolean): void {
    const model = this.#editor.getModel()
    const lineNumber = Math.min(line, model?.getLineCount() ?? 1)
    const column = model?.getLineFirstNonWhitespaceColumn(lineNumber) || 1
    this.#editor.setPosition({ lineNumber, column })
    if (focus) this.#editor.focus()
    this.#editor.revealLineInCenterIfOutsideViewport(lineNumber)
  }

  /** Formats the file, if it may be changed. */
  format(): void {
    void this.#editor.getAction('editor.action.formatDocument')?.run()
  }

  /** The line the cursor is in. */
  get line(): number {
    return this.#editor.getPosition()?.lineNumber ?? 1
  }

  focus(): void {
    this.#editor.focus()
  }

  dispose(): void {
    const model = this.#editor.getModel()
    if (model) keepView(model, this.#editor.saveViewState())
    this.#editor.dispose()
  }

  #changed(event: monaco.editor.IModelContentChangedEvent): void {
    const shown = this.#shown
    const model = this.#editor.getModel()
    if (!shown || !model || event.isFlush) return
    const text = model.getValue()
    if (shown.isShipped) {
      if (text === shown.text) return
      this.#goOnInMine(shown, model, event)
    }
    const edited = shown.isShipped ? 'mine' : shown.variant
    setRevision(edited, shown.file, this.#told.edited(shown.variant, shown.file, text))
  }

  /** The key fell into shipped code: the own copy takes it, and the shipped text stays. */
  #goOnInMine(
    shown: Shown,
    model: monaco.editor.ITextModel,
    { changes }: monaco.editor.IModelContentChangedEvent,
  ): void {
    const isFirst = this.#left !== shown
    this.#left = shown
    // A paste tells of its indentation after its text: that is no change of the shipped text.
    const text = isFirst ? shown.text : model.getValue()
    const own = modelOf({ ...shown, variant: 'mine', text })
    replace(own, text)
    if (isFirst) own.pushEditOperations([], [...changes], () => null)
    keepView(own, this.#editor.saveViewState())
    // After this event: Monaco is still telling others of the change.
    queueMicrotask(() => model.setValue(shown.text))
  }

  #pressed(target: monaco.editor.IMouseTarget): void {
    const gutter = target.type === monaco.editor.MouseTargetType.GUTTER_GLYPH_MARGIN
    const line = target.position?.lineNumber
    if (!gutter || line === undefined) return
    const marked = this.#shown?.marks.some((mark) => mark.kind === 'footnote' && mark.line === line)
    if (marked) this.#told.footnote(line)
  }

  /** Before Monaco does: what comes with copied code unseen would be the reader's to find. */
  #paste(event: ClipboardEvent): void {
    const copied = event.clipboardData?.getData('text/plain') ?? ''
    const text = meantCode(copied)
    if (text === copied || !this.#editor.hasTextFocus()) return
    event.preventDefault()
    event.stopPropagation()
    this.#editor.trigger('keyboard', 'paste', { text, pasteOnNewLine: false })
  }

  /** Tab indents, so Escape first gives it back: then Tab moves on as it does everywhere else. */
  #letTabLeave(): void {
    this.#editor.onKeyDown(({ keyCode }) => {
      const { KeyCode } = monaco
      if (keyCode === KeyCode.Tab || keyCode === KeyCode.Shift) return
      this.#editor.updateOptions({ tabFocusMode: keyCode === KeyCode.Escape })
    })
  }
}

/** How Monaco draws a mark. What is of the whole line is on every row of one that wraps. */
export function decorationsOf({
  line,
  kind,
  hover,
  colour,
}: Mark): monaco.editor.IModelDeltaDecoration[] {
  const range = new monaco.Range(line, 1, line, 1)
  const drawn = (...all: monaco.editor.IModelDecorationOptions[]) =>
    all.map((options) => ({ range, options }))
  if (kind === 'footnote') {
    const glyphMarginHoverMessage = { value: hover! }
    return drawn({ glyphMarginClassName: 'mark-footnote', glyphMarginHoverMessage })
  }
  const ran = { isWholeLine: true, linesDecorationsClassName: `mark-ran ${colour}` }
  if (kind === 'ran') return drawn(ran)
  return drawn(
    { ...ran, className: `mark-line ${colour}`, zIndex: 10 },
    { glyphMarginClassName: `mark-arrow ${colour}`, zIndex: 10 },
  )
}

function markerOf({ line, column, message, isRemark }: PlacedProblem): monaco.editor.IMarkerData {
  return {
    severity: isRemark ? monaco.MarkerSeverity.Info : monaco.MarkerSeverity.Error,
    startLineNumber: line,
    startColumn: column,
    endLineNumber: line,
    endColumn: column + 200,
    message,
    source: 'run',
  }
}
