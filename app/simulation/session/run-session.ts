import { listUnhandledOperations } from '../../analysis/compare/unhandled-requests.ts'
import { getCheckId } from '../../model/lab/check-ids.ts'
import type { CodeChanges } from '../../model/lab/code-changes.ts'
import { addKnobAliases, listKnobNames } from '../../model/lab/knob-names.ts'
import { listServiceVersions } from '../../model/lab/lab-files.ts'
import { stepHooksBinding } from '../../model/protocol/compiled-module.ts'
import {
  hasInputSettings,
  hasScenarioTraffic,
  type InputSettings,
  joinFaultList,
  splitFaultList,
} from '../../model/protocol/input-settings.ts'
import type { LabView } from '../../model/protocol/lab-views.ts'
import { setRunEpoch } from '../../model/protocol/run-epoch.ts'
import type { CheckResult, RunProblem } from '../../model/protocol/run-types.ts'
import type { Check, Fault, LiveRecording, Load } from '../../model/sdk/orrery.d.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import { resolveModuleLocation } from '../../model/trace/source-lines.ts'
import { createHandlerCpuCost } from '../definition/cpu-costs.ts'
import { resolveReadReplicas } from '../definition/database-options.ts'
import {
  getScenarioEndMs,
  getScenarioSpec,
  LabError,
  resolveScenarioKnobs,
} from '../definition/lab-definition.ts'
import { resolveLinks } from '../definition/link-config.ts'
import { resolveProcessOptions } from '../definition/process-options.ts'
import { resolveComponent } from '../definition/resolve-component.ts'
import { resolveScenarioFaults, resolveScenarioLoads } from '../definition/scenario-lists.ts'
import {
  hasPerInstanceDatabase,
  resolveServiceCores,
  resolveServiceDatabase,
  resolveServiceReplicas,
} from '../definition/service-resources.ts'
import { resolveTopicConfigs } from '../definition/topic-config.ts'
import { validateRunTargets } from '../definition/validate-run-targets.ts'
import type { SimulationDatabaseApi } from '../engine/database-interface.ts'
import { enableDeliveryOrderLog } from '../engine/faults/reordering.ts'
import { findUntriggeredFaults } from '../engine/faults/untriggered-faults.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { SimulatedInstanceMeter } from '../engine/metering/instance-meter.ts'
import { TraceRecorder } from '../engine/recording/recorder.ts'
import type {
  TraceRecorderCallbacks,
  TraceRecorderOptions,
} from '../engine/recording/trace-recorder-types.ts'
import { explainCallQueuedDuringStartup } from '../engine/rpc/startup-error-hints.ts'
import { hasCrashedInstance } from '../engine/service-error-collector.ts'
import { Simulation } from '../engine/simulation.ts'
import type {
  SimulatedServiceConfig,
  SimulationConfig,
  SimulationDependencies,
} from '../engine/simulation-config.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import { locateLine, setModuleLines } from '../engine/source-locations.ts'
import { formatTraceTruncationPoint } from '../judging/checks/evaluate-check.ts'
import type { DataBeyondTruncatedTrace } from '../judging/checks/merge-untraced-requests.ts'
import { createRunView, type RunMetricData, type RunViewInput } from '../judging/checks/run-view.ts'
import { tallyRequests } from '../judging/exercise/failed-requests.ts'
import { measureExerciseTargets } from '../judging/exercise/metric-targets.ts'
import type { ReadRequest, RecordedReads } from '../judging/paths/path-types.ts'
import type { ReadWatcher } from '../judging/paths/read-watcher.ts'
import type { FinishedRunOutcome, RunEvaluationOptions } from '../judging/run-outcome.ts'
import { isCaptionedRun } from '../judging/views/caption-keys.ts'
import { createViewRun, type TableHistoryInput } from '../judging/views/create-view-run.ts'
import { evaluateView } from '../judging/views/evaluate-view.ts'
import { deriveTables } from '../judging/views/tables-from-history.ts'
import { createComponentHost } from '../platform/components/component-host.ts'
import {
  createComponentServer,
  type StartCache,
} from '../platform/components/create-component-server.ts'
import { isBuiltinObject } from '../platform/globals/builtin-isolation.ts'
import {
  enterLabContext,
  nativePromiseThen,
  setActiveSimulation,
  withoutActiveSimulation,
} from '../platform/globals/install-globals.ts'
import { guardStepHooks } from '../platform/guard-step-hooks.ts'
import { runLinkedProgram } from '../platform/link-program.ts'
import { loadServiceModule } from '../platform/load-module.ts'
import { findErrorSourceLocation } from '../platform/locate-error.ts'
import { createSdkBindingLookup } from '../platform/sdk/create-sdk.ts'
import { importsHonoServer, importsNodeServer } from '../platform/sdk/default-response-headers.ts'
import { ChangedRun } from './changed-run.ts'
import { computeExtendedEndMs, InputSender } from './inputs/input-sender.ts'
import { LiveInputs } from './live/live-inputs.ts'
import { rewordOutcome } from './reword-outcome.ts'
import type { RunInputs } from './run-inputs.ts'

