/** Many schedules of one lab, one after another over restored databases; no fingerprints. */

import type { Problem } from '../../../app/protocol/run.ts'
import type { SweepResult, SweepSpec } from '../../../app/protocol/sweep.ts'
import type { Outcome } from '../../../app/runtime/run-outcome.ts'
import { CoverageRecorder } from '../../../app/sweep/coverage.ts'
import { Findings } from '../../../app/sweep/findings.ts'
import type { Schedule, Share, Source } from '../../../app/sweep/schedule.ts'
import {
  mostOf,
  needsRun,
  sharesSeeds,
  sourceOf,
  type Undisturbed,
} from '../../../app/sweep/schedule-sources.ts'
import { isProblem } from '../compile-lab.ts'
import type { ThreadMessage } from '../messages.ts'
import { compareRuns } from '../run-comparisons.ts'
import type { Host, Prepared } from '../simulation-runner.ts'
import { type Asked, brokeOff, one } from './run-schedule.ts'
import { fingerprintOf, reduceAll } from './shrink-violations.ts'
import { SweepMemory } from './trace-buffer-pool.ts'

const progressMs = 100
/** Comes before any judgement of the run that was cut short by it. */
const stopped: Problem = { code: 'stopped', message: 'The sweep was stopped.' }
type Tell = (message: ThreadMessage) => void

/** Walks all schedules, or until stopped, and reports what broke; or reduces what did. */
export async function sweep(host: Host, run: number, asked: SweepSpec, tell: Tell): Promise<void> {
  if (asked.mode === 'comparisons') return compareRuns(host, run, asked, tell)
  const began = performance.now()
  const found = new Findings()
  const withoutScenarioFaults = asked.mode !== 'seeds' || asked.base.withoutScenarioFaults === true
  const spec: SweepSpec = { ...asked, base: { ...asked.base, withoutScenarioFaults } }
  const walked = new Walk(host, run, spec, tell, found)
  const reduced = spec.reduce === undefined ? null : await reduceAll(host, run, spec, tell)
  const problem = reduced === null ? await walked.all() : reduced.problem
  const seconds = (performance.now() - began) / 1000
  const { first, unfinished } = found
  const fingerprint =
    first === null || problem !== null ? '' : await fingerprintOf(host, run, spec.base, first, tell)
  const result: SweepResult = {
    lab: spec.base.lab.id,
    variant: spec.base.variant,
    scenario: spec.base.scenario,
    schedules: found.schedules,
    pruned: walked.pruned,
    // More seeds than runs: some had none.
    limited: walked.limited || spec.seeds > mostOf(spec),
    perSecond: Math.round((found.schedules / seconds) * 10) / 10,
    violations: found.violations,
    byCheck: Object.fromEntries([...found.byCheck].sort(([a], [b]) => (a < b ? -1 : 1))),
    first: first === null ? null : { ...first, fingerprint },
    examples: found.examples,
    shrunk: reduced?.shrunk ?? [],
    unfinished,
    error: problem,
    coverage: walked.coverage.summarize(found.schedules, problem !== null),
  }
  tell({ type: 'report', report: { type: 'sweep-done', run, result } })
}

/** One part of a sweep: seed after seed, and of each its plans one after another. */
class Walk {
  pruned = 0
  limited = false
  readonly coverage: CoverageRecorder
  readonly #host: Host
  readonly #run: number
  readonly #spec: SweepSpec
  readonly #tell: Tell
  readonly #found: Findings
  #toldAt = 0
  /** Schedules of the seeds that are known, and how many seeds those are. */
  #total = 0
  #seeds = 0

  constructor(host: Host, run: number, spec: SweepSpec, tell: Tell, found: Findings) {
    this.#host = host
    this.#run = run
    this.#spec = spec
    this.#tell = tell
    this.#found = found
    this.coverage = new CoverageRecorder(spec)
  }

