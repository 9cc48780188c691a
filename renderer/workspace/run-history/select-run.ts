/** Switches between cached runs and restores their settings. */

import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { showCodeOfRun } from '../../base/store/switch-workspace.ts'
import type { LabUrlState } from '../../base/store/url-state.ts'
import { getDefaultWorkspace } from '../../base/store/workspaces.ts'
import { findNextFailureRow, locateFailedChecks } from '../current-run/locate-failed-checks.ts'
import { runStore } from '../current-run/run-store.ts'
import { clearFaultUndoHistory } from '../run-settings/fault-plan.ts'
import { findRootRun } from './branch-tree.ts'
import { finishedRunCache, type RunRecord } from './finished-runs.ts'

/** Shows a cached run and applies its settings. The cursor position is preserved where possible. */
export function showCachedRun(id: number): void {
  const record = finishedRunCache.get(id)
  if (record === undefined) return
  const row = chooseCursorRow(record)
  applyRunSettings(record.spec)
  finishedRunCache.show(id, row)
}

/** Restores the run that the lab last displayed, unless the URL requests a different one. */
export function restoreLastViewedRun({ variant, scenario, seed }: LabUrlState): void {
  const { lastViewed: left } = finishedRunCache
  const record = finishedRunCache.get(left?.id ?? null)
  if (left === undefined || record === undefined || runStore.state.phase !== 'idle') return
  const { spec } = record
  const state = labStore.get()
  if ((spec.workspace ?? getDefaultWorkspace(state)) !== state.workspace) return
  if ((variant ?? spec.variant) !== spec.variant) return
  if ((scenario ?? spec.scenario) !== spec.scenario || (seed ?? spec.seed) !== spec.seed) return
  applyRunSettings(spec)
  finishedRunCache.show(record.id, left.row)
}

/**
 * Chooses the cursor row. For a related run, it is at most the branch point. Otherwise, it is the
 * first failure or the end.
 */
function chooseCursorRow(to: RunRecord): number {
  const { cursorRow } = runStore.state
  const { displayedRun } = finishedRunCache
  const branchRow = displayedRun && findLastSharedRow(finishedRunCache.state.runs, displayedRun, to)
  if (branchRow !== undefined) return Math.min(cursorRow, branchRow)
  const rows = to.indexes.trace.count
  return findNextFailureRow(locateFailedChecks(to.result.checks, rows), 0) || rows
}

type Linked = Pick<RunRecord, 'id' | 'branch'>

/** Returns the last row that two runs of one tree share, or undefined if they are unrelated. */
function findLastSharedRow<Run extends Linked>(
  runs: readonly Run[],
  a: Run,
  b: Run,
): number | undefined {
  if (findRootRun(runs, a.id) !== findRootRun(runs, b.id)) return undefined
  const lineageA = getLineage(runs, a)
  const lineageB = getLineage(runs, b)
  let branchRow = Number.POSITIVE_INFINITY
  // Branch points above the common ancestor apply to both runs.
  for (const [lineage, against] of [
    [lineageA, lineageB],
    [lineageB, lineageA],
  ] as const) {
    for (const run of lineage) {
      if (against.includes(run)) break
      branchRow = Math.min(branchRow, run.branch?.event ?? branchRow)
    }
  }
  return branchRow
}

/** Returns a run and its ancestors, nearest first. */
function getLineage<Run extends Linked>(runs: readonly Run[], run: Run): Run[] {
  const lineage: Run[] = []
  let at: Run | undefined = run
  while (at !== undefined && !lineage.includes(at)) {
    lineage.push(at)
    const parent: number | undefined = at.branch?.parent
    at = runs.find(({ id }) => id === parent)
  }
  return lineage
}

/** Makes a run's settings the current settings. */
export function applyRunSettings(spec: RunRecord['spec']): void {
  const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = spec
  const { host = 'simulation' } = spec
  // A change of the code can reset the settings, or remove the holds among them.
  showCodeOfRun(spec)
  runSettingsStore.set({
    scenario,
    seed,
    knobs,
    faults,
    openedInputs: selectInputSettings(spec),
    withoutScenarioFaults,
    host,
  })
  clearFaultUndoHistory()
}

/** Shows the previous or next run, wrapping around at the ends. */
export function showAdjacentRun(by: 1 | -1): void {
  const { runs, displayedId } = finishedRunCache.state
  if (runs.length === 0) return
  const at = runs.findIndex(({ id }) => id === displayedId)
  const from = at < 0 ? (by === 1 ? -1 : 0) : at
  showCachedRun(runs[(from + by + runs.length) % runs.length]!.id)
}

/** Shows the root of the current run's tree. */
export function showRootRun(): void {
  const { displayedId, runs } = finishedRunCache.state
  const root = displayedId === null ? undefined : findRootRun(runs, displayedId)
  if (root === undefined || root.id === displayedId) return
  showCachedRun(root.id)
}

/** Removes a cached run and shows a notice that offers to undo the removal. */
export function removeCachedRun(id: number): void {
  const record = finishedRunCache.get(id)
  if (record === undefined) return
  const restore = finishedRunCache.remove(id)
  showNotice(t('runs.removed', { title: record.title }), {
    action: { label: t('runs.undo'), run: restore },
  })
}