export interface RunSessionInput extends RunInputs {
  readonly recording: TraceRecorderOptions
  readonly ports: TraceRecorderCallbacks
  readonly header: Float64Array
  readonly databases: ((sim: SimulationContext) => SimulationDatabaseApi) | null
  /** Starts only the services, without load or faults. */
  readonly bootOnly?: boolean
  /** The name of a real-time host in error messages, such as `real threads`. */
  readonly hostName?: string
  /** Replaces the server of each cache on a real-time host. */
  readonly startCache?: StartCache
  /** Creates the simulation when another host, such as the threads host, executes the run. */
  readonly createSimulation?: (
    plan: SimulationConfig,
    ports: Omit<SimulationDependencies, 'recorder'>,
  ) => Simulation
}

/**
 * The number of loop iterations and awaits allowed per event, which take about one second of real
 * time. They are counted instead of timed so that the same code ends the same way on every machine.
 */
export const perEventExecutionLimits = { turns: 100_000_000, awaits: 1_000_000 }

const liveMetricStepMs = 1_000

/**
 * One run inside the realm, from a lab definition and compiled services to check results and
 * metrics.
 */
export class RunSession {
  readonly sim: Simulation
  readonly knobs: Readonly<Record<string, number | string>>
  /** The same values for `knob`, which also accepts aliases. */
  readonly serviceKnobs: Readonly<Record<string, number | string>>
  /** The scenario's faults, followed by the additional faults. */
  readonly faults: readonly Fault[]
  readonly inputSettings: InputSettings
  /** Whether a check asked for metrics that this run did not record. Its verdicts are then void. */
  missedMetrics = false
  readonly #input: RunSessionInput
  /** What the learner has edited, if anything. */
  readonly changes: CodeChanges | undefined
  /** Present in a live run and in its repetitions. */
  readonly live: LiveInputs | undefined
  readonly #endMs: number
  readonly #loads: readonly Load[]
  readonly #sender: InputSender | null = null

