import type { LabView } from '../../protocol/lab-views.ts'
import type { ViewRun, ViewSpec } from '../../sdk/orrery.d.ts'
import { safeToString } from '../../trace/text/safe-to-string.ts'
import { findErrorSourceLocation } from '../locate-error.ts'
import { resetLabLoopBudget } from '../loop-budget.ts'
import { viewKinds } from './view-kinds.ts'
import { annotations, type ParseContext, ViewDataError } from './view-parsers.ts'

/** Calls a view's function. A failure affects only this view, never the result of the run. */
export function evaluateView(
  spec: ViewSpec,
  run: ViewRun,
  describesRun: (captionKey: string) => boolean,
): LabView {
  const { kind, title } = spec
  resetLabLoopBudget()
  try {
    const focusEvent = run.failures[0]?.event ?? 0
    const context: ParseContext = { focusEvent, dropped: [], omittedCount: 0 }
    const data = viewKinds[kind].parse(spec.data(run), 'data', context)
    const write = Object.entries(spec.captions ?? {}).find(([key]) => describesRun(key))?.[1]
    const captions = write && annotations(write(run), 'captions', context)
    const { dropped, omittedCount } = context
    return {
      kind,
      title,
      data,
      ...(write && { captions }),
      ...(dropped.length > 0 && { dropped }),
      ...(omittedCount > 0 && { omittedCount }),
    } as LabView
  } catch (error) {
    return { kind: 'problem', title, message: describeError(error) }
  }
}

function describeError(error: unknown): string {
  const message = safeToString(error instanceof Error ? error.message : error)
  const isExplained =
    error instanceof ViewDataError || (error instanceof Error && 'isMissing' in error)
  if (isExplained) return message
  const { file, line } = findErrorSourceLocation(error)
  return `The view threw an error${file === undefined ? '' : ` at ${file}:${line}`}: ${message}`
}
