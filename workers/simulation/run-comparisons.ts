/** The runs that a lab's comparisons are about: each made, measured, and judged together. */

import type { Problem, RunSpec } from '../../app/protocol/run.ts'
import type {
  ComparisonResult,
  MeasuredRun,
  SweepResult,
  SweepSpec,
  Unfinished,
  Violation,
} from '../../app/protocol/sweep.ts'
import type { Definition } from '../../app/runtime/lab-definition.ts'
import type { ComparedRun, NamedComparison } from '../../app/sdk/orrery.d.ts'
import { joinedComparisons } from '../../app/sweep/comparisons.ts'
import { definitionOf, isProblem } from './compile-lab.ts'
import type { ThreadMessage } from './messages.ts'
import type { Host } from './simulation-runner.ts'
import { printed } from './sweep/run-schedule.ts'
import { SweepMemory } from './sweep/trace-buffer-pool.ts'

type Tell = (message: ThreadMessage) => void

/** What a run came to: one number for each comparison of the lab, or why there is none. */
interface Measured {
  readonly fingerprint: string
  readonly numbers: ReadonlyMap<string, number | string>
}

/** Judges all comparisons of a lab, on the seeds that fall to this part, and reports as a sweep. */
export async function compareRuns(
  host: Host,
  run: number,
  spec: SweepSpec,
  tell: Tell,
): Promise<void> {
  const began = performance.now()
  const definition = definitionOf(host.realm, spec.base.lab)
  const comparing = new Comparing(host, run, spec, tell)
  const error = isProblem(definition) ? definition : await comparing.all(definition)
  const { made, violations } = comparing
  const comparisons = joinedComparisons([comparing.found])
  const failed = comparisons.filter((one) => one.failed > 0)
  const open = comparisons.filter(({ judged }) => !judged)
  const [first = null] = violations
  const { runs = [] } = failed.find(({ name }) => name === first?.check) ?? {}
  const { base } = spec
  const result: SweepResult = {
    lab: base.lab.id,
    variant: base.variant,
    scenario: base.scenario,
    schedules: made,
    pruned: 0,
    limited: false,
    perSecond: Math.round((made * 10_000) / (performance.now() - began)) / 10,
    violations: violations.length,
    byCheck: Object.fromEntries(failed.map((one) => [one.name, one.failed])),
    first: first && { ...first, fingerprint: runs[0]?.fingerprint ?? '' },
    examples: failed.map(({ name }) => violations.find(({ check }) => check === name)!),
    shrunk: [],
    unfinished: unfinishedIn(open),
    error,
    comparisons,
  }
  tell({ type: 'report', report: { type: 'sweep-done', run, result } })
}

function unfinishedIn([first, ...others]: readonly ComparisonResult[]): Unfinished | null {
  if (first === undefined) return null
  const because = `${first.name}: ${first.because}`
  return { count: 1 + others.length, schedule: 0, because }
}

class Comparing {
  made = 0
  readonly found: ComparisonResult[] = []
  readonly violations: Violation[] = []
  readonly #host: Host
  readonly #run: number
  readonly #spec: SweepSpec
  readonly #tell: Tell
  readonly #memory: SweepMemory
  readonly #known = new Map<string, Measured>()

  constructor(host: Host, run: number, spec: SweepSpec, tell: Tell) {
    this.#host = host
    this.#run = run
    this.#spec = spec
    this.#tell = tell
    this.#memory = new SweepMemory(run, tell)
  }

  async all({ spec, comparisons }: Definition): Promise<Problem | null> {
    const { base, seeds, part = { index: 0, of: 1 } } = this.#spec
    const usual = Object.keys(spec.scenarios)[0]!
    for (let i = part.index; i < seeds; i += part.of) {
      const seed = base.seed + i
      // A run that several comparisons are about is made once.
      this.#known.clear()
      for (const comparison of comparisons) {
        const one = await this.#judged(comparison, seed, usual)
        if (isProblem(one)) return one
        this.found.push(one)
        const { name: check, because, judged, held } = one
        if (judged && !held) {
          this.violations.push({ seed, faults: [], check, because, event: 0, schedule: i })
        }
      }
    }
    return null
  }

  async #judged(
    comparison: NamedComparison,
    seed: number,
    usual: string,
  ): Promise<ComparisonResult | Problem> {
    const { name, seeds = 1 } = comparison
    const runs: MeasuredRun[] = []
    let missing: string | null = null
    for (const [called, asked] of Object.entries<ComparedRun>(comparison.runs)) {
      const { variant = 'pattern', scenario = usual, knobs = {} } = asked
      const own = { variant, scenario, seed, knobs }
      let sum = 0
      let fingerprint = ''
      for (let each = seed; each < seed + seeds; each++) {
        const measured = await this.#measured({ ...own, seed: each })
        if (isProblem(measured)) return measured
        if (each === seed) fingerprint = measured.fingerprint
        const number = measured.numbers.get(name)!
        if (typeof number === 'string') missing ??= `${called}: ${number}`
        else sum += number
      }
      runs.push({ name: called, ...own, fingerprint, value: Number((sum / seeds).toPrecision(6)) })
    }
    return this.#host.realm.api.judgeComparison(comparison, runs, missing)
  }

  async #measured(
    asked: Pick<RunSpec, 'variant' | 'scenario' | 'seed' | 'knobs'>,
  ): Promise<Measured | Problem> {
    const key = JSON.stringify(asked)
    const known = this.#known.get(key)
    if (known !== undefined) return known
    const { lab, variant, code, limits = {} } = this.#spec.base
    // The reader's files lie over the variant they were made of.
    const own = code !== undefined && asked.variant === variant ? { code } : {}
    const ran = await printed(this.#host, { lab, limits, ...asked, ...own }, this.#memory)
    if (isProblem(ran)) return ran
    const { session, tables } = ran
    const { problem } = session.sim
    if (problem !== null) return problem
    const fingerprint = session.sim.recorder.fingerprint()
    const measured = { fingerprint, numbers: session.measured(tables()) }
    session.release()
    this.#known.set(key, measured)
    this.made++
    this.#progress()
    return measured
  }

  #progress(): void {
    const counts = { done: this.made, total: this.made, violations: this.violations.length }
    const report = { type: 'sweep-progress', run: this.#run, ...counts } as const
    this.#tell({ type: 'report', report })
  }
}
