/** Going from one kept run to another, with the settings that made it. */
import { failuresOf, nextFailure } from '../current-run/failures.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { forgetPlans } from '../run-settings/fault-plan.ts'
import { tell } from '../store/client.ts'
import { labStore, showVariant } from '../store/lab.ts'
import { settingsStore } from '../store/settings.ts'
import type { Address } from '../store/url-state.ts'
import { variantsOf } from '../store/variant-files.ts'
import { type KeptRun, keptRuns } from './finished-runs.ts'
import { rootOf } from './tree.ts'

/** Shows a kept run; the next run is made with its settings, and the clock stays where it can. */
export function showKept(id: number): void {
  const kept = keptRuns.get(id)
  if (kept === undefined) return
  const row = rowIn(kept)
  adopt(kept.spec)
  keptRuns.show(id, row)
}

/** Shows what the open lab was left with, if an address asks for nothing else. */
export function showLeft({ variant, scenario, seed }: Address): void {
  const { left } = keptRuns
  const kept = keptRuns.get(left?.id ?? null)
  if (left === undefined || kept === undefined || runStore.state.phase !== 'idle') return
  const { spec } = kept
  if ((variant ?? spec.variant) !== spec.variant) return
  if ((scenario ?? spec.scenario) !== spec.scenario || (seed ?? spec.seed) !== spec.seed) return
  adopt(spec)
  keptRuns.show(kept.id, left.row)
}

/** Where the cursor goes: at most to where the two runs part, else to what failed, or the end. */
function rowIn(to: KeptRun): number {
  const { cursorRow } = runStore.state
  const { shown } = keptRuns
  const parted = shown && partingOf(keptRuns.state.runs, shown, to)
  if (parted !== undefined) return Math.min(cursorRow, parted)
  const rows = to.readings.trace.count
  return nextFailure(failuresOf(to.result.checks, rows), 0) || rows
}

type Linked = Pick<KeptRun, 'id' | 'branch'>

/** Last row two runs of one tree have in common; undefined for runs of different trees. */
export function partingOf<Run extends Linked>(
  runs: readonly Run[],
  a: Run,
  b: Run,
): number | undefined {
  if (rootOf(runs, a.id) !== rootOf(runs, b.id)) return undefined
  const one = lineOf(runs, a)
  const other = lineOf(runs, b)
  let parted = Number.POSITIVE_INFINITY
  // What lies above the run they both descend from was decided for both.
  for (const [line, against] of [
    [one, other],
    [other, one],
  ] as const) {
    for (const run of line) {
      if (against.includes(run)) break
      parted = Math.min(parted, run.branch?.event ?? parted)
    }
  }
  return parted
}

/** A run and those it descends from, nearest first. */
function lineOf<Run extends Linked>(runs: readonly Run[], run: Run): Run[] {
  const line: Run[] = []
  let at: Run | undefined = run
  while (at !== undefined && !line.includes(at)) {
    line.push(at)
    const parent: number | undefined = at.branch?.parent
    at = runs.find(({ id }) => id === parent)
  }
  return line
}

/** Chooses the settings a run was made with. */
export function adopt(spec: KeptRun['spec']): void {
  const { scenario, seed, knobs, faults, withoutScenarioFaults = false, variant } = spec
  const { host = 'simulation' } = spec
  settingsStore.set({ scenario, seed, knobs, faults, withoutScenarioFaults, host })
  forgetPlans()
  const { contents, variant: now } = labStore.get()
  if (contents && now !== variant && variantsOf(contents).includes(variant)) showVariant(variant)
}

/** The run made before the shown one, or after it, around. */
export function showNeighbour(by: 1 | -1): void {
  const { runs, shown } = keptRuns.state
  if (runs.length === 0) return
  const at = runs.findIndex(({ id }) => id === shown)
  const from = at < 0 ? (by === 1 ? -1 : 0) : at
  showKept(runs[(from + by + runs.length) % runs.length]!.id)
}

/** The run at the top of the shown one's tree. */
export function showOriginal(): void {
  const { shown, runs } = keptRuns.state
  const root = shown === null ? undefined : rootOf(runs, shown)
  if (root === undefined || root.id === shown) return
  showKept(root.id)
}

/** Lets a kept run go; it can be had back until the next notice. */
export function removeKept(id: number): void {
  const kept = keptRuns.get(id)
  if (kept === undefined) return
  const putBack = keptRuns.remove(id)
  tell(t('runs.isRemoved', { title: kept.title }), {
    action: { label: t('runs.undo'), run: putBack },
  })
}
