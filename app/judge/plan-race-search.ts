/**
 * The search for races. It holds one request, message, or timer at a conflicting step while another
 * runs. Each order is an ordinary run with `hold` faults.
 */

import type {
  RaceFailure,
  RaceRunSettings,
  RaceSearchSummary,
} from '../model/protocol/race-types.ts'
import type { CheckResult } from '../model/protocol/run-types.ts'
import { isCheckViolated } from '../model/protocol/run-types.ts'
import type { FaultOfKind } from '../model/sdk/fault-kinds.ts'
import type { HoldOptions } from '../model/sdk/orrery.d.ts'
import type { TrialResult } from '../simulation/judging/exercise/tasks.ts'
import type { Activity, Step } from '../simulation/judging/races/list-activities.ts'
import { getFirstStepUs, isTimer, touches } from '../simulation/judging/races/list-activities.ts'
import type {
  ActivityName,
  HoldPoint,
  Interruption,
} from '../simulation/judging/races/list-interruptions.ts'
import {
  createHold,
  maxVariantsPerKind,
  sortByPriority,
} from '../simulation/judging/races/list-interruptions.ts'
import type { Probe, ProbeRequest } from '../simulation/judging/races/race-probe.ts'
import { getRunAbortProblem } from '../simulation/judging/run-outcome.ts'
import { listRaceFailures } from '../simulation/judging/sweep/race-candidates.ts'
import type { Plan } from './plan.ts'
import { planInOrder } from './plan.ts'

export interface SearchBudget {
  /** A large run counts as several. */
  readonly runs: number
  readonly minInterruptions: number
}

const fullBudget: SearchBudget = { runs: 60, minInterruptions: 8 }
const marginUs = 1_000
const timeoutMarginUs = 10_000

/** A run that has passed or was excused, from which the search begins. */
export interface SearchBaseline {
  readonly settings: RaceRunSettings
  readonly probe: Probe
}

export interface ProbedRun {
  /** The results of the checks that count. Null if the run was aborted. */
  readonly checks: readonly CheckResult[] | null
  readonly probe: Probe
}

export type Prober<Run, Result> = (
  settings: RaceRunSettings,
  request: ProbeRequest,
) => Plan<Run, Result, ProbedRun>

export interface FoundRace {
  readonly baseline: RaceRunSettings
  readonly settings: RaceRunSettings
  readonly failures: readonly RaceFailure[]
}

interface Candidate extends Interruption {
  readonly baseline: SearchBaseline
}

/** An interruption in the run in which its two activities are adjacent. */
interface Attempt {
  readonly baseline: RaceRunSettings
  readonly settings: RaceRunSettings
  readonly adjacent: ProbedRun
  readonly period: NonNullable<ProbeRequest['period']>
  readonly held: Activity
  readonly at: Step
  /** The tables with uncommitted rows during the hold. */
  readonly open: readonly string[]
  readonly holdFromUs: number
  /** A shorter hold would end before the other activity begins. */
  readonly minUs: number
  readonly forUs: number
  readonly options: HoldOptions
  /** Present if the two share an instance and were moved next to each other. */
  readonly apart: Candidate | null
}

/** Keeps the results of the counted checks for which `counts` is true. */
export function toProbedRun(
  { outcome, countedChecks, probe }: TrialResult,
  counts: (check: CheckResult) => boolean = () => true,
): ProbedRun {
  const results = outcome.checks.filter(
    (check) => countedChecks.includes(check.name) && counts(check),
  )
  return { checks: getRunAbortProblem(outcome) ? null : results, probe: probe! }
}

type Hold = FaultOfKind<'hold'>

