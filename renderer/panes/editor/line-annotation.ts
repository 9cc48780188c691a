/**
 * Shows a short annotation after a line of code, or over its end if the line is too long. A failure
 * gets its own row below a long line. Doing that for every event would make the code jump during
 * playback.
 */
import type { monaco } from './monaco.ts'

const gapPx = 24
const rowPx = 20
/** With less space than this after the code, the annotation overlaps the line or moves below it. */
const minWidthPx = 200

export class LineAnnotation {
  readonly #editor: monaco.editor.ICodeEditor
  readonly #node = document.createElement('div')
  #line = 0
  #keepsCodeVisible = false
  #mounted = false
  /** The view zone that is reserved for the annotation. */
  #row: { id: string; line: number; model: monaco.editor.ITextModel } | null = null

  constructor(editor: monaco.editor.ICodeEditor) {
    this.#editor = editor
    this.#node.className = 'line-note'
    // The run panes already describe the event. Here it would interrupt a screen reader in the
    // code.
    this.#node.setAttribute('aria-hidden', 'true')
    editor.onDidScrollChange(() => this.#layout())
    // Monaco rewraps lines only after it emits the layout event.
    editor.onDidLayoutChange(() => queueMicrotask(() => this.#layout()))
  }

  /** Shows an annotation, or hides it if `note` is null. */
  show(note: { line: number; text: string; color: string } | null): void {
    this.#line = note?.line ?? 0
    this.#keepsCodeVisible = note?.color === 'fail'
    this.#node.textContent = note?.text ?? ''
    this.#node.className = `line-note ${note?.color ?? ''}`
    const widget = {
      getId: () => 'line-note',
      getDomNode: () => this.#node,
      getPosition: () => null,
    }
    if (note && !this.#mounted) this.#editor.addOverlayWidget(widget)
    if (!note && this.#mounted) this.#editor.removeOverlayWidget(widget)
    this.#mounted = note !== null
    this.#layout()
  }

  #layout(): void {
    const editor = this.#editor
    const model = editor.getModel()
    const line = this.#line
    if (line === 0 || !model || line > model.getLineCount()) {
      this.#reserveRow(null)
      return
    }
    const { contentLeft, contentWidth, verticalScrollbarWidth } = editor.getLayoutInfo()
    const right = contentLeft + contentWidth - verticalScrollbarWidth
    const last = model.getLineMaxColumn(line)
    const afterCode = contentLeft + this.#getColumnOffset(last) + gapPx
    const isBelow = this.#keepsCodeVisible && right - afterCode < minWidthPx
    this.#reserveRow(isBelow ? model : null)
    const indent =
      contentLeft + this.#getColumnOffset(model.getLineFirstNonWhitespaceColumn(line)) + gapPx
    const from = isBelow ? indent : afterCode
    this.#node.style.maxWidth = `${Math.max(minWidthPx, right - from)}px`
    const left = Math.max(contentLeft, Math.min(from, right - this.#node.offsetWidth))
    const top = editor.getTopForPosition(line, last) - editor.getScrollTop()
    this.#node.style.transform = `translate(${left}px, ${top + (isBelow ? rowPx : 0)}px)`
  }

  /** Returns a negative value while the line is not visible. */
  #getColumnOffset(column: number): number {
    return this.#editor.getOffsetForColumn(this.#line, column)
  }

  /** Reserves a row below the line, or releases it if `model` is null. */
  #reserveRow(model: monaco.editor.ITextModel | null): void {
    const before = this.#row
    const line = this.#line
    if (model === null ? before === null : before?.model === model && before.line === line) return
    const domNode = document.createElement('div')
    domNode.className = `mark-line ${this.#node.classList[1]}`
    this.#editor.changeViewZones((rows) => {
      if (before) rows.removeZone(before.id)
      const row = { afterLineNumber: line, heightInPx: rowPx, domNode }
      this.#row = model && { id: rows.addZone(row), line, model }
    })
  }
}
