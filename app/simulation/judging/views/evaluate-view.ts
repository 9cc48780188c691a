import type { CodeChanges } from '../../../model/lab/code-changes.ts'
import type { LabView, ViewNote } from '../../../model/protocol/lab-views.ts'
import { collectDrawnRequests } from '../../../model/protocol/view-values.ts'
import type { ViewRun, ViewSpec } from '../../../model/sdk/orrery.d.ts'
import { safeToString } from '../../../model/trace/text/safe-to-string.ts'
import { findErrorSourceLocation } from '../../platform/locate-error.ts'
import { resetLabLoopBudget } from '../../platform/loop-budget.ts'
import { followEdits } from './follow-edits.ts'
import { viewKinds } from './view-kinds.ts'
import { annotations, type ParseContext, ViewDataError } from './view-parsers.ts'

/** Calls a view's function. A failure affects only this view, never the result of the run. */
export function evaluateView(
  spec: ViewSpec,
  run: ViewRun,
  describesRun: (captionKey: string) => boolean,
  changes?: CodeChanges,
): LabView {
  const collected = new Map<string, ViewNote>()
  const addNote = (note: ViewNote) => void collected.set(`${note.code} ${note.name}`, note)
  const view = callView(spec, changes ? followEdits(run, changes, addNote) : run, describesRun)
  const notes = [...collected.values()]
  // The data might now be stored elsewhere, and the view would draw it as lost.
  const blocking = notes.filter(({ code }) => code === 'replacedTable' || code === 'removedColumn')
  if (blocking.length > 0)
    return { kind: 'problem', title: spec.title, message: '', notes: blocking }
  if (view.kind === 'problem') return view
  if (changes) notes.push(...noteFailedRequests(view.data, run))
  return notes.length > 0 ? { ...view, notes } : view
}

function callView(spec: ViewSpec, run: ViewRun, describesRun: (key: string) => boolean): LabView {
  const { kind, title } = spec
  resetLabLoopBudget()
  try {
    const focusEvent = run.failures[0]?.event ?? 0
    const context: ParseContext = { focusEvent, dropped: [], omittedCount: 0 }
    const data = viewKinds[kind].parse(spec.data(run), 'data', context)
    const write = Object.entries(spec.captions ?? {}).find(([key]) => describesRun(key))?.[1]
    const captions = write && writeCaptions(() => annotations(write(run), 'captions', context))
    const { dropped, omittedCount } = context
    return {
      kind,
      title,
      data,
      ...captions,
      ...(dropped.length > 0 && { dropped }),
      ...(omittedCount > 0 && { omittedCount }),
    } as LabView
  } catch (error) {
    return { kind: 'problem', title, message: describeError(error) }
  }
}

function writeCaptions(write: () => unknown): { captions: unknown } | { captionProblem: string } {
  try {
    return { captions: write() }
  } catch (error) {
    return { captionProblem: describeError(error) }
  }
}

/** A request that fails early never reaches what most views draw. */
function noteFailedRequests(data: unknown, run: ViewRun): ViewNote[] {
  const failed = run.requests().filter(({ outcome }) => outcome !== 'ok' && outcome !== 'pending')
  if (failed.length === 0) return []
  const drawn = collectDrawnRequests(data, run.requestOf)
  const value = failed.filter(({ request }) => !drawn.has(request)).length
  return value > 0 ? [{ code: 'failedRequests', value }] : []
}

function describeError(error: unknown): string {
  const message = safeToString(error instanceof Error ? error.message : error)
  const isExplained =
    error instanceof ViewDataError || (error instanceof Error && 'isMissing' in error)
  if (isExplained) return message
  const { file, line } = findErrorSourceLocation(error)
  return `The view threw an error${file === undefined ? '' : ` at ${file}:${line}`}: ${message}`
}