  async all(): Promise<Problem | null> {
    const { base, seeds } = this.#spec
    const prepared = await this.#host.prepare(base)
    if (isProblem(prepared)) return prepared
    const memory = new SweepMemory(this.#run, this.#tell)
    let problem: Problem | null = null
    for (let i = 0; i < seeds && problem === null; i++) {
      const share = shareOf(this.#spec, i)
      if (share !== null) problem = await this.#seed(prepared, memory, i, share)
    }
    return problem ?? (this.#host.stopping ? stopped : null)
  }

  async #seed(
    prepared: Prepared,
    memory: SweepMemory,
    index: number,
    share: Share,
  ): Promise<Problem | null> {
    const { base, seeds, mode } = this.#spec
    const seed = base.seed + index
    const needs = needsRun(mode)
    let undisturbed: Undisturbed | null = null
    if (needs !== 'no') {
      const ran = await one(
        this.#host,
        prepared,
        { seed, faults: [] },
        memory,
        watching(needs === 'watched'),
      )
      if (isProblem(ran)) return ran
      if (this.#host.stopping) return stopped
      if (brokeOff(ran.outcome) !== null) return brokeOff(ran.outcome)
      undisturbed = { sim: ran.session.sim }
    }
    const source = sourceOf(this.#spec, seed, undisturbed, share)
    this.#seeds++
    this.coverage.addSeed(source.scope)
    for (let plan = source.next(); plan !== null; plan = source.next()) {
      const { number, faults, watched } = plan
      const schedule = { place: number * seeds + index, seed, faults }
      const ran = await one(this.#host, prepared, schedule, memory, watching(watched))
      if (isProblem(ran)) return ran
      if (this.#host.stopping) return stopped
      // The choices of order in a watched run lead to further plans.
      if (watched) source.ran(ran.session.sim.orders!)
      ran.session.release()
      const problem = this.#take(schedule, ran.outcome)
      if (problem !== null) return problem
      this.#progress(source)
    }
    this.#total += source.total
    this.pruned += source.pruned
    this.limited ||= source.limited
    return null
  }

  #take(schedule: Schedule, outcome: Outcome): Problem | null {
    const problem = brokeOff(outcome)
    if (problem !== null && schedule.faults.length === 0) return problem
    this.coverage.addRun(schedule)
    if (problem !== null) this.#found.unfinishedBy(schedule, problem)
    else this.#found.add(schedule, outcome.checks)
    return null
  }

  #progress(source: Source): void {
    const now = performance.now()
    if (now - this.#toldAt < progressMs) return
    this.#toldAt = now
    const { schedules: done, violations } = this.#found
    const known = this.#total + source.total
    const mine = seedsOf(this.#spec)
    // Other seeds have about as many schedules as those that are known.
    const total = Math.max(done, Math.round((known / this.#seeds) * mine))
    const counts = { done, total, violations }
    const report = { type: 'sweep-progress', run: this.#run, ...counts } as const
    this.#tell({ type: 'report', report })
  }
}

/**
 * What falls to a part of a seed's plans; null for nothing. With seeds enough each belongs to one
 * part, so that its undisturbed run is made once.
 */
function shareOf(spec: SweepSpec, seed: number): Share | null {
  const { index, of } = spec.part ?? { index: 0, of: 1 }
  const limit = Math.ceil((mostOf(spec) - seed) / spec.seeds)
  if (limit <= 0) return null
  if (sharesSeeds(spec, of)) {
    return { index: (index + seed) % of, of, limit }
  }
  return seed % of === index ? { index: 0, of: 1, limit } : null
}

function seedsOf(spec: SweepSpec): number {
  let mine = 0
  for (let seed = 0; seed < spec.seeds; seed++) if (shareOf(spec, seed) !== null) mine++
  return mine
}

/** Its choices of order are recorded. */
const watching = (isWatched: boolean): Asked =>
  isWatched ? { watch: (session) => session.watchOrders() } : {}
