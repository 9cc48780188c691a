import { useEffect, useRef, useState } from 'react'
import { findExecutingLineAnnotation } from './decorations.ts'
import { LineAnnotation } from './line-annotation.ts'
import { editorOptions, monaco } from './monaco.ts'
import { type DisplayedFile, toMonacoDecorations } from './monaco-code-view.ts'
import {
  type FileRevision,
  getEditorModel,
  setEditorModelRevision,
  switchEditorModelsToLab,
  syncVariantModels,
} from './monaco-models.ts'

/** Shows two variants of a file as an inline diff. */
export function InlineDiff(props: {
  lab: string
  before: FileRevision
  after: DisplayedFile
  /** All files of the variant of `after`, which its imports can refer to. */
  siblings: readonly FileRevision[]
  /** Whether `after` can be edited. `before` is always read-only. */
  editable: boolean
  onEdit: (variant: string, file: string, text: string) => number
}) {
  const { lab, before, after, siblings, editable } = props
  const element = useRef<HTMLDivElement>(null)
  const latest = useRef(props)
  latest.current = props
  const [view, setView] = useState<InlineDiffView | null>(null)
  useEffect(() => {
    const created = new InlineDiffView(element.current!, (text) => {
      const { variant, file } = latest.current.after
      if (!latest.current.editable) return
      setEditorModelRevision(variant, file, latest.current.onEdit(variant, file, text))
    })
    setView(created)
    return () => created.dispose()
  }, [])
  useEffect(() => {
    switchEditorModelsToLab(lab)
    view?.show(before, after, editable)
    syncVariantModels(siblings)
  }, [view, lab, before, after, siblings, editable])
  // Monaco attaches its context menu here, and defines its colors only for `monaco-component`.
  return <div ref={element} className="code-view monaco-component" />
}

/** Wraps the Monaco diff editor. */
class InlineDiffView {
  readonly #editor: monaco.editor.IStandaloneDiffEditor
  readonly #marks: monaco.editor.IEditorDecorationsCollection
  readonly #inlineChanges: monaco.editor.IEditorDecorationsCollection
  readonly #note: LineAnnotation
  /** The executing line, or 0 if there is none. */
  #line = 0
  /** True until the diff of the current models has been computed. */
  #isDiffPending = true

  constructor(element: HTMLElement, onEdit: (text: string) => void) {
    this.#editor = monaco.editor.createDiffEditor(element, {
      ...editorOptions,
      glyphMargin: false,
      // Leaves room for the diff signs between the line numbers and the text.
      lineDecorationsWidth: 20,
      renderOverviewRuler: false,
      renderSideBySide: false,
    })
    const after = this.#editor.getModifiedEditor()
    this.#marks = after.createDecorationsCollection()
    this.#inlineChanges = after.createDecorationsCollection()
    this.#note = new LineAnnotation(after)
    this.#editor.onDidUpdateDiff(() => this.#onDiffUpdated())
    // Deleted lines are laid out later than the other lines, which moves the executing line.
    after.onDidContentSizeChange((size) => size.contentHeightChanged && this.#revealExecutingLine())
    after.onDidChangeModelContent(() => onEdit(after.getValue()))
  }

  show(before: FileRevision, after: DisplayedFile, editable: boolean): void {
    const original = getEditorModel(before)
    const modified = getEditorModel(after)
    this.#editor.updateOptions({ readOnly: !editable })
    const formatLabel = ({ file, variant }: FileRevision) => `${file}, ${variant}`
    this.#editor.getOriginalEditor().updateOptions({ ariaLabel: formatLabel(before) })
    this.#editor.getModifiedEditor().updateOptions({ ariaLabel: formatLabel(after) })
    const shown = this.#editor.getModel()
    if (shown?.original !== original || shown.modified !== modified) {
      // Deleted lines are rendered only once, so they must be tokenized first.
      monaco.editor.colorizeModelLine(original, original.getLineCount())
      this.#editor.setModel({ original, modified })
      this.#isDiffPending = true
    }
    const marks = after.marks.filter(({ kind }) => kind !== 'footnote')
    this.#marks.set(marks.flatMap(toMonacoDecorations))
    this.#note.show(findExecutingLineAnnotation(marks))
    const line = marks.find(({ kind }) => kind === 'executing')?.line ?? 0
    const isMoved = line !== this.#line
    this.#line = line
    if (isMoved && !this.#isDiffPending) this.#revealExecutingLine()
  }

  /** Scrolls to the executing line unless the editor has focus. */
  #revealExecutingLine(): void {
    const after = this.#editor.getModifiedEditor()
    if (this.#line > 0 && !after.hasTextFocus()) {
      after.revealLineInCenterIfOutsideViewport(this.#line)
    }
  }

  #onDiffUpdated(): void {
    const changes = this.#editor.getLineChanges() ?? []
    const model = this.#editor.getModifiedEditor().getModel()
    // The user may have closed the lab in the meantime.
    if (model === null) return
    this.#inlineChanges.set(
      changes.flatMap(({ charChanges = [] }) =>
        charChanges.flatMap((change) => createInlineDecorations(change, model)),
      ),
    )
    if (!this.#isDiffPending) return
    this.#isDiffPending = false
    if (this.#line > 0) this.#revealExecutingLine()
    else this.#editor.revealFirstDiff()
  }

  dispose(): void {
    this.#editor.dispose()
  }
}

/**
 * Highlights the changed characters within a line. A line that changed entirely gets no highlight.
 */
function createInlineDecorations(
  change: monaco.editor.ICharChange,
  model: monaco.editor.ITextModel,
): monaco.editor.IModelDeltaDecoration[] {
  const { modifiedStartLineNumber: line, modifiedStartColumn: from, modifiedEndColumn: to } = change
  const isWhole =
    line !== change.modifiedEndLineNumber ||
    (from <= model.getLineFirstNonWhitespaceColumn(line) && to >= model.getLineMaxColumn(line))
  if (isWhole || line < 1) return []
  const range = new monaco.Range(line, from, line, to)
  return [{ range, options: { inlineClassName: 'other-words' } }]
}