  constructor(input: RunSessionInput) {
    this.#input = input
    const { definition, seed, limits } = input
    setActiveSimulation(null)
    setModuleLines(input.moduleLines)
    enterLabContext(definition)
    const scenario = getScenarioSpec(definition, input.scenario)
    this.knobs = resolveScenarioKnobs(definition, scenario, input.knobs)
    this.serviceKnobs = addKnobAliases(listKnobNames(definition.spec), this.knobs)
    this.#endMs = getScenarioEndMs(definition, input.scenario, () => this.knobs)
    const scenarioFaults = input.withoutScenarioFaults
      ? []
      : resolveScenarioFaults(scenario, this.knobs, seed)
    this.changes = input.changes === undefined ? undefined : JSON.parse(input.changes)
    // The lists that a lab declares for its scenarios and trials can also contain inputs.
    const listed = input.bootOnly ? [] : [...scenarioFaults, ...joinFaultList(input)]
    const { faults, ...inputSettings } = splitFaultList(listed)
    this.faults = faults
    this.inputSettings = inputSettings
    this.#loads = input.bootOnly ? [] : resolveScenarioLoads(scenario, this.knobs, seed)
    const userInputs = inputSettings.inputs.map((it) => JSON.parse(JSON.stringify(it)))
    const live = inputSettings.liveRecording
    const hasInputs = userInputs.length > 0 || live !== undefined
    const isFreeForm = live !== undefined && live.program === undefined
    setRunEpoch(live?.epochMs)
    if (hasInputs && input.hostName !== undefined) {
      const message = `Inputs cannot be sent on ${input.hostName}. Remove them, or run the lab in the simulation.`
      throw new LabError(`${definition.id}/lab.ts`, message)
    }
    const plan: SimulationConfig = {
      seed,
      endMs: this.#endMs,
      extendedEndMs: isFreeForm
        ? computeExtendedEndMs(userInputs, [], live.endMs)
        : computeExtendedEndMs(userInputs, this.#loads, this.#endMs),
      metricStepMs: isFreeForm ? liveMetricStepMs : undefined,
      // A run without a fingerprint belongs to a sweep, which shows no charts.
      isCharted:
        input.recording.hash !== null ||
        input.createSimulation !== undefined ||
        input.keepsMetrics === true ||
        definition.mayReadMetrics,
      keepsStores: input.display !== undefined,
      keepsSamples: input.display !== undefined && input.createSimulation === undefined,
      services: this.#planServices(),
      topics: resolveTopicConfigs(definition, this.knobs),
      broker: definition.spec.broker,
      links: resolveLinks(definition, this.knobs),
      // A load that is turned off keeps its lane, because faults and links can name it.
      loads: hasScenarioTraffic(inputSettings)
        ? this.#loads
        : this.#loads.map((load) => ({ ...load, count: 0 })),
      faults,
      limits,
      budgets: perEventExecutionLimits,
    }
    const readReplicas = [...resolveReadReplicas(definition.spec, this.knobs).values()].flat()
    validateRunTargets(definition.id, plan, input.hostName, readReplicas)
    const { header, databases } = input
    const ports = {
      header,
      nativeThen: nativePromiseThen,
      databases,
      locate: findErrorSourceLocation,
    }
    const recording = { ...input.recording, moduleLines: input.moduleLines }
    this.sim =
      input.createSimulation?.(plan, ports) ??
      new Simulation(plan, { recorder: new TraceRecorder(recording, input.ports), ...ports })
    // The faults must be scheduled as they were before the program's run got its real end.
    if (live?.program !== undefined && live.endMs > 0) this.sim.endUs = msToUs(live.endMs)
    if (hasInputs) this.#sender = new InputSender(this.sim, userInputs, this.#loads)
    this.live =
      live &&
      new LiveInputs(this.sim, this.#sender!, live, {
        endMs: this.#endMs,
        createLoads: () => resolveScenarioLoads(scenario, this.knobs, seed),
      })
    setActiveSimulation(this.sim)
  }

