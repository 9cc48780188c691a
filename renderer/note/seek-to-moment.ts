/** Seeks the simulation view to the events that a lesson links to. */
import type { Params } from '../../app/contract/api.ts'
import type { EventLink } from '../../app/note/resolve-instant.ts'
import { checkOf } from '../../app/note/resolve-number.ts'
import { meantRun, type ResolvedRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { CheckResult } from '../../app/protocol/run.ts'
import { asText, followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { keptOrMade } from '../run-history/background-runs.ts'
import { finishedRuns } from '../run-history/finished-runs.ts'
import { adopt } from '../run-history/select-run.ts'
import { showOnly } from '../store/panes.ts'
import { runParams } from '../store/settings.ts'
import { showWholeTime } from '../viewer/timeline/time-window.ts'
import { placeIn, type StageRun, stageRun } from './current-run.ts'
import type { Moment } from './moments.ts'

type MomentLinks = Pick<Moment, 'instants'>

/** Counts requests, so that only the latest one takes effect. */
let latestRequestId = 0

/** Calls `action` once the lesson's run is displayed. See `withDisplayedRun`. */
export function withRun(
  target: ResolvedRun,
  lab: LabDescription,
  action: (run: StageRun) => void,
): Promise<void> {
  const settings = { ...target, faults: [], withoutScenarioFaults: false }
  const spec = runParams(lab.id, target.variant, {}, settings)
  return withSpec(spec, () => stageRun(runStore.state, target, lab.id), action)
}

/**
 * Calls `action` once the requested run is displayed. A run that is not cached executes in the
 * background while the current run stays visible. It is not shown if the user leaves follow mode in
 * the meantime.
 */
export async function withSpec(
  spec: Params<'startRun'>,
  getCurrentRun: () => StageRun | null,
  action: (run: StageRun) => void,
): Promise<void> {
  latestRequestId += 1
  const requestId = latestRequestId
  const shown = getCurrentRun()
  if (shown !== null) return action(shown)
  const record = await keptOrMade(spec)
  const isCurrent = requestId === latestRequestId && followingStore.get().isLeading
  if (record === null || !isCurrent || finishedRuns.get(record.id) === undefined) return
  const rows = record.readings.trace.count
  asText(rows, () => {
    adopt(record.spec)
    finishedRuns.show(record.id, rows)
  })
  const run = getCurrentRun()
  if (run !== null) action(run)
}

/**
 * The number of answers that are waiting for a run. Scrolling does not change the view while this
 * is positive.
 */
let pendingAnswers = 0

/** Like `withLessonRun`, but scrolling cannot supersede the request. */
export async function withRunOfAnswer(...args: Parameters<typeof withRun>): Promise<void> {
  pendingAnswers += 1
  try {
    await withRun(...args)
  } finally {
    pendingAnswers -= 1
  }
}

/**
 * Seeks to `chosen`, or to the moment's first event that occurs. Events that would answer the
 * question `ahead` stay hidden.
 */
export function lead(
  moment: MomentLinks,
  ahead: MomentLinks | null,
  lab: LabDescription,
  chosen?: EventLink,
): void {
  if (pendingAnswers > 0 && chosen === undefined) return
  const [first] = moment.instants
  const target = first?.run ? meantRun(first.run, lab) : null
  if (target === null || typeof target === 'string') return
  void withRun(target, lab, (run) => {
    const instants = chosen === undefined ? moment.instants : [chosen]
    const shown = instants.find((link) => typeof placeIn(run, link, lab) === 'number')
    // In the user's variation, none of the events may occur. The view is then left unchanged.
    if (shown === undefined) return
    const links = [...moment.instants, ...(ahead?.instants ?? [])]
    stand(run, placeIn(run, shown, lab) as number, ahead && lastOf(links, run, lab))
    showPaneForLink(shown)
  })
}

/** Returns the last row that the links refer to. Rows up to it need not be hidden. */
export function lastOf(links: readonly EventLink[], run: StageRun, lab: LabDescription): number {
  const rows = links.map((link) => placeIn(run, link, lab))
  return Math.max(1, ...rows.filter((row) => typeof row === 'number'))
}

/** Seeks to a row. Unless `covered` is null, the rows after `covered` are hidden. */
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
 * Reveals the answer to a question by playing the run from the question to the event that decides
 * it.
 */
export function decide(
  question: MomentLinks,
  answer: EventLink,
  run: StageRun,
  lab: LabDescription,
): void {
  const from = lastOf(question.instants, run, lab)
  const row = placeIn(run, answer, lab)
  const check = checkMeant(answer, run, lab)
  // An `eventually` check is decided at the end of the run.
  const isLate = check?.kind === 'eventually' || typeof row !== 'number' || row <= from
  playTo(run, from, isLate ? run.trace.count : row, () => showPaneForLink(answer))
}

/**
 * Plays the run up to a row in the appropriate pane. With reduced motion, it seeks there directly.
 */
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

/** Returns the result of the check that a link refers to, or null if there is none. */
export function checkMeant(
  { what }: EventLink,
  { result }: StageRun,
  lab: LabDescription,
): CheckResult | null {
  if (!what.startsWith('check:')) return null
  const check = checkOf(what.slice('check:'.length), lab, result)
  return typeof check === 'string' ? null : check
}

/** Shows the pane that best displays a linked event. */
function showPaneForLink({ pane, what }: EventLink): void {
  if (pane === null) showOnly(what.startsWith('check:') ? 'checks' : 'code')
  else if (pane === 'sequence' || pane === 'tables' || pane === 'checks') showOnly(pane)
  else showOnly('charts', pane)
}
