/** Seeks the simulation view to the events that a lesson links to. */
import type { ApiParams } from '../../app/contract/api.ts'
import type { EventLink } from '../../app/note/resolve-event-link.ts'
import { findCheckByPrefix } from '../../app/note/resolve-live-number.ts'
import {
  type ResolvedRunReference,
  resolveRunReference,
} from '../../app/note/resolve-run-reference.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { CheckResult } from '../../app/protocol/run-types.ts'
import {
  lessonFollowModeStore,
  runWithoutExitingFollowMode,
} from '../current-run/lesson-follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { getOrExecuteRun } from '../run-history/background-runs.ts'
import { finishedRunCache } from '../run-history/finished-runs.ts'
import { applyRunSettings } from '../run-history/select-run.ts'
import { forgetChosenSettings } from '../store/chosen-settings.ts'
import { createRunRequest } from '../store/run-settings.ts'
import { showOnlyRunView } from '../store/visible-panes.ts'
import { resetTimelineZoom } from '../viewer/timeline/time-window.ts'
import type { LessonRunAnchor } from './lesson-run-anchors.ts'
import { findEventLinkRow, getMatchingRun, type QueryableRun } from './match-lesson-run.ts'

type MomentLinks = Pick<LessonRunAnchor, 'eventLinks'>

/** Counts requests, so that only the latest one takes effect. */
let latestRequestId = 0

/** Calls `action` once the lesson's run is displayed. See `withDisplayedRun`. */
export function withLessonRun(
  target: ResolvedRunReference,
  lab: LabDescription,
  action: (run: QueryableRun) => void,
): Promise<void> {
  const settings = { ...target, faults: [], withoutScenarioFaults: false }
  const spec = createRunRequest(lab.id, target.variant, {}, settings)
  return withDisplayedRun(spec, () => getMatchingRun(runStore.state, target, lab.id), action)
}

/**
 * Calls `action` once the requested run is displayed. A run that is not cached executes in the
 * background while the current run stays visible. It is not shown if the user leaves follow mode in
 * the meantime.
 */
export async function withDisplayedRun(
  spec: ApiParams<'startRun'>,
  getCurrentRun: () => QueryableRun | null,
  action: (run: QueryableRun) => void,
): Promise<void> {
  latestRequestId += 1
  const requestId = latestRequestId
  const shown = getCurrentRun()
  if (shown !== null) return action(shown)
  const record = await getOrExecuteRun(spec)
  const isCurrent = requestId === latestRequestId && lessonFollowModeStore.get().isLeading
  if (record === null || !isCurrent || finishedRunCache.get(record.id) === undefined) return
  const rows = record.indexes.trace.count
  runWithoutExitingFollowMode(rows, () => {
    forgetChosenSettings()
    applyRunSettings(record.spec)
    finishedRunCache.show(record.id, rows)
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
export async function withLessonRunForAnswer(
  ...args: Parameters<typeof withLessonRun>
): Promise<void> {
  pendingAnswers += 1
  try {
    await withLessonRun(...args)
  } finally {
    pendingAnswers -= 1
  }
}

/**
 * Seeks to `chosen`, or to the moment's first event that occurs. Events that would answer the
 * question `ahead` stay hidden.
 */
export function seekToLessonRunAnchor(
  moment: MomentLinks,
  ahead: MomentLinks | null,
  lab: LabDescription,
  chosen?: EventLink,
): void {
  if (pendingAnswers > 0 && chosen === undefined) return
  const [first] = moment.eventLinks
  const target = first?.run ? resolveRunReference(first.run, lab) : null
  if (target === null || typeof target === 'string') return
  void withLessonRun(target, lab, (run) => {
    const instants = chosen === undefined ? moment.eventLinks : [chosen]
    const shown = instants.find((link) => typeof findEventLinkRow(run, link, lab) === 'number')
    // In the user's variation, none of the events may occur. The view is then left unchanged.
    if (shown === undefined) return
    const links = [...moment.eventLinks, ...(ahead?.eventLinks ?? [])]
    seekAndHideLaterEvents(
      run,
      findEventLinkRow(run, shown, lab) as number,
      ahead && findLastLinkedRow(links, run, lab),
    )
    showPaneForLink(shown)
  })
}

/** Returns the last row that the links refer to. Rows up to it need not be hidden. */
function findLastLinkedRow(
  links: readonly EventLink[],
  run: QueryableRun,
  lab: LabDescription,
): number {
  const rows = links.map((link) => findEventLinkRow(run, link, lab))
  return Math.max(1, ...rows.filter((row) => typeof row === 'number'))
}

/** Seeks to a row. Unless `covered` is null, the rows after `covered` are hidden. */
export function seekAndHideLaterEvents(
  run: QueryableRun,
  row: number,
  covered: number | null,
): void {
  runWithoutExitingFollowMode(row, () => {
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
export function playRunToPredictionAnswer(
  question: MomentLinks,
  answer: EventLink,
  run: QueryableRun,
  lab: LabDescription,
): void {
  const from = findLastLinkedRow(question.eventLinks, run, lab)
  const row = findEventLinkRow(run, answer, lab)
  const check = findLinkedCheck(answer, run, lab)
  // An `eventually` check is decided at the end of the run.
  const isLate = check?.kind === 'eventually' || typeof row !== 'number' || row <= from
  playRunToRow(run, from, isLate ? run.trace.count : row, () => showPaneForLink(answer))
}

/**
 * Plays the run up to a row in the appropriate pane. With reduced motion, it seeks there directly.
 */
export function playRunToRow(
  run: QueryableRun,
  from: number,
  row: number,
  showPane: () => void,
): void {
  if (runStore.state.cover === null) seekAndHideLaterEvents(run, from, from)
  runWithoutExitingFollowMode(row, () => {
    showPane()
    resetTimelineZoom()
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
      runStore.uncover()
      runStore.seek(row)
    } else runStore.revealUpTo(row)
  })
}

/** Returns the result of the check that a link refers to, or null if there is none. */
function findLinkedCheck(
  { selector }: EventLink,
  { result }: QueryableRun,
  lab: LabDescription,
): CheckResult | null {
  if (!selector.startsWith('check:')) return null
  const check = findCheckByPrefix(selector.slice('check:'.length), lab, result)
  return typeof check === 'string' ? null : check
}

/** Shows the pane that best displays a linked event. */
function showPaneForLink({ pane, selector }: EventLink): void {
  if (pane === null) showOnlyRunView(selector.startsWith('check:') ? 'checks' : 'code')
  else if (pane === 'sequence' || pane === 'tables' || pane === 'checks') showOnlyRunView(pane)
  else showOnlyRunView('charts', pane)
}
