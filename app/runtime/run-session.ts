/** One run inside the realm: from a definition and compiled services to checks and measures. */

import type { Databases } from '../engine/database-port.ts'
import { watchOrders } from '../engine/faults/reordering.ts'
import { idleFaults } from '../engine/faults/unmatched-faults.ts'
import type { Instance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { Recorder } from '../engine/recording/recorder.ts'
import type { RecorderOptions, RecorderPorts } from '../engine/recording/recorder-types.ts'
import { explainQueuedCall } from '../engine/rpc/startup-hints.ts'
import { Simulation } from '../engine/simulation.ts'
import type { Plan, ServicePlan, SimulationPorts } from '../engine/simulation-config.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import { measuredIn } from '../exercise/targets.ts'
import { versionsOf } from '../lab/lab-files.ts'
import type { Problem } from '../protocol/run.ts'
import type { Check, Fault, Load } from '../sdk/orrery.d.ts'
import type { Lane } from '../trace/format.ts'
import { TraceReader } from '../trace/reader.ts'
import { type JudgedRun, judge, measured, traceEnd } from './checks/evaluate-check.ts'
import { type Measures, type RunViewInput, viewRun } from './checks/run-view.ts'
import type { Rest } from './checks/untraced-request.ts'
import { enterLab, enterRun, nativeThen } from './globals/install-globals.ts'
import { endOf, knobsOf, LabError, scenarioOf } from './lab-definition.ts'
import { loaded } from './load-module.ts'
import { locate } from './locate-error.ts'
import { freshTurns } from './loop-budget.ts'
import { coresOf, databaseOf, hasOwnDisks } from './placement.ts'
import type { RunInputs } from './run-inputs.ts'
import type { Judging, Outcome } from './run-outcome.ts'
import { makeWords } from './sdk/create-sdk.ts'
import { topicsOf } from './topic-config.ts'
import { checkNames } from './validate-targets.ts'

/** What a session is made of. */
export interface SessionInput extends RunInputs {
  readonly recording: RecorderOptions
  readonly ports: RecorderPorts
  readonly header: Float64Array
  readonly databases: ((sim: SimulationContext) => Databases) | null
  /** Only start the services: no load, no faults. */
  readonly bootOnly?: boolean
  /** Makes the run where another host than the simulation executes it. */
  readonly make?: (plan: Plan, ports: Omit<SimulationPorts, 'recorder'>) => Simulation
}

/**
 * Turns of loops, and awaits, that one event may take: about a second of real time. Counted, not
 * measured, so that the same code ends the same way on every machine.
 */
export const budgets = { turns: 100_000_000, awaits: 1_000_000 }

/** One run inside the realm, from its first event to its checks. */
export class RunSession {
  readonly sim: Simulation
  readonly knobs: Readonly<Record<string, number | string>>
  readonly lanes: readonly Lane[]
  /** The scenario's, then those that were added. */
  readonly faults: readonly Fault[]
  /** Whether a check asked for metrics that this run did not record. Its verdicts are then void. */
  missedMetrics = false
  readonly #input: SessionInput
  readonly #endMs: number

  constructor(input: SessionInput) {
    this.#input = input
    const { definition, seed, limits } = input
    enterRun(null)
    enterLab(definition)
    const scenario = scenarioOf(definition, input.scenario)
    this.knobs = knobsOf(definition, scenario, input.knobs)
    this.#endMs = endOf(definition, input.scenario, () => this.knobs)
    const own = input.withoutScenarioFaults ? [] : this.#listOf<Fault>(scenario.faults)
    const plan: Plan = {
      seed,
      endMs: this.#endMs,
      // A run without a fingerprint is one of many, and nobody looks at its charts.
      isCharted:
        input.recording.hash !== null ||
        input.make !== undefined ||
        input.keepsMetrics === true ||
        definition.asksMetrics,
      services: this.#services(),
      topics: topicsOf(definition, this.knobs),
      links: definition.spec.links ?? [],
      loads: input.bootOnly ? [] : this.#listOf<Load>(scenario.load),
      faults: input.bootOnly ? [] : [...own, ...input.faults],
      limits,
      budgets,
    }
    checkNames(definition.id, plan, input.make !== undefined)
    this.faults = plan.faults
    const { header, databases } = input
    const ports = { header, nativeThen, databases, locate }
    this.sim =
      input.make?.(plan, ports) ??
      new Simulation(plan, { recorder: new Recorder(input.recording, input.ports), ...ports })
    this.lanes = this.sim.recorder.lanes
    enterRun(this.sim)
  }

  #listOf<T>(list: T[] | ((knobs: Record<string, unknown>) => T[]) | undefined): T[] {
    freshTurns()
    return typeof list === 'function' ? list(this.knobs) : (list ?? [])
  }

  #services(): ServicePlan[] {
    const { definition, services, makeFunction } = this.#input
    return Object.entries(definition.spec.services).map(([name, spec]) => {
      const file = `${definition.id}/services/${name}.ts`
      if (services[name] === undefined) {
        throw new LabError(file, `Service '${name}' has no file ${name}.ts`)
      }
      const { replicas = 1, restartAfterMs, startMs = 0, places = [] } = spec
      return {
        name,
        replicas: typeof replicas === 'function' ? replicas(this.knobs) : replicas,
        database: databaseOf(name, spec, this.knobs),
        hasOwnDisks: hasOwnDisks(spec, this.knobs),
        restartAfterUs: restartAfterMs === undefined ? -1 : msToUs(restartAfterMs),
        startUs: msToUs(typeof startMs === 'function' ? startMs(this.knobs) : startMs),
        cores: coresOf(name, spec, this.knobs),
        places,
        versions: versionsOf(Object.keys(services), name),
        boot: (instance: Instance) => {
          const { run, words } = loaded(services[instance.program]!, makeFunction)
          return run(...makeWords(this.sim, instance, this.knobs, words))
        },
      }
    })
  }

  /** True when every instance's top level has finished. */
  get ready(): boolean {
    for (const { instance, standing } of this.sim.deployment.replicas.values())
      if (standing === 'deployed' && !instance.ready) return false
    return true
  }

  /** Instances whose top level is still waiting, as a problem; null when there are none. */
  #neverReady(): Problem | null {
    for (const { instance, name, service } of this.sim.deployment.replicas.values()) {
      if (instance.ready || !instance.alive) continue
      const file = `${instance.program}.ts`
      const { line } = instance
      // On real threads a new life may have had no time to begin.
      if (line === 0 && instance.replica.lives > 1) continue
      if (this.sim.databases?.standsBy(instance)) continue
      const blocked =
        this.sim.databases?.blockedBy(instance) || explainQueuedCall(this.sim.deployment, instance)
      const why = blocked === '' ? '' : ` ${blocked}`
      const message = `${name} never became ready: the await at ${file}:${line} had not finished when the run ended.${why}`
      return { code: 'boot', message, file, line, service: service.name }
    }
    return null
  }

  /** Keeps a log, in `sim.orders`, of what came due and what set it off. */
  watchOrders(): void {
    watchOrders(this.sim)
  }

  /** Reads back the trace this session recorded, or its first `rows`. */
  reader(rows = this.sim.recorder.kept): TraceReader {
    const reader = new TraceReader()
    const { recorder } = this.sim
    reader.chunks.push(...recorder.chunks)
    reader.arena.push(...recorder.payloads.chunks)
    reader.names.push(...recorder.names)
    reader.lanes.push(...recorder.lanes)
    reader.count = rows
    return reader
  }

  /** The checks that are asked of this run; an exercise's own comes first. */
  asked(exercise?: string): Check[] {
    const { exercises, checks } = this.#input.definition
    const extra = exercises.filter(({ id }) => id === exercise).map(({ check }) => check)
    return [...extra, ...checks].filter(
      ({ scenarios }) => scenarios?.includes(this.#input.scenario) ?? true,
    )
  }

  /** Notes that a check depends on the metrics. See {@link missedMetrics}. */
  noteMetricsRead(): void {
    this.missedMetrics = !this.sim.metrics.isKept
  }

  /** Totals of every metric, once the last event is over. */
  totals(): Outcome['metrics'] {
    const { sim } = this
    const endUs = sim.problem === null ? sim.endUs : sim.now
    sim.metrics.advance(endUs)
    return sim.metrics.totals(endUs / 1000)
  }

  /** The run as it lies before its checks. */
  #over(
    tables: RunViewInput['tables'],
    measures: Measures,
    ask: Judging['ask'] = undefined,
  ): JudgedRun {
    const { sim, knobs } = this
    const reader = this.reader()
    const rest: Rest = { requests: sim.lateRequests, isMissed: false }
    const view = viewRun({
      reader,
      tables,
      knobs,
      scenario: this.#input.scenario,
      endMs: this.#endMs,
      measures: () => {
        this.noteMetricsRead()
        return sim.metrics.isKept ? measures : null
      },
      rest: sim.recorder.truncated ? rest : null,
    })
    const { count, shown, truncated, isShownWhole } = sim.recorder
    const cut = truncated ? traceEnd(reader, reader.count, count) : null
    const cutForSql = isShownWhole ? null : traceEnd(reader, shown, count)
    return { view, rest, lastEvent: reader.count, cut, cutForSql, ask }
  }

  /** What the lab's comparisons measure of it, by their names; a text where one can't, and why. */
  measured(tables: RunViewInput['tables']): ReadonlyMap<string, number | string> {
    const { definition } = this.#input
    enterLab(definition)
    const run = this.#over(tables, { totals: this.totals(), series: this.sim.metrics.series() })
    return new Map(
      definition.comparisons.map(({ name, measure }) => [name, measured(measure, run)]),
    )
  }

  /** Evaluates the checks against the trace and the final tables. */
  finish(tables: RunViewInput['tables'], { exercise, ask, doing }: Judging = {}): Outcome {
    const { sim } = this
    enterLab(this.#input.definition)
    const endUs = sim.problem === null ? sim.endUs : sim.now
    const metrics = this.totals()
    const series = sim.metrics.series()
    const judged = this.#over(tables, { totals: metrics, series }, ask)
    const checks = sim.problem === null ? this.asked(exercise) : []
    const error = sim.problem ?? this.#neverReady() ?? this.#mistake()
    return {
      events: sim.recorder.count,
      virtualMs: endUs / 1000,
      checks: checks.flatMap((check) => {
        doing?.({ what: `the check “${check.name}”`, file: 'checks.ts' })
        return judge(check, judged) ?? []
      }),
      metrics,
      series,
      truncated: !sim.recorder.isShownWhole || sim.problem?.code === 'limit',
      error,
      uncaught: [...sim.failures.problems.values()],
      idleFaults: this.#idleFaults(),
      remarks: [
        ...sim.warnings.list(),
        ...sim.messaging.connections.groupRemarks.list(),
        ...(sim.databases?.remarks(endUs) ?? []),
      ],
      ...this.#measured(exercise, judged.view),
    }
  }

  #measured(id: string | undefined, view: ReturnType<typeof viewRun>): Pick<Outcome, 'measured'> {
    const { exercises } = this.#input.definition
    const exercise = exercises.find((one) => one.id === id && one.targets !== undefined)
    if (exercise === undefined || this.sim.problem !== null) return {}
    return { measured: measuredIn(exercise, view) }
  }

  /** None of a run that broke off: they may have been to come. Threads count calls elsewhere. */
  #idleFaults(): Fault[] {
    const isWhole = this.sim.problem === null && this.#input.make === undefined
    return isWhole ? idleFaults(this.sim, this.faults) : []
  }

  /**
   * Takes apart a run that nobody asks about any more. A class that a service declares keeps what
   * the service can reach, all of the simulation, until V8 collects its whole memory: half of a
   * sweep's time went there.
   */
  release(): void {
    enterRun(null)
    for (const [name, value] of Object.entries(this.sim)) {
      if (typeof value === 'object') Reflect.set(this.sim, name, null)
    }
  }

  #mistake(): Problem | null {
    for (const { count, thrown: _, ...problem } of this.sim.failures.problems.values()) {
      const often = count > 1 ? ` (${count} times)` : ''
      return { ...problem, message: problem.message + often }
    }
    return null
  }
}
