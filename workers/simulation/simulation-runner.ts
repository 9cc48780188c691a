import { createHash } from 'node:crypto'
import { labDefinitionFiles, resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { isSupportFile } from '../../app/model/lab/support-files.ts'
import type { LiveCommand } from '../../app/model/protocol/live-types.ts'
import type { RunActivity, RunProblem, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { IncrementalHash } from '../../app/simulation/engine/recording/trace-recorder-types.ts'
import type {
  FinishedRunOutcome,
  RunEvaluationOptions,
} from '../../app/simulation/judging/run-outcome.ts'
import type {
  PreparedDatabase,
  ServiceMigration,
} from '../../app/simulation/postgres/prepared-database.ts'
import {
  type DatabasePlan,
  listLabDatabases,
  type StartableRun,
} from '../../app/simulation/session/realm-api.ts'
import type { RunInputs, TraceRecordingSetup } from '../../app/simulation/session/run-inputs.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import type { StartDatabase } from '../sql/sql-check-runner.ts'
import {
  findSqlCheckIdentifiers,
  listSqlCheckQueries,
  listUnlocatedFailures,
  SqlCheckRunner,
} from '../sql/sql-check-runner.ts'
import { buildRunInputs, isRunProblem, reevaluateLabDefinition } from './compile-lab.ts'
import { createSimulationRealm, type SimulationRealm } from './create-sandbox-realm.ts'
import { DatabasePool } from './database-pool.ts'
import { withMicrotaskDrain } from './drain-microtasks.ts'
import { omitDatedMigrations } from './live/dated-migrations.ts'
import { addInputExtensions } from './live/input-extensions.ts'
import { locateMigrationError } from './locate-migration-error.ts'
import type { SimulationThreadData } from './messages.ts'
import type { Rehearsal } from './migration-finder.ts'
import { MigrationFinder } from './migration-finder.ts'
import { readsTransactionIds } from './sweep/detect-transaction-ids.ts'

/**
 * The loop yields to the event loop at least this often in real time, so that it can receive
 * messages.
 */
const sliceMs = 10
/** An event with a SQL statement can take several milliseconds. */
const eventsPerClockRead = 16
/**
 * A rehearsal that is not ready after this many events is waiting for something that will not
 * happen.
 */
const rehearsalEvents = 5_000

/** Creates a SHA-256 hash with the interface that the recorder expects. */
export function createTraceHash(): IncrementalHash {
  const hash = createHash('sha256')
  return {
    update: (bytes) => {
      hash.update(bytes)
    },
    peekDigest: (bytes) => hash.copy().update(bytes).digest('hex'),
    digest: () => hash.digest('hex'),
  }
}

/** A run whose code is compiled and whose migrations are known. */
export interface RehearsedRun {
  readonly spec: RunSpec
  readonly inputs: RunInputs
  readonly plans: readonly DatabasePlan[]
  readonly migrations: readonly ServiceMigration[]
}

/** A run whose databases are prepared. It can be executed repeatedly, as in a sweep. */
export interface PreparedRun {
  readonly spec: RunSpec
  readonly inputs: RunInputs
  readonly databases: readonly PreparedDatabase[]
}

type Files = Omit<SimulationThreadData, 'isWarm'>

/**
 * Runs simulations in this thread, one at a time: it rehearses, prepares the databases, advances,
 * and evaluates.
 */
export class SimulationRunner {
  readonly realm: SimulationRealm
  readonly pool: DatabasePool
  readonly checks: SqlCheckRunner
  /** The session whose code may be running, to which unhandled rejections are attributed. */
  current: RunSession | null = null
  /** Set this to stop the current run or sweep at the next time slice. */
  stopping = false
  /** Set while a live run accepts inputs. */
  onLiveCommand: ((command: LiveCommand) => void) | null = null
  #drain: (() => void) | null = null
  readonly #migrations = new MigrationFinder()

  readonly files: Files

  constructor(files: Files) {
    this.files = files
    this.realm = createSimulationRealm(files.realm)
    this.pool = new DatabasePool(files.image)
    this.checks = new SqlCheckRunner(() => this.pool.takeEmpty())
    process.on('unhandledRejection', (reason, promise) => {
      const { current } = this
      if (current !== null) current.sim.uncaught(reason, current.sim.current, 'unhandledRejection')
      // A promise from the realm is left over from a finished run. A host promise indicates an
      // internal error.
      else if (promise instanceof Promise) throw reason
    })
  }

  /**
   * Compiles the lab, rehearses it, and prepares the databases. Single runs, sweeps, and exercises
   * all start from this snapshot, so the database cannot distinguish them.
   */
  async prepare(
    spec: RunSpec,
    recording?: TraceRecordingSetup,
    loading: (doing?: RunActivity) => void = () => {},
  ): Promise<PreparedRun | RunProblem> {
    const rehearsed = await this.rehearse(spec, recording)
    return isRunProblem(rehearsed) ? rehearsed : this.prepareDatabases(rehearsed, loading)
  }

  async rehearse(
    spec: RunSpec,
    recording?: TraceRecordingSetup,
  ): Promise<RehearsedRun | RunProblem> {
    const inputs = buildRunInputs(this.realm, spec)
    if (isRunProblem(inputs)) return inputs
    const plans = this.planDatabases(inputs)
    if (isRunProblem(plans)) return plans
    const migrations = plans.length === 0 ? [] : await this.discoverMigrations(inputs, recording)
    return isRunProblem(migrations) ? migrations : { spec, inputs, plans, migrations }
  }

  /** Only the latest preparation is valid, because the next one can reuse its databases. */
  async prepareDatabases(
    { spec, inputs, plans, migrations }: RehearsedRun,
    loading: (doing?: RunActivity) => void = () => {},
  ): Promise<PreparedRun | RunProblem> {
    if (plans.length === 0) return { spec, inputs, databases: [] }
    loading()
    const exposesTransactionIds = readsTransactionIds(inputs)
    const migrating = {
      migrations: omitDatedMigrations(spec, migrations),
      onActivity: loading,
      exposesTransactionIds,
    }
    const extended = plans.map((plan) => addInputExtensions(spec, plan))
    const databases = await this.pool.prepare(this.realm.api, extended, migrating, spec.lab.id)
    if (!isRunProblem(databases)) return { spec, inputs, databases }
    const files = { ...resolveVariantFiles(spec.lab.files, spec.variant), ...spec.code }
    return locateMigrationError(databases, files)
  }

  /** Returns the plans for a run's databases. */
  planDatabases(parts: RunInputs): DatabasePlan[] | RunProblem {
    const { definition, services, scenario, knobs } = parts
    return this.#catchLabErrors(parts, () =>
      listLabDatabases(
        definition.spec,
        services,
        this.realm.api.resolveKnobs(definition, scenario, knobs),
      ),
    )
  }

  discoverMigrations(
    parts: RunInputs,
    recording?: TraceRecordingSetup,
  ): Promise<readonly ServiceMigration[] | RunProblem> {
    return this.#migrations.find(parts, (inputs) => this.#startServices(inputs, recording))
  }

  /** Starts the services without load. */
  async #startServices(
    parts: RunInputs,
    recording?: TraceRecordingSetup,
  ): Promise<Rehearsal | RunProblem> {
    const rehearsal = this.#catchLabErrors(parts, () =>
      this.realm.api.startMigrationDiscovery(parts, recording),
    )
    if (isRunProblem(rehearsal)) return rehearsal
    const { session, migrations } = rehearsal
    let steps = 0
    await this.#loop(session, () => session.ready || ++steps > rehearsalEvents)
    const { problem, now, deployment } = session.sim
    if (this.stopping) return { code: 'stopped', message: 'The run was stopped.' }
    const hasInstance = (name: string) => deployment.service(name).replicas.length > 0
    const isReady = session.ready && problem === null
    const result = { migrations, hasStarted: (name: string) => isReady && hasInstance(name) }
    if (problem?.code !== 'boot') return result
    // A rehearsal answers no queries and has no load or faults, so top-level code that waits for
    // another service can fail here and still succeed in the run. The run reports a real failure.
    return now > 0 || problem.message.startsWith('CallError') ? result : problem
  }

  /** Restores the databases and creates a new run from the seed and faults. */
  async begin(
    prepared: PreparedRun,
    recording: TraceRecordingSetup,
  ): Promise<StartableRun | RunProblem> {
    const { databases } = prepared
    await this.pool.restore(databases, prepared.inputs.seed)
    const definition = reevaluateLabDefinition(this.realm, prepared.inputs.definition)
    if (isRunProblem(definition)) return definition
    const original =
      prepared.inputs.original && reevaluateLabDefinition(this.realm, prepared.inputs.original)
    if (original !== undefined && isRunProblem(original)) return original
    const parts = { ...prepared.inputs, definition, original }
    return this.#catchLabErrors(parts, () =>
      this.realm.api.createStartableRun(parts, databases, recording),
    )
  }

  /**
   * Evaluates the checks of a finished run and reads its final tables. The databases may need to be
   * prepared again afterward.
   */
  async finish(
    prepared: PreparedRun,
    { session, tables, shownTables, changes }: StartableRun,
    options: RunEvaluationOptions,
  ) {
    const { exercise } = options
    const shown = shownTables()
    // All tables have been read, so SQL checks can reuse a database unless `run.query` needs it.
    const { files } = prepared.spec.lab
    const definitionFiles = [...labDefinitionFiles, ...Object.keys(files).filter(isSupportFile)]
    const isQueried = definitionFiles.some((file) => files[file]?.includes('.query'))
    const start = () => this.pool.takeEmpty(isQueried ? [] : prepared.databases)
    const queries = listSqlCheckQueries(session, exercise)
    const executeQuery = await this.#prepareSqlChecks(prepared, session, queries, start)
    const outcome = session.finish(tables(), { ...options, executeQuery })
    const unlocated = listUnlocatedFailures(session, outcome, exercise)
    if (changes.length === 0 || unlocated.size === 0) return { outcome, tables: shown }
    if (!new Set(unlocated.values()).isSubsetOf(new Set(queries)))
      await this.#prepareSqlChecks(prepared, session, [...unlocated.values()], start)
    return { outcome: this.checks.locateFailures(outcome, unlocated, changes), tables: shown }
  }

  /**
   * Evaluates the checks of a sweep's run. Its tables are not displayed, so only those that checks
   * need are read.
   */
  async evaluateChecks(
    prepared: PreparedRun,
    { session, tables }: StartableRun,
    { exercise, reads }: RunEvaluationOptions,
  ): Promise<FinishedRunOutcome> {
    // Opening each service's tables removes its session settings, such as DateStyle, from the
    // connection. That must happen before rows are copied for SQL checks, as it does in `finish`.
    const queries = listSqlCheckQueries(session, exercise)
    if (queries.length > 0) Object.values(tables())
    const querySql = await this.#prepareSqlChecks(prepared, session, queries)
    return session.finish(tables(), { exercise, reads, executeQuery: querySql })
  }

  #prepareSqlChecks(
    { databases }: PreparedRun,
    session: RunSession,
    queries: readonly string[],
    start?: StartDatabase,
  ) {
    const tables = this.pool.copyFinalTables(databases, findSqlCheckIdentifiers(session, queries))
    return this.checks.prepare(session, queries, tables, start)
  }

  #catchLabErrors<T extends object>(parts: RunInputs, create: () => T): T | RunProblem {
    try {
      return create()
    } catch (error) {
      return this.realm.api.convertLabErrorToProblem(error, `${parts.definition.id}/lab.ts`)
    }
  }

  /** Advances the run until it ends, is stopped, or has reached its goal. */
  async advance(
    session: RunSession,
    onSlice: () => void = () => {},
    hasReachedGoal: () => boolean = () => false,
  ): Promise<void> {
    await this.#loop(session, hasReachedGoal, onSlice)
    this.current = null
  }

  /** Returns the function that drains this thread's microtask queue. */
  drain(): Promise<() => void> {
    return new Promise((resolve) => {
      withMicrotaskDrain((drain) => {
        this.#drain = drain
        resolve(drain)
      })
    })
  }

  #loop(
    session: RunSession,
    shouldStop: () => boolean,
    onSlice: () => void = () => {},
  ): Promise<void> {
    this.current = session
    const { sim } = session
    return new Promise((resolve, reject) => {
      const runSlice = () => {
        try {
          const drain = this.#drain!
          const until = performance.now() + sliceMs
          let count = 0
          while (!sim.finished && !shouldStop() && !this.stopping) {
            if (sim.step()) drain()
            if (++count % eventsPerClockRead === 0 && performance.now() > until) {
              onSlice()
              setImmediate(runSlice)
              return
            }
          }
          this.realm.api.leaveLabCode()
          resolve()
        } catch (error) {
          reject(error)
        }
      }
      if (this.#drain !== null) setImmediate(runSlice)
      else {
        withMicrotaskDrain((drain) => {
          this.#drain = drain
          runSlice()
        })
      }
    })
  }
}
