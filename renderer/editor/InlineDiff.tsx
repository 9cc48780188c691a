import { useEffect, useRef, useState } from 'react'
import { decorationsOf, type Shown } from './code-view.ts'
import { executingNote } from './decorations.ts'
import { LineNote } from './line-note.ts'
import { modelOf, modelsFor, setRevision, type Text } from './models.ts'
import { editorOptions, monaco } from './monaco.ts'

/** Two variants of a file as one text: lines of one of them alone are marked. */
export function Merged(props: {
  lab: string
  before: Text
  after: Shown
  /** Keys change what is shown; the lines of the other variant stay as they are. */
  editable: boolean
  onEdit: (variant: string, file: string, text: string) => number
}) {
  const { lab, before, after, editable } = props
  const element = useRef<HTMLDivElement>(null)
  const latest = useRef(props)
  latest.current = props
  const [view, setView] = useState<MergedView | null>(null)
  useEffect(() => {
    const made = new MergedView(element.current!, (text) => {
      const { variant, file } = latest.current.after
      if (!latest.current.editable) return
      setRevision(variant, file, latest.current.onEdit(variant, file, text))
    })
    setView(made)
    return () => made.dispose()
  }, [])
  useEffect(() => {
    modelsFor(lab)
    view?.show(before, after, editable)
  }, [view, lab, before, after, editable])
  return <div ref={element} className="code-view" />
}

/** The editor behind it. */
class MergedView {
  readonly #editor: monaco.editor.IStandaloneDiffEditor
  readonly #marks: monaco.editor.IEditorDecorationsCollection
  readonly #words: monaco.editor.IEditorDecorationsCollection
  readonly #note: LineNote
  /** The line that executes; 0 for none. */
  #line = 0
  /** Its differences are not yet known. */
  #isNew = true

  constructor(element: HTMLElement, onEdit: (text: string) => void) {
    this.#editor = monaco.editor.createDiffEditor(element, {
      ...editorOptions,
      glyphMargin: false,
      // Signs stand between the numbers and the text.
      lineDecorationsWidth: 20,
      renderOverviewRuler: false,
      renderSideBySide: false,
    })
    const after = this.#editor.getModifiedEditor()
    this.#marks = after.createDecorationsCollection()
    this.#words = after.createDecorationsCollection()
    this.#note = new LineNote(after)
    this.#editor.onDidUpdateDiff(() => this.#compared())
    // The lines of the other variant take their room later than those of this one.
    after.onDidContentSizeChange((size) => size.contentHeightChanged && this.#follow())
    after.onDidChangeModelContent(() => onEdit(after.getValue()))
  }

  show(before: Text, after: Shown, editable: boolean): void {
    const original = modelOf(before)
    const modified = modelOf(after)
    this.#editor.updateOptions({ readOnly: !editable })
    const nameOf = ({ file, variant }: Text) => `${file}, ${variant}`
    this.#editor.getOriginalEditor().updateOptions({ ariaLabel: nameOf(before) })
    this.#editor.getModifiedEditor().updateOptions({ ariaLabel: nameOf(after) })
    const shown = this.#editor.getModel()
    if (shown?.original !== original || shown.modified !== modified) {
      // Lines of the other variant are drawn once: their words have to be known by then.
      monaco.editor.colorizeModelLine(original, original.getLineCount())
      this.#editor.setModel({ original, modified })
      this.#isNew = true
    }
    const marks = after.marks.filter(({ kind }) => kind !== 'footnote')
    this.#marks.set(marks.flatMap(decorationsOf))
    this.#note.show(executingNote(marks))
    const line = marks.find(({ kind }) => kind === 'executing')?.line ?? 0
    const isMoved = line !== this.#line
    this.#line = line
    if (isMoved && !this.#isNew) this.#follow()
  }

  /** Where the run is, as long as nobody types. */
  #follow(): void {
    const after = this.#editor.getModifiedEditor()
    if (this.#line > 0 && !after.hasTextFocus()) {
      after.revealLineInCenterIfOutsideViewport(this.#line)
    }
  }

  #compared(): void {
    const changes = this.#editor.getLineChanges() ?? []
    const model = this.#editor.getModifiedEditor().getModel()
    // The lab may have been left meanwhile.
    if (model === null) return
    this.#words.set(
      changes.flatMap(({ charChanges = [] }) =>
        charChanges.flatMap((change) => wordsOf(change, model)),
      ),
    )
    if (!this.#isNew) return
    this.#isNew = false
    if (this.#line > 0) this.#follow()
    else this.#editor.revealFirstDiff()
  }

  dispose(): void {
    this.#editor.dispose()
  }
}

/** Words that differ in a line that is else the same; a line that is new needs no mark. */
function wordsOf(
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
