/** Winds the stage to the instants that a lesson speaks of. */
import type { Params } from '../../app/contract/api.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'
import { checkOf } from '../../app/note/resolve-number.ts'
import { type MeantRun, meantRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { CheckResult } from '../../app/protocol/run.ts'
import { asText, followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { keptOrMade } from '../run-history/background-runs.ts'
import { keptRuns } from '../run-history/finished-runs.ts'
import { adopt } from '../run-history/select-run.ts'
import { showOnly } from '../store/panes.ts'
import { runParams } from '../store/settings.ts'
import { showWholeTime } from '../viewer/timeline/time-window.ts'
import { placeIn, type StageRun, stageRun } from './current-run.ts'
import type { Moment } from './moments.ts'

/** What a text tells of a run. */
type Told = Pick<Moment, 'instants'>

/** Counts what was wished for: only the last wish is fulfilled. */
let wishes = 0

/** Does something with the run that is meant, once it is on the stage: see {@link withSpec}. */
export function withRun(
  meant: MeantRun,
  lab: LabDescription,
  act: (run: StageRun) => void,
): Promise<void> {
  const settings = { ...meant, faults: [], withoutScenarioFaults: false }
  const spec = runParams(lab.id, meant.variant, {}, settings)
  return withSpec(spec, () => stageRun(runStore.state, meant, lab.id), act)
}

/**
 * Does something with a run, once `there` finds it on the stage. What is there stays until then: a
 * run that has to be made is made out of sight, and not shown if the reader has taken the stage
 * meanwhile.
 */
export async function withSpec(
  spec: Params<'startRun'>,
  there: () => StageRun | null,
  act: (run: StageRun) => void,
): Promise<void> {
  wishes += 1
  const wish = wishes
  const shown = there()
  if (shown !== null) return act(shown)
  const kept = await keptOrMade(spec)
  const isWanted = wish === wishes && followingStore.get().isLeading
  if (kept === null || !isWanted || keptRuns.get(kept.id) === undefined) return
  const rows = kept.readings.trace.count
  asText(rows, () => {
    adopt(kept.spec)
    keptRuns.show(kept.id, rows)
  })
  const run = there()
  if (run !== null) act(run)
}

/** Answers whose run is being made: until it has spoken, scrolling leads nowhere else. */
let answers = 0

/** The same for an answer, which a paragraph that comes by meanwhile must not take the run from. */
export async function withRunOfAnswer(...wish: Parameters<typeof withRun>): Promise<void> {
  answers += 1
  try {
    await withRun(...wish)
  } finally {
    answers -= 1
  }
}

/**
 * Shows a moment: the instant that was chosen, or the first of them that happens. What would answer
 * the question `ahead` stays covered.
 */
export function lead(
  moment: Told,
  ahead: Told | null,
  lab: LabDescription,
  chosen?: Instant,
): void {
  if (answers > 0 && chosen === undefined) return
  const [first] = moment.instants
  const meant = first?.run ? meantRun(first.run, lab) : null
  if (meant === null || typeof meant === 'string') return
  void withRun(meant, lab, (run) => {
    const instants = chosen === undefined ? moment.instants : [chosen]
    const shown = instants.find((one) => typeof placeIn(run, one, lab) === 'number')
    // On a reader's own run perhaps none of them happens: the stage stays as it is.
    if (shown === undefined) return
    const told = [...moment.instants, ...(ahead?.instants ?? [])]
    stand(run, placeIn(run, shown, lab) as number, ahead && lastOf(told, run, lab))
    showPaneOf(shown)
  })
}

/** The last row that is told of: what is told is no secret. */
export function lastOf(told: readonly Instant[], run: StageRun, lab: LabDescription): number {
  const rows = told.map((one) => placeIn(run, one, lab))
  return Math.max(1, ...rows.filter((row) => typeof row === 'number'))
}

/** Winds the run to a row; what comes after `covered` is not shown, if that is a row. */
export function stand(run: StageRun, row: number, covered: number | null): void {
  asText(row, () => {
    runStore.pause()
    const { cover } = runStore.state
    if (covered === null || covered >= run.trace.count) runStore.uncover()
    else if (cover?.row !== covered) runStore.cover(covered)
    runStore.seek(row)
  })
}

/**
 * Lets the run decide a question: it plays on from where that was asked to where the answer that is
 * right comes true, and shows all of itself.
 */
export function decide(asked: Told, answer: Instant, run: StageRun, lab: LabDescription): void {
  const from = lastOf(asked.instants, run, lab)
  const place = placeIn(run, answer, lab)
  const check = checkMeant(answer, run, lab)
  // What must hold in the end is decided there.
  const isLate = check?.kind === 'eventually' || typeof place !== 'number' || place <= from
  playTo(run, from, isLate ? run.trace.count : place, () => showPaneOf(answer))
}

/** Lets a run play on to a row, in the pane where it is best seen. */
export function playTo(run: StageRun, from: number, row: number, showPane: () => void): void {
  if (runStore.state.cover === null) stand(run, from, from)
  asText(row, () => {
    showPane()
    showWholeTime()
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
      runStore.uncover()
      runStore.seek(row)
    } else runStore.playOn(row)
  })
}

/** The check that an instant is about, if it is about one. */
export function checkMeant(
  { what }: Instant,
  { result }: StageRun,
  lab: LabDescription,
): CheckResult | null {
  if (!what.startsWith('check:')) return null
  const check = checkOf(what.slice('check:'.length), lab, result)
  return typeof check === 'string' ? null : check
}

/** Brings the pane to the front in which an instant is best seen. */
function showPaneOf({ pane, what }: Instant): void {
  if (pane === null) showOnly(what.startsWith('check:') ? 'checks' : 'code')
  else if (pane === 'sequence' || pane === 'tables' || pane === 'checks') showOnly(pane)
  else showOnly('charts', pane)
}
