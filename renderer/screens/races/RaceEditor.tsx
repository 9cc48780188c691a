import 'monaco-editor/languages/definitions/sql/register'
import { useEffect, useRef, useState } from 'react'
import { type OrderProblem, orderMarkers } from '../../../app/model/protocol/order-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { cleanPastedText, enableTabEscape } from '../../panes/editor/editor-input.ts'
import { editorOptions, monaco } from '../../panes/editor/monaco.ts'
import { replaceEditorModelText } from '../../panes/editor/monaco-models.ts'
import { editRaceFile, getRaceText } from './race-files.ts'

type Model = monaco.editor.ITextModel
type Decoration = monaco.editor.IModelDeltaDecoration

/** The models outlive the editor, so that each text keeps its history for Undo. */
const models = new Map<string, Model>()
/** True while a model receives a text that the user has not typed in it. */
let isReplacing = false

/** Returns the model of a file, with its latest text. */
function updateModel(name: string): Model {
  let model = models.get(name)
  if (model === undefined) {
    const created = monaco.editor.createModel(getRaceText(name), 'sql')
    created.onDidChangeContent(() => isReplacing || editRaceFile(name, created.getValue()))
    models.set(name, created)
    model = created
  }
  isReplacing = true
  replaceEditorModelText(model, getRaceText(name))
  isReplacing = false
  return model
}

const decorateLine = (line: number, options: Decoration['options']): Decoration => ({
  range: new monaco.Range(line, 1, line, Number.MAX_SAFE_INTEGER),
  options,
})

/** A marker is a comment, so it must stand out from the comments that have no effect. */
const decorateMarkers = (model: Model): Decoration[] =>
  model
    .getLinesContent()
    .flatMap((text, index) =>
      Object.values(orderMarkers).some((marker) => marker.test(text.trim()))
        ? decorateLine(index + 1, { inlineClassName: 'race-marker' })
        : [],
    )

function createMarker(model: Model, line: number, message: string): monaco.editor.IMarkerData {
  const number = Math.min(line, model.getLineCount())
  return {
    severity: monaco.MarkerSeverity.Error,
    message,
    startLineNumber: number,
    startColumn: model.getLineFirstNonWhitespaceColumn(number),
    endLineNumber: number,
    endColumn: model.getLineMaxColumn(number),
  }
}

/** Edits one SQL file, and marks the line of a mistake or of the selected step. */
export function RaceEditor(props: {
  name: string
  text: string
  mistake: OrderProblem | null
  stepLine: number | null
}) {
  const { name, text, mistake, stepLine } = props
  const element = useRef<HTMLDivElement>(null)
  const [editor, setEditor] = useState<monaco.editor.IStandaloneCodeEditor | null>(null)
  useEffect(() => {
    const created = monaco.editor.create(element.current!, {
      ...editorOptions,
      model: null,
      glyphMargin: false,
      lineNumbersMinChars: 4,
      // Only the words of the text could be suggested, and Enter would accept one by accident.
      quickSuggestions: false,
      ariaLabel: t('races.editor'),
    })
    enableTabEscape(created)
    cleanPastedText(created)
    setEditor(created)
    return () => created.dispose()
  }, [])
  useEffect(() => {
    if (editor === null) return
    const model = updateModel(name)
    if (editor.getModel() !== model) editor.setModel(model)
    const markers = mistake?.line ? [createMarker(model, mistake.line, mistake.message)] : []
    monaco.editor.setModelMarkers(model, 'orrery', markers)
    const line = markers[0]?.startLineNumber ?? stepLine
    const className = markers[0] ? 'race-mistake-line' : 'race-step-line'
    const decorations = editor.createDecorationsCollection([
      ...decorateMarkers(model),
      ...(line ? [decorateLine(line, { isWholeLine: true, className })] : []),
    ])
    if (line) editor.revealLineInCenterIfOutsideViewport(line)
    return () => decorations.clear()
  }, [editor, name, text, mistake, stepLine])
  // Monaco attaches its context menu here, and defines its colors only for `monaco-component`.
  return <div ref={element} className="race-editor monaco-component" />
}