/** Takes the best interruption of every kind, then the second best, and so on. */
function selectCandidates(
  baselines: readonly SearchBaseline[],
  budget: SearchBudget,
): {
  all: Candidate[]
  kinds: number
} {
  const candidates = baselines.flatMap((baseline) => {
    // A failure is easier to understand without other faults, and a small run is cheaper.
    const penalty =
      Math.min(1, baseline.settings.faults.length) + Math.log2(baseline.probe.size) / 2
    return baseline.probe.interruptions.map((it) => ({
      ...it,
      baseline,
      priority: it.priority - penalty,
    }))
  })
  const byKind = [...Map.groupBy(sortByPriority(candidates), ({ kind }) => kind).values()]
  const ranked = byKind.flatMap((own) => {
    const variants = [...Map.groupBy(own, ({ variant }) => variant).values()].map(([best]) => best!)
    return variants
      .slice(0, maxVariantsPerKind)
      .map((it, index) => ({ ...it, priority: it.priority - 3 * index }))
  })
  const all: Candidate[] = []
  const preparedPairs = new Set<string>()
  let runs = 0
  for (const candidate of sortByPriority(ranked)) {
    if (runs >= budget.runs && all.length >= budget.minInterruptions) break
    const { baseline, shift, held, running } = candidate
    const pair = JSON.stringify([baselines.indexOf(baseline), shift, held, running])
    runs += baseline.probe.size * (preparedPairs.has(pair) ? 1 : 2)
    preparedPairs.add(pair)
    all.push(candidate)
  }
  return { all, kinds: byKind.length }
}

function findActivity(activities: readonly Activity[], name: ActivityName): Activity | undefined {
  if (name.id !== '') return activities.find(({ id }) => id === name.id)
  const getDistance = ({ startUs }: Activity) => Math.abs(startUs - name.startUs)
  const similar = activities.filter(({ id, handler }) => id === '' && handler === name.handler)
  return similar.sort((a, b) => getDistance(a) - getDistance(b))[0]
}

/** A response is held in the network, so that a connection keeps its order. */
function holdStep(step: HoldPoint['step'], at: Step, forUs: number): Hold {
  return createHold(step, step === 'message' && at.kind === 'call' ? at.replyRow : at.row, forUs)
}

const holdAfter = (at: Step, forUs: number): Hold =>
  holdStep(at.kind === 'statement' ? 'result' : 'message', at, forUs)

const addHolds = (settings: RaceRunSettings, ...holds: readonly Hold[]): RaceRunSettings => ({
  ...settings,
  faults: [...settings.faults, ...holds],
})

/** Returns the time of the first timeout that the hold has caused, or Infinity. */
function findNewTimeoutUs({ adjacent, held, at, forUs }: Attempt, { probe }: ProbedRun): number {
  // The requests in a deadlock wait for a second, and some of them give up.
  if (probe.deadlocks > adjacent.probe.deadlocks) return Number.POSITIVE_INFINITY
  const untilUs = Math.max(held.endUs, at.sentUs) + forUs + 50_000
  const listTimeouts = ({ timeoutsUs }: Probe) =>
    timeoutsUs.filter((atUs) => atUs >= at.sentUs && atUs <= untilUs)
  const known = listTimeouts(adjacent.probe)
  const timeouts = listTimeouts(probe)
  const first = timeouts.find((atUs) => !known.includes(atUs))
  return timeouts.length > known.length ? (first ?? at.sentUs) : Number.POSITIVE_INFINITY
}

export class RaceSearch<Run, Result> {
  readonly #probe: Prober<Run, Result>
  readonly #budget: SearchBudget
  readonly #triedKinds = new Set<string>()
  #maxHoldUs = 0
  #kinds = 0
  #orders = 0

  constructor(probe: Prober<Run, Result>, budget = fullBudget) {
    this.#probe = probe
    this.#budget = budget
  }