  #planServices(): SimulatedServiceConfig[] {
    const { definition, services, makeFunction } = this.#input
    return Object.entries(definition.spec.services).map(([name, spec]) => {
      const file = `${definition.id}/services/${name}.ts`
      const component = resolveComponent(definition, name, this.knobs)
      const startComponent = component && createComponentServer(component, this.#input.startCache)
      if (component !== null && services[name] !== undefined) {
        const advice = `Delete services/${name}.ts, or remove the component option.`
        throw new LabError(file, `Service '${name}' is a component, so it has no code. ${advice}`)
      }
      if (component === null && services[name] === undefined) {
        throw new LabError(
          file,
          `Service '${name}' has no source file. Create services/${name}.ts, or run your own program in its place with --service ${name}=COMMAND.`,
        )
      }
      const isProgram = this.inputSettings.liveRecording?.program?.service === name
      const { restartAfterMs, startMs = 0, places: regions = [] } = spec
      return {
        name,
        replicas: resolveServiceReplicas(name, spec, this.knobs),
        database: resolveServiceDatabase(name, spec, this.knobs),
        hasOwnDisks: hasPerInstanceDatabase(spec, this.knobs),
        restartAfterUs: restartAfterMs === undefined ? -1 : msToUs(restartAfterMs),
        ...resolveProcessOptions(definition.spec, spec),
        startUs: msToUs(typeof startMs === 'function' ? startMs(this.knobs) : startMs),
        cores: resolveServiceCores(name, spec, this.knobs),
        getCpuCostMs: isProgram ? null : createHandlerCpuCost(name, spec, this.knobs),
        meter: isProgram ? undefined : spec.meter,
        isProgram,
        component: component?.kind,
        regions,
        routes: spec.routes ?? (component === null ? [] : ['/*']),
        sendsHonoHeaders: component === null && importsHonoServer(services[name]!),
        usesNodeHttp: component === null && importsNodeServer(services[name]!),
        versions: listServiceVersions(Object.keys(services), name),
        boot: (instance: ServiceInstance) => {
          instance.markStarted(this.sim.now)
          if (isProgram) return this.live!.program!.boot(instance, this.serviceKnobs)
          const module = services[instance.program]!
          if (spec.meter !== undefined) {
            instance.meter = new SimulatedInstanceMeter(
              this.sim,
              instance,
              spec.meter,
              isBuiltinObject,
            )
          }
          const getBinding = this.#createBindingLookup(instance)
          if (startComponent !== null) {
            return startComponent(createComponentHost(this.sim, instance, getBinding))
          }
          if (module.program !== undefined) {
            return runLinkedProgram(this.sim, instance, module, makeFunction, getBinding)
          }
          const { run, sdkNames } = loadServiceModule(module, makeFunction)
          return run(...sdkNames.map(getBinding))
        },
      }
    })
  }

