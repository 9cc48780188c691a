import { useEffect, useRef, useState } from 'react'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { editorPositionStore, revealSourceLocation } from '../../base/store/editor-position.ts'
import { useStore } from '../../create-store.ts'
import { monaco } from './monaco.ts'
import { type CodeViewListener, type DisplayedFile, MonacoCodeView } from './monaco-code-view.ts'
import { type FileRevision, switchEditorModelsToLab, syncVariantModels } from './monaco-models.ts'
import { typeProblemStore } from './problems.ts'
import { parseEditorModelUri } from './typescript/model-uri.ts'

/** Edits one file. When `lab` changes, the models of the previous lab are disposed. */
export function CodeEditor(props: {
  lab: string
  displayedFile: DisplayedFile
  /** All service files and modules of the displayed variant. */
  siblings: readonly FileRevision[]
  onEdit: CodeViewListener['onEdit']
  onFootnote: CodeViewListener['onFootnoteClick']
}) {
  const { lab, displayedFile, siblings } = props
  const element = useRef<HTMLDivElement>(null)
  const latest = useRef(props)
  latest.current = props
  const [view, setView] = useState<MonacoCodeView | null>(null)
  useEffect(() => {
    const created = new MonacoCodeView(element.current!, {
      onEdit: (...edit) => latest.current.onEdit(...edit),
      onCursorMove: (line, column) => editorPositionStore.set({ line, column }),
      onFocusChange: (focused) => editorPositionStore.set({ focused }),
      onFootnoteClick: (line) => latest.current.onFootnote(line),
    })
    setView(created)
    return () => created.dispose()
  }, [])
  useEffect(() => {
    switchEditorModelsToLab(lab)
    // The view must be updated first. Otherwise, it would treat reloaded text in its model as user
    // input.
    view?.show(displayedFile)
    syncVariantModels(siblings)
  }, [view, lab, displayedFile, siblings])
  useTypeProblems(displayedFile.variant)
  useRevealRequest(view, displayedFile.file)
  useFocusRequest(view)
  useDefinitionOpener()
  useCommandHandlers({
    format: () => view?.format(),
    'to-note': () => view && props.onFootnote(view.line),
  })
  // Monaco attaches its context menu here, and defines its colors only for `monaco-component`.
  return <div ref={element} className="code-view monaco-component" />
}

/** Reveals the line that another pane requested, once its file is displayed. */
function useRevealRequest(view: MonacoCodeView | null, file: string): void {
  const revealRequest = useStore(editorPositionStore, (state) => state.revealRequest)
  useEffect(() => {
    if (!view || revealRequest?.file !== file) return
    view.reveal(revealRequest.line, revealRequest.focus, revealRequest.keepsCaret)
    if (revealRequest.range) view.center(revealRequest.range.first, revealRequest.range.last)
    // The request must not move the cursor again when the user returns to this file.
    editorPositionStore.set({ revealRequest: null })
  }, [view, revealRequest, file])
}

function useFocusRequest(view: MonacoCodeView | null): void {
  const wantsFocus = useStore(editorPositionStore, (state) => state.wantsFocus)
  useEffect(() => {
    if (!view || !wantsFocus) return
    view.focus()
    editorPositionStore.set({ wantsFocus: false })
  }, [view, wantsFocus])
}

/** Makes Go to Definition open the tab of the file that contains the definition. */
function useDefinitionOpener(): void {
  useEffect(() => {
    const opener = monaco.editor.registerEditorOpener({
      openCodeEditor(editor, uri, target) {
        const source = parseEditorModelUri(uri)
        if (source === null || uri.path === editor.getModel()?.uri.path) return false
        const line = target && ('lineNumber' in target ? target.lineNumber : target.startLineNumber)
        revealSourceLocation({ file: source.file, line: line ?? 1 }, true)
        return true
      },
    })
    return () => opener.dispose()
  }, [])
}

/** Publishes the warnings and type errors in a variant's files to `typeProblemStore`. */
function useTypeProblems(variant: string): void {
  useEffect(() => {
    const publish = () => {
      const markers = monaco.editor.getModelMarkers({ owner: 'typescript' })
      const problems = markers.flatMap((marker) => {
        const source = parseEditorModelUri(marker.resource)
        if (source?.variant !== variant || marker.severity < monaco.MarkerSeverity.Warning)
          return []
        const { startLineNumber: line, startColumn: column, message } = marker
        const isWarning = marker.severity === monaco.MarkerSeverity.Warning
        return [{ file: source.file, line, column, message, isWarning }]
      })
      // A warning often names the cause of the type errors around it.
      problems.sort((a, b) => Number(b.isWarning) - Number(a.isWarning))
      typeProblemStore.set({ problems })
    }
    publish()
    const listener = monaco.editor.onDidChangeMarkers(publish)
    return () => {
      listener.dispose()
      typeProblemStore.set({ problems: [] })
    }
  }, [variant])
}