  get summary(): RaceSearchSummary {
    return { orders: this.#orders, pairs: this.#kinds, triedPairs: this.#triedKinds.size }
  }

  /** Returns the first race that `counts` accepts. */
  *search(
    baselines: readonly SearchBaseline[],
    counts: (race: FoundRace) => Plan<Run, Result, boolean> | null = () => null,
  ): Plan<Run, Result, FoundRace | null> {
    const { all, kinds } = selectCandidates(baselines, this.#budget)
    this.#kinds = kinds
    this.#maxHoldUs = baselines[0]?.probe.maxHoldUs ?? 0
    const judge = function* (plan: Plan<Run, Result, FoundRace | null>) {
      const race = yield* plan
      const decision = race && counts(race)
      return decision === null || (yield* decision) ? race : null
    }
    const plans = all.map((candidate) => judge(this.#interrupt(candidate)))
    return (yield* planInOrder(plans, (race) => race !== null)).at(-1) ?? null
  }

  /** Returns null if the two activities take other paths once they are adjacent. */
  *#prepare(candidate: Candidate, shift: Hold | null): Plan<Run, Result, Attempt | null> {
    const { baseline, point, outlastsUs } = candidate
    const settings = shift ? addHolds(baseline.settings, shift) : baseline.settings
    const laterUs = Math.max(candidate.held.startUs, candidate.running.startUs)
    const fromUs = shift ? laterUs - 100_000 : candidate.held.startUs
    const period = { fromUs, toUs: laterUs + 2 * this.#maxHoldUs }
    const adjacent = yield* this.#probe(settings, { period })
    const { activities } = adjacent.probe
    const held = findActivity(activities, candidate.held)
    const running = findActivity(activities, candidate.running)
    // A loop is interrupted in its last iteration.
    const at = held?.steps.findLast(({ site }) => site === point.site)
    if (!held || !running || !at || held === running || adjacent.checks === null) return null
    if (point.step === 'message' && at.kind === 'call' && at.replyRow === 0) return null
    const holdFromUs = point.step === 'row' ? at.sentUs : at.executedUs
    const open = point.step === 'commit' ? at.writes : at.uncommitted
    const endUs = this.#findRelease(activities, { held, running, at, open, outlastsUs })
    const forUs = Math.min(endUs - holdFromUs, this.#maxHoldUs)
    const minUs = getFirstStepUs(running) - holdFromUs
    if (forUs <= 0 || (outlastsUs === 0 && minUs > forUs)) return null
    const load = candidate.endsLoad ? (running.load ?? held.load) : null
    const lastSentUs = Math.max(running.load?.sentUs ?? 0, held.load?.sentUs ?? 0)
    const options = load ? { endsLoad: load.method, endsLoadAtMs: lastSentUs / 1000 } : {}
    return {
      baseline: baseline.settings,
      settings,
      period,
      adjacent,
      held,
      at,
      open,
      holdFromUs,
      minUs,
      forUs,
      options,
      apart: shift !== null && held.lane === running.lane ? candidate : null,
    }
  }

  *#interrupt(candidate: Candidate): Plan<Run, Result, FoundRace | null> {
    const { held, running, shift, point } = candidate
    // If a request that is sent later would find a cached value, it stays where it is.
    const canStay = shift !== null && held.startUs < running.startUs
    let attempt =
      (yield* this.#prepare(candidate, shift)) ??
      (canStay ? yield* this.#prepare(candidate, null) : null)
    if (attempt === null) return null
    this.#triedKinds.add(candidate.kind)
    const { settings, period, at, open, options } = attempt
    const request = open.length > 0 ? { period } : {}
    let hold = { ...holdStep(point.step, at, attempt.forUs), ...options }
    let order = yield* this.#probe(addHolds(settings, hold), request)
    // A hold that causes a timeout is repeated with the longest time that does not.
    const toleratedUs = findNewTimeoutUs(attempt, order) - attempt.holdFromUs - timeoutMarginUs
    if (toleratedUs < attempt.forUs && toleratedUs > Math.max(0, attempt.minUs)) {
      attempt = { ...attempt, forUs: toleratedUs }
      hold = { ...holdStep(point.step, at, toleratedUs), ...options }
      order = yield* this.#probe(addHolds(settings, hold), request)
    }
    const race = yield* this.#confirm(attempt, [hold], order)
    if (race !== null || open.length === 0) return race
    const second = this.#planSecondHold(order.probe.activities, held, open, at.row)
    if (second === null) return null
    const twice = yield* this.#probe(addHolds(settings, hold, second), {})
    const longer = { ...attempt, forUs: attempt.forUs + second.forMs * 1000 }
    return yield* this.#confirm(longer, [hold, second], twice)
  }

  /**
   * A hold ends when the other activity has. It continues until a poll has missed the uncommitted
   * rows, or until a further activity has found a key expired.
   */
  #findRelease(
    activities: readonly Activity[],
    hold: {
      held: Activity
      running: Activity
      at: Step
      open: readonly string[]
      outlastsUs: number
    },
  ): number {
    const { held, running, at, open, outlastsUs } = hold
    const getEndUs = ({ startUs, endUs }: Activity) =>
      endUs + marginUs + Math.min(20_000, held.endUs - held.startUs + endUs - startUs)
    const expiryUs = at.executedUs + outlastsUs
    const follower = activities.find((it) => {
      if (outlastsUs > 0) return it.startUs > expiryUs && it.handler === running.handler
      return (
        isTimer(it) && it.startUs > running.endUs && it.steps.some((step) => touches(step, open))
      )
    })
    const isReachable = follower && getEndUs(follower) - at.executedUs <= this.#maxHoldUs
    return Math.max(getEndUs(isReachable ? follower : running), expiryUs)
  }

  /** Holds an activity that has missed the uncommitted rows until they have been committed. */
  #planSecondHold(
    activities: readonly Activity[],
    name: ActivityName,
    open: readonly string[],
    heldRow: number,
  ): Hold | null {
    const held = findActivity(activities, name)
    if (held === undefined) return null
    const commit = held.steps.find(
      (step) => step.row >= heldRow && (step.isCommit || step.autocommits),
    )
    const reads = activities.flatMap(({ steps }) =>
      steps === held.steps
        ? []
        : steps.filter((step, index) => {
            const isDuring = step.row > heldRow && step.executedUs < (commit?.executedUs ?? 0)
            const writesLater = steps
              .slice(index + 1)
              .some((it) => it.writes.some((table) => open.includes(table)))
            return isDuring && step.writes.length === 0 && touches(step, open) && writesLater
          }),
    )
    const read = reads.at(-1)
    const forUs = read && commit!.executedUs - read.executedUs + marginUs
    return forUs && forUs <= this.#maxHoldUs ? holdAfter(read, forUs) : null
  }

  /**
   * A failure counts only if the order causes it. The same delay must pass both before the first
   * step of the held activity and after its last, and the hold must not cause a timeout.
   */
  *#confirm(
    attempt: Attempt,
    holds: readonly Hold[],
    order: ProbedRun,
  ): Plan<Run, Result, FoundRace | null> {
    const { baseline, settings, adjacent, held, forUs, options } = attempt
    if (order.checks === null) return null
    this.#orders++
    let failures = listRaceFailures(order.checks, adjacent.checks!)
    if (Number.isFinite(findNewTimeoutUs(attempt, order))) return null
    const last = held.steps.at(-1)!
    const late =
      held.replyRow > last.row
        ? createHold('message', held.replyRow, forUs)
        : holdAfter(last, forUs)
    const isSameAsHold = late.event === holds[0]!.event && late.step === holds[0]!.step
    const early = createHold('message', held.steps[0]!.row, forUs)
    const repeat = (control: Hold) =>
      this.#listHeldChecks(addHolds(settings, { ...control, ...options }))
    if (failures.length > 0 && !isSameAsHold) {
      const passed = yield* repeat(late)
      failures = failures.filter(({ check }) => passed.includes(check))
    }
    if (failures.length === 0) return null
    const passed = yield* repeat(early)
    const isExcused = failures.some(({ check }) => !passed.includes(check))
    if (isExcused && attempt.apart) passed.push(...(yield* this.#holdApart(attempt.apart, attempt)))
    failures = failures.filter(({ check }) => passed.includes(check))
    return failures.length === 0
      ? null
      : { baseline, settings: addHolds(settings, ...holds), failures }
  }

  /**
   * Code can read its memory before its first step, so a delay of that step is already a race. The
   * controls are then the same hold while the two activities are far apart, and a later start.
   */
  *#holdApart(
    { baseline, held, point, shift }: Candidate,
    { forUs, options }: Attempt,
  ): Plan<Run, Result, string[]> {
    const period = { fromUs: held.startUs, toUs: held.startUs }
    const { probe } = yield* this.#probe(baseline.settings, { period })
    const at = findActivity(probe.activities, held)?.steps.findLast(
      ({ site }) => site === point.site,
    )
    if (at === undefined) return []
    const later = {
      ...createHold(shift!.step, shift!.event, shift!.forMs * 1000 + forUs),
      ...options,
    }
    const apart = yield* this.#listHeldChecks(
      addHolds(baseline.settings, holdStep(point.step, at, forUs)),
    )
    const late = yield* this.#listHeldChecks(addHolds(baseline.settings, later))
    return apart.filter((check) => late.includes(check))
  }

  *#listHeldChecks(settings: RaceRunSettings): Plan<Run, Result, string[]> {
    const { checks } = yield* this.#probe(settings, {})
    return (checks ?? []).filter((check) => !isCheckViolated(check)).map(({ name }) => name)
  }
}
