/**
 * A few words beside a line of code: behind its end, or over it where the line is too long. Those
 * of a failure then get a row below it; for every event that would make the code jump as it plays.
 */
import type { monaco } from './monaco.ts'

const gapPx = 24
const rowPx = 20
/** With less room behind the code, the words lie over its end or below it. */
const leastPx = 200

/** The words beside the executing line. */
export class LineNote {
  readonly #editor: monaco.editor.ICodeEditor
  readonly #node = document.createElement('div')
  #line = 0
  #isFailure = false
  #mounted = false
  /** The row that was made for the words. */
  #row: { id: string; line: number; model: monaco.editor.ITextModel } | null = null

  constructor(editor: monaco.editor.ICodeEditor) {
    this.#editor = editor
    this.#node.className = 'line-note'
    // What happened is told in the panes of the run; here it would interrupt the reading of code.
    this.#node.setAttribute('aria-hidden', 'true')
    editor.onDidScrollChange(() => this.#place())
    // Lines are wrapped anew only after the layout has been told of.
    editor.onDidLayoutChange(() => queueMicrotask(() => this.#place()))
  }

  /** Shows words beside a line, in the colour of `colour`; null takes them away. */
  show(note: { line: number; text: string; colour: string } | null): void {
    this.#line = note?.line ?? 0
    this.#isFailure = note?.colour === 'fail'
    this.#node.textContent = note?.text ?? ''
    this.#node.className = `line-note ${note?.colour ?? ''}`
    const widget = {
      getId: () => 'line-note',
      getDomNode: () => this.#node,
      getPosition: () => null,
    }
    if (note && !this.#mounted) this.#editor.addOverlayWidget(widget)
    if (!note && this.#mounted) this.#editor.removeOverlayWidget(widget)
    this.#mounted = note !== null
    this.#place()
  }

  #place(): void {
    const editor = this.#editor
    const model = editor.getModel()
    const line = this.#line
    if (line === 0 || !model || line > model.getLineCount()) {
      this.#makeRow(null)
      return
    }
    const { contentLeft, contentWidth, verticalScrollbarWidth } = editor.getLayoutInfo()
    const right = contentLeft + contentWidth - verticalScrollbarWidth
    const last = model.getLineMaxColumn(line)
    const behind = contentLeft + this.#offsetOf(last) + gapPx
    const isBelow = this.#isFailure && right - behind < leastPx
    this.#makeRow(isBelow ? model : null)
    const indent = contentLeft + this.#offsetOf(model.getLineFirstNonWhitespaceColumn(line)) + gapPx
    const from = isBelow ? indent : behind
    this.#node.style.maxWidth = `${Math.max(leastPx, right - from)}px`
    const left = Math.max(contentLeft, Math.min(from, right - this.#node.offsetWidth))
    const top = editor.getTopForPosition(line, last) - editor.getScrollTop()
    this.#node.style.transform = `translate(${left}px, ${top + (isBelow ? rowPx : 0)}px)`
  }

  /** Below 0 while the line is out of sight. */
  #offsetOf(column: number): number {
    return this.#editor.getOffsetForColumn(this.#line, column)
  }

  /** Keeps a row free below the line in this model; null gives it back. */
  #makeRow(model: monaco.editor.ITextModel | null): void {
    const before = this.#row
    const line = this.#line
    if (model === null ? before === null : before?.model === model && before.line === line) return
    const domNode = document.createElement('div')
    domNode.className = 'mark-line fail'
    this.#editor.changeViewZones((rows) => {
      if (before) rows.removeZone(before.id)
      const row = { afterLineNumber: line, heightInPx: rowPx, domNode }
      this.#row = model && { id: rows.addZone(row), line, model }
    })
  }
}