  #createBindingLookup(instance: ServiceInstance): (name: string) => unknown {
    const lookUp = createSdkBindingLookup(this.sim, instance, this.serviceKnobs)
    const { createStepHooks } = this.#input
    if (createStepHooks === undefined) return lookUp
    const hooks = guardStepHooks(createStepHooks(instance))
    return (name) => (name === stepHooksBinding ? hooks : lookUp(name))
  }

  /** Present if a person's inputs replace the scenario. */
  get #freeFormRecording(): LiveRecording | undefined {
    return this.live?.program === undefined ? this.live?.recording : undefined
  }

  get definition(): RunInputs['definition'] {
    return this.#input.definition
  }

  /** Whether the top-level code of every instance has finished. */
  get ready(): boolean {
    for (const { instance, status } of this.sim.deployment.replicas.values())
      if (status === 'deployed' && !instance.ready) return false
    return true
  }

  /** Returns a problem for the first instance whose top-level code is still waiting, or null. */
  #findStartupProblem(): RunProblem | null {
    const crashes = [...this.sim.failures.problems.values()].filter(hasCrashedInstance)
    for (const { instance, name, service } of this.sim.deployment.replicas.values()) {
      if (instance.ready || !instance.alive || service.isProgram) continue
      const { file, line } = locateLine(instance.program, instance.line)
      const isRestart = instance.replica.incarnationCount > 1
      // On the threads host, a restarted instance may not have had time to start.
      if (isRestart && line === 0) continue
      // The error that caused the restart explains more than the unfinished startup.
      if (isRestart && crashes.some((crash) => crash.service === service.name)) continue
      if (this.sim.databases?.isStandby(instance)) continue
      if (instance.isJoiningGroup) {
        const message = `${name} was still waiting to join its consumer group when the run ended. A rebalance waits for every member, or for the session timeout of one that has crashed.`
        this.sim.warnings.add('joining', () => ({ message, file, line, service: service.name }))
        continue
      }
      const blocked =
        this.sim.databases?.blockedBy(instance) ||
        explainCallQueuedDuringStartup(this.sim.deployment, instance)
      const explanation = blocked === '' ? '' : ` ${blocked}`
      const message = `${name} never became ready: the await at ${file}:${line} had not finished when the run ended.${explanation}`
      return { code: 'boot', message, file, line, service: service.name }
    }
    return null
  }

  /** Logs each event that became due, and its cause, in `sim.orders`. */
  watchOrders(): void {
    enableDeliveryOrderLog(this.sim)
  }

  /** Returns a reader for the recorded trace, or for its first `rows` rows. */
  reader(rows = this.sim.recorder.storedRows): TraceReader {
    const reader = new TraceReader()
    const { recorder } = this.sim
    reader.chunks.push(...recorder.chunks)
    reader.arena.push(...recorder.payloads.chunks)
    reader.names.push(...recorder.names)
    reader.lanes.push(...recorder.lanes)
    reader.count = rows
    return reader
  }

  /** Returns the checks that apply to this run. An exercise's check comes first. */
  listApplicableChecks(exercise?: string): Check[] {
    const { exercises, checks } = this.#input.definition
    const extra = exercises.filter(({ id }) => id === exercise).map(({ check }) => check)
    const chosen = this.#freeFormRecording?.checks ?? []
    if (chosen.length > 0) return checks.filter((check) => chosen.includes(getCheckId(check)))
    return [...extra, ...checks].filter(
      ({ scenarios }) => scenarios?.includes(this.#input.scenario) ?? true,
    )
  }

  /** Notes that a check depends on the metrics. See {@link missedMetrics}. */
  noteMetricsRead(): void {
    this.missedMetrics = !this.sim.metrics.isEnabled
  }

  /** Returns the totals of every metric. Call this after the last event. */
  totals(): FinishedRunOutcome['metrics'] {
    const { sim } = this
    const endUs = sim.problem === null ? sim.endUs : sim.now
    sim.metrics.advance(endUs)
    return sim.metrics.totals(endUs / 1000)
  }

  /** Builds the input for evaluating checks. */
  #prepareEvaluation(
    tables: RunViewInput['tables'],
    measures: RunMetricData,
    { executeQuery, reads }: RunEvaluationOptions = {},
    { definition, endUs } = { definition: this.#input.definition, endUs: this.sim.endUs },
  ): ChangedRun {
    const { sim, knobs } = this
    const reader = this.reader()
    const remainder: DataBeyondTruncatedTrace = { requests: sim.lateRequests, isMissed: false }
    const createView = (trace: TraceReader, watcher?: ReadWatcher) =>
      createRunView({
        watcher,
        reader: trace,
        tables,
        knobs,
        scenario: this.#input.scenario,
        endMs: this.#sender === null ? this.#endMs : endUs / 1000,
        measures: () => {
          this.noteMetricsRead()
          return sim.metrics.isEnabled ? measures : null
        },
        remainder: sim.recorder.truncated ? remainder : null,
      })
    const { count, visibleRows, truncated, isFullyVisible } = sim.recorder
    const truncationPoint = truncated
      ? formatTraceTruncationPoint(reader, reader.count, count)
      : null
    const sqlTruncationPoint = isFullyVisible
      ? null
      : formatTraceTruncationPoint(reader, visibleRows, count)
    const context = {
      view: createView(reader),
      remainder,
      lastEvent: reader.count,
      truncationPoint,
      sqlTruncationPoint,
      retransmissionUs: sim.network.retransmissions.findLastAfter(sim.endUs),
      executeQuery,
    }
    const sent = this.#sender?.sent ?? []
    return new ChangedRun(context, {
      settings:
        definition === this.#input.definition ? this.#input : { ...this.#input, definition },
      reader,
      loads: this.#loads,
      code: this.changes,
      sent,
      metricNames: [...Object.keys(measures.totals), ...measures.series.map(({ name }) => name)],
      reads,
      createView,
      listTables: () =>
        Object.entries(tables).flatMap(([service, own]) =>
          Object.keys(own ?? {}).map((name) => ({ kind: 'table' as const, service, name })),
        ),
      listIdleFaults: () => this.#findUntriggeredFaults(),
    })
  }

  /**
   * Returns the value of each of the lab's comparisons by name, or a string that explains why it
   * cannot be measured.
   */
  measureComparisons(
    tables: RunViewInput['tables'],
    reads?: ReadRequest,
  ): RecordedReads & { readonly numbers: ReadonlyMap<string, number | string> } {
    const { definition } = this.#input
    const { comparisons } = definition
    enterLabContext(definition)
    const measures = { totals: this.totals(), series: this.sim.metrics.series() }
    const run = this.#prepareEvaluation(tables, measures, { reads })
    const numbers = new Map(comparisons.map(({ name, measure }) => [name, run.measure(measure)]))
    return { numbers, ...run.recordComparisonReads(comparisons) }
  }

  /**
   * Evaluates the views of this scenario. Only runs that are displayed need them. With `nowUs`, the
   * run continues afterward, so the views get nothing whose use could change it.
   */
  evaluateViews(
    tables: RunViewInput['tables'],
    history: TableHistoryInput,
    checks: readonly CheckResult[],
    onActivity?: RunEvaluationOptions['onActivity'],
    nowUs?: number,
  ): LabView[] {
    const { scenario, display } = this.#input
    const definition = display?.views ?? this.#input.definition
    if ('code' in definition)
      return [{ kind: 'problem', title: 'views.ts', message: definition.message }]
    const specs = definition.views.filter(
      ({ scenarios, title }) =>
        (scenarios?.includes(scenario) ?? true) &&
        (this.#freeFormRecording?.views.includes(title) ?? true),
    )
    if (specs.length === 0) return []
    enterLabContext(definition)
    const moment = nowUs === undefined ? undefined : { definition, endUs: nowUs }
    const measures = { totals: moment ? {} : this.totals(), series: this.sim.metrics.series() }
    const views = this.#prepareEvaluation(tables, measures, undefined, moment).listFigureViews()
    const pages = moment ? undefined : this.sim.databases?.pageHistory
    const [run, withoutInputs] = views.map((view) =>
      createViewRun(view, {
        history,
        pages,
        checks,
        reader: this.reader(),
        variant: display?.variant,
        isLive: this.#freeFormRecording !== undefined,
      }),
    )
    const changes = display?.changes === undefined ? undefined : JSON.parse(display.changes)

    const describesRun = (key: string) => isCaptionedRun(key, this.#input, this.knobs)
    const file = display?.views === undefined ? 'lab.ts' : 'views.ts'
    return specs.map((spec) => {
      onActivity?.({ what: `the view “${spec.title}”`, file })
      const view = evaluateView(spec, run!, describesRun, changes)
      if (view.kind !== 'problem' || withoutInputs === undefined) return view
      return evaluateView(spec, withoutInputs, describesRun, changes)
    })
  }

  /** Evaluates the views of a run that is still live. */
  previewViews(history: TableHistoryInput, nowUs: number): LabView[] {
    return withoutActiveSimulation(() =>
      this.evaluateViews(deriveTables(history), history, [], undefined, nowUs),
    )
  }

  /** Evaluates the checks against the trace and the final tables. */
  finish(
    tables: RunViewInput['tables'],
    { exercise, onActivity, ...options }: RunEvaluationOptions = {},
  ): FinishedRunOutcome {
    const { sim } = this
    enterLabContext(this.#input.definition)
    const endUs = sim.problem === null ? sim.endUs : sim.now
    const metrics = this.totals()
    const series = sim.metrics.series()
    const judged = this.#prepareEvaluation(tables, { totals: metrics, series }, options)
    const checks = sim.problem === null ? this.listApplicableChecks(exercise) : []
    const error = sim.problem ?? this.#findStartupProblem() ?? this.#findUncaughtError()
    return rewordOutcome({
      events: sim.recorder.count,
      virtualMs: endUs / 1000,
      checks: checks.flatMap((check) => {
        onActivity?.({ what: `the check “${check.name}”`, file: 'checks.ts' })
        const evaluate = (it: Check) => judged.evaluate(it)
        const { programChecks } = this.live ?? {}
        const result = programChecks
          ? programChecks.evaluate(check, this.reader(), evaluate)
          : evaluate(check)
        return result === null ? [] : { id: getCheckId(check), ...result }
      }),
      ...judged.recordCheckReads(checks),
      metrics,
      series,
      truncated: !sim.recorder.isFullyVisible || sim.problem?.code === 'limit',
      error,
      uncaught: [...sim.failures.problems.values()],
      idleFaults: this.#findUntriggeredFaults(),
      remarks: this.listWarnings(),
      overlaps: sim.databases?.listOverlaps(sim.endUs) ?? [],
      ...this.#measureTargets(exercise, judged),
      ...this.#tallyRequests(exercise, judged.checkView),
      ...(this.live && { live: this.live.getResult() }),
      ...(this.#sender && {
        inputs: this.#sender.listResults(),
        repeatedInputs: judged.listRepeatedInputs(),
      }),
      ...(judged.renames.length > 0 && { renames: judged.renames }),
    })
  }

  /** Returns the warnings of a run that has ended. */
  listWarnings(): FinishedRunOutcome['remarks'] {
    const { sim } = this
    const endUs = sim.problem === null ? sim.endUs : sim.now
    return [
      ...sim.warnings.list(),
      ...sim.messaging.connections.groupWarnings.list(),
      ...(sim.databases?.listWarnings(endUs) ?? []),
    ].map((warning) => resolveModuleLocation(this.#input.moduleLines, warning))
  }

  #tallyRequests(
    id: string | undefined,
    view: ReturnType<typeof createRunView>,
  ): Pick<FinishedRunOutcome, 'requests' | 'unhandled'> {
    const exercise = this.#input.definition.exercises.find((candidate) => candidate.id === id)
    if (exercise === undefined || this.sim.problem !== null) return {}
    const isDisturbed = this.faults.length > 0 || hasInputSettings(this.inputSettings)
    const unhandled = listUnhandledOperations(this.reader())
    return { requests: tallyRequests(view, isDisturbed), unhandled }
  }

  #measureTargets(id: string | undefined, run: ChangedRun): Pick<FinishedRunOutcome, 'measured'> {
    const { exercises } = this.#input.definition
    const exercise = exercises.find(
      (candidate) => candidate.id === id && candidate.targets !== undefined,
    )
    if (exercise === undefined || this.sim.problem !== null) return {}
    return { measured: measureExerciseTargets(exercise, (measure) => run.measure(measure)) }
  }

  /**
   * Returns the faults that were not triggered. An aborted run reports none, because they might
   * have triggered later. The threads host reports none, because it counts calls elsewhere.
   */
  #findUntriggeredFaults(): Fault[] {
    const isComplete = this.sim.problem === null && this.#input.createSimulation === undefined
    return isComplete ? findUntriggeredFaults(this.sim, this.faults) : []
  }

  /**
   * Clears the references of a run that is no longer needed. A class that a service declares
   * retains the whole simulation until a major garbage collection, which once took half of a
   * sweep's time.
   */
  release(): void {
    setActiveSimulation(null)
    for (const [name, value] of Object.entries(this.sim)) {
      if (typeof value === 'object') Reflect.set(this.sim, name, null)
    }
  }

  #findUncaughtError(): RunProblem | null {
    for (const { count, thrown: _, ...problem } of this.sim.failures.problems.values()) {
      const countSuffix = count > 1 ? ` (${count} times)` : ''
      return { ...problem, message: problem.message + countSuffix }
    }
    return null
  }
}
