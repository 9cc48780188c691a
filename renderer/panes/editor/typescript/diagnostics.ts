/**
 * Type-checks the files of the open lab. This replaces Monaco's own validation, which checks only
 * the file that changed and would leave outdated errors in the files that import it.
 */

import * as monaco from 'monaco-editor/editor'
import * as ts from 'monaco-editor/languages/features/typescript/register'
import { flattenDiagnosticMessageText } from 'monaco-editor/languages/features/typescript/tsMode'
import type { LabLanguageService } from './language-service.ts'
import { parseEditorModelUri } from './model-uri.ts'
import { hasProtoMistake } from './proto-modules.ts'
import { typeWorkerNeeded } from './worker-demand.ts'

type Model = monaco.editor.ITextModel

const typingPauseMs = 500
/** The severities, in the order of TypeScript's `DiagnosticCategory`. */
const severities = [
  monaco.MarkerSeverity.Warning,
  monaco.MarkerSeverity.Error,
  monaco.MarkerSeverity.Hint,
  monaco.MarkerSeverity.Info,
] as const

/** The two timers are separate, so that typing cannot postpone the check for an added file. */
const timers: Partial<Record<'typing' | 'files', ReturnType<typeof setTimeout>>> = {}
/** Increases when a check starts or a file is removed, which ends any check that is in progress. */
let generation = 0

const isLabCode = (model: Model): boolean =>
  model.getLanguageId() === 'typescript' && parseEditorModelUri(model.uri) !== null

/** Checks all lab files whenever one of them is created, edited, or removed. */
export function startTypeChecking(): void {
  monaco.editor.onDidCreateModel((model) => {
    if (!isLabCode(model)) return
    model.onDidChangeContent(() => scheduleCheck('typing', typingPauseMs))
    model.onWillDispose(() => {
      monaco.editor.setModelMarkers(model, 'typescript', [])
      generation += 1
      scheduleCheck('files', 0)
    })
    scheduleCheck('files', 0)
  })
}

function scheduleCheck(cause: keyof typeof timers, delayMs: number): void {
  clearTimeout(timers[cause])
  timers[cause] = setTimeout(() => {
    const startedAt = ++generation
    checkModels(startedAt).catch((error: unknown) => {
      // The worker rejects a file that was closed during the check. A newer check follows.
      if (generation === startedAt) throw error
    })
  }, delayMs)
}

async function checkModels(startedAt: number): Promise<void> {
  await typeWorkerNeeded
  if (generation !== startedAt) return
  const models = monaco.editor.getModels().filter(isLabCode)
  if (models.length === 0) return
  // The visible file is checked first.
  models.sort((a, b) => Number(b.isAttachedToEditor()) - Number(a.isAttachedToEditor()))
  // Monaco registers the language asynchronously after the first model, and rejects until then.
  const getWorker = await ts.getTypeScriptWorker().catch(() => null)
  if (getWorker === null) return scheduleCheck('files', typingPauseMs)
  const worker = await getWorker(...models.map(({ uri }) => uri))
  for (const model of models) {
    if (generation !== startedAt) return
    const file = model.uri.toString()
    const version = model.getVersionId()
    // The semantic check comes first because it loads the declarations that suggestions also need.
    const typeErrors = await worker.getSemanticDiagnostics(file)
    const syntaxErrors = await worker.getSyntacticDiagnostics(file)
    // If a file does not parse, most type errors are only consequences.
    const diagnostics =
      syntaxErrors.length > 0 || hasProtoMistake(model)
        ? syntaxErrors
        : [...typeErrors, ...(await worker.getSuggestionDiagnostics(file))]
    const warnings = await (worker as unknown as LabLanguageService).getCodeWarnings(file)
    if (generation !== startedAt) return
    // The positions are outdated if the user has typed in this file. A newer check follows.
    if (model.getVersionId() !== version) continue
    const markers = diagnostics.map((diagnostic) => toMarker(model, diagnostic))
    const advice = warnings.map(({ start, length, message }) => ({
      ...locateMessage(model, { start, length, messageText: message }),
      severity: monaco.MarkerSeverity.Warning,
    }))
    monaco.editor.setModelMarkers(model, 'typescript', [...advice, ...markers])
  }
}

function toMarker(model: Model, diagnostic: ts.Diagnostic): monaco.editor.IMarkerData {
  const relatedInformation = (diagnostic.relatedInformation ?? []).flatMap((related) => {
    const source = related.file && monaco.editor.getModel(monaco.Uri.parse(related.file.fileName))
    return source ? [{ ...locateMessage(source, related), resource: source.uri }] : []
  })
  return {
    ...locateMessage(model, diagnostic),
    severity: severities[diagnostic.category],
    code: String(diagnostic.code),
    tags: [
      ...(diagnostic.reportsUnnecessary ? [monaco.MarkerTag.Unnecessary] : []),
      ...(diagnostic.reportsDeprecated ? [monaco.MarkerTag.Deprecated] : []),
    ],
    relatedInformation,
  }
}

function locateMessage(
  model: Model,
  { start = 0, length, messageText }: Pick<ts.Diagnostic, 'start' | 'length' | 'messageText'>,
): monaco.IRange & { message: string } {
  const from = model.getPositionAt(start)
  const to = model.getPositionAt(start + (length || 1))
  const message = flattenDiagnosticMessageText(messageText, '\n')
  return { ...monaco.Range.fromPositions(from, to), message }
}
