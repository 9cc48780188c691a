/** The actions that lead from a step to another run or to the editor. */
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { toDesignFile } from '../../../app/design/challenge/design-workspace.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { getUniqueFaultTargetName } from '../../../app/model/trace/fault-target-names.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { t } from '../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { showFigure } from '../../base/store/visible-panes.ts'
import { createBranchRequest } from '../../workspace/run-history/branch-run.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { applyRunSettings, showCachedRun } from '../../workspace/run-history/select-run.ts'
import { formatFaultDescription } from '../../workspace/run-settings/fault-descriptions.ts'
import { selectEvent } from '../../workspace/stepping/stepping-store.ts'
import type { RouteEffects } from './crash-outcome.ts'

/** The downtime is short, so that the recovery falls within the run. */
export const crashDowntimeMs = 200

interface Crash {
  readonly event: number
  /** The followed origin, and what it did without the crash. */
  readonly origin: number
  readonly effects: RouteEffects
  wasSelected: boolean
}

/** The crashes that Crash here injected, by the request of their run. */
export const crashes = new WeakMap<object, Crash>()

/** Returns the step's call, SQL statement, or publication. A transaction has one at each end. */
export function findStepAction({ tree, steps }: SteppedRun, step: number): number | undefined {
  const actions = tree.listNestedActions(step)
  return actions.findLast((row) => row <= steps.row(step)) ?? actions[0]
}

/** Runs a branch in which an instance crashes directly after it has sent `event`. */
export async function crashAt(event: number, origin: number, effects: RouteEffects): Promise<void> {
  const parent = finishedRunCache.displayedRun
  if (parent === undefined) return void showNotice(t('runs.branchSourceMissing'))
  const { trace } = parent.indexes
  const target = getUniqueFaultTargetName(trace.lane(trace.instance(event)), trace.lanes)
  const fault: Fault = { kind: 'crash', target, when: { event }, restartAfterMs: crashDowntimeMs }
  // An answer keeps its exercise, which the request of a branch omits.
  const spec = { ...parent.spec, ...createBranchRequest(parent, [...parent.faults, fault]) }
  crashes.set(spec, { event, origin, effects, wasSelected: false })
  applyRunSettings(spec)
  await finishedRunCache.start(spec, {
    parent: parent.id,
    event,
    change: formatFaultDescription(fault),
  }).started
  if (!crashes.get(spec)!.wasSelected) selectEvent(event, origin)
}

export function undoCrash(): void {
  const run = finishedRunCache.displayedRun
  if (!run?.branch) return void showNotice(t('runs.branchSourceMissing'))
  showCachedRun(run.branch.parent)
  selectEvent(run.branch.event, crashes.get(run.spec)?.origin)
}

export function openInEditor({ file, line }: SourceLocation): void {
  showFigure()
  revealSourceLocation(
    { file: labStore.get().contents?.challenge ? toDesignFile(file) : file, line },
    true,
  )
}
