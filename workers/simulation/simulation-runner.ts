import { createHash } from 'node:crypto'
import type { Hash } from '../../app/engine/recording/recorder-types.ts'
import type { Migration, PreparedDatabase } from '../../app/postgres/prepared-database.ts'
import type { Doing, Problem, RunSpec } from '../../app/protocol/run.ts'
import { type DatabasePlan, databasesOf, type ReadyRun } from '../../app/runtime/realm-api.ts'
import type { Recording, RunInputs } from '../../app/runtime/run-inputs.ts'
import type { Outcome } from '../../app/runtime/run-outcome.ts'
import type { RunSession } from '../../app/runtime/run-session.ts'
import { type Asking, namesAsked, SqlChecks } from '../sql/checks.ts'
import { isProblem, partsOf, redefine } from './compile-lab.ts'
import { DatabasePool } from './database-pool.ts'
import { withDrain } from './drain-microtasks.ts'
import type { ThreadData } from './messages.ts'
import { openRealm, type Realm } from './realm.ts'
import { seesNumbers } from './sweep/find-statements.ts'

/**
 * The loop yields to the event loop at least this often in real time, so that it can receive
 * messages.
 */
const sliceMs = 10
/**
 * A rehearsal that is not ready after this many events is waiting for something that will not
 * happen.
 */
const rehearsalEvents = 5_000

/** Creates a SHA-256 hash with the interface that the recorder expects. */
export function sha256(): Hash {
  const hash = createHash('sha256')
  return {
    update: (bytes) => {
      hash.update(bytes)
    },
    sofar: (bytes) => hash.copy().update(bytes).digest('hex'),
    digest: () => hash.digest('hex'),
  }
}

/** A run whose databases are prepared. It can be executed repeatedly, as in a sweep. */
export interface PreparedRun {
  readonly parts: RunInputs
  readonly databases: readonly PreparedDatabase[]
}

type Files = Omit<ThreadData, 'isWarm'>

/**
 * Runs simulations in this thread, one at a time: it rehearses, prepares the databases, advances,
 * and evaluates.
 */
export class SimulationRunner {
  readonly realm: Realm
  readonly pool: DatabasePool
  readonly checks: SqlChecks
  /** The session whose code may be running, to which unhandled rejections are attributed. */
  current: RunSession | null = null
  /** Set this to stop the current run or sweep at the next time slice. */
  stopping = false
  #drain: (() => void) | null = null

  readonly files: Files

  constructor(files: Files) {
    this.files = files
    this.realm = openRealm(files.realm)
    this.pool = new DatabasePool(files.image, files.servers)
    this.checks = new SqlChecks(() => this.pool.giveAway())
    process.on('unhandledRejection', (reason, promise) => {
      const { current } = this
      if (current !== null) current.sim.uncaught(reason, current.sim.current, true)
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
    recording?: Recording,
    loading: (doing?: Doing) => void = () => {},
  ): Promise<PreparedRun | Problem> {
    const parts = partsOf(this.realm, spec)
    if (isProblem(parts)) return parts
    const plans = this.plansOf(parts)
    if (isProblem(plans)) return plans
    if (plans.length === 0) return { parts, databases: [] }
    const migrations = await this.rehearse(parts, recording)
    if (isProblem(migrations)) return migrations
    loading()
    const migrating = { migrations, doing: loading }
    const isExact = seesNumbers(parts)
    const databases = await this.pool.prepare(this.realm.api, plans, { ...migrating, isExact })
    return isProblem(databases) ? databases : { parts, databases }
  }

  /** Returns the plans for a run's databases. */
  plansOf(parts: RunInputs): DatabasePlan[] | Problem {
    const { definition, services, scenario, knobs } = parts
    return this.#catchLabErrors(parts, () =>
      databasesOf(
        definition.spec,
        services,
        this.realm.api.resolveKnobs(definition, scenario, knobs),
      ),
    )
  }

  /** Starts the services once without load to collect their migrations. */
  async rehearse(parts: RunInputs, recording?: Recording): Promise<Migration[] | Problem> {
    const rehearsal = this.#catchLabErrors(parts, () => this.realm.api.rehearse(parts, recording))
    if (isProblem(rehearsal)) return rehearsal
    const { session, migrations } = rehearsal
    let steps = 0
    await this.#loop(session, () => session.ready || ++steps > rehearsalEvents)
    const { problem, now } = session.sim
    if (problem?.code !== 'boot') return migrations
    // A rehearsal answers no queries and has no load or faults, so top-level code that waits for
    // another service can fail here and still succeed in the run. The run reports a real failure.
    return now > 0 || problem.message.startsWith('CallError') ? migrations : problem
  }

  /** Restores the databases and creates a new run from the seed and faults. */
  async begin(prepared: PreparedRun, recording: Recording): Promise<ReadyRun | Problem> {
    const { databases } = prepared
    await this.pool.restore(databases, prepared.parts.seed)
    const definition = redefine(this.realm, prepared.parts.definition)
    if (isProblem(definition)) return definition
    const parts = { ...prepared.parts, definition }
    return this.#catchLabErrors(parts, () => this.realm.api.makeRun(parts, databases, recording))
  }

  /**
   * Evaluates the checks of a finished run and reads its final tables. The databases may need to be
   * prepared again afterward.
   */
  async finish(
    prepared: PreparedRun,
    { session, tables, shownTables }: ReadyRun,
    exercise: string | undefined,
    doing: (activity: Doing) => void,
  ) {
    const shown = shownTables()
    // All tables have been read, so one of the run's databases can be reused for the checks.
    const start = () => this.pool.giveAway(prepared.databases)
    const querySql = await this.#prepareSqlChecks(prepared, session, { exercise, start })
    return { outcome: session.finish(tables(), { exercise, ask: querySql, doing }), tables: shown }
  }

  /**
   * Evaluates the checks of a sweep's run. Its tables are not displayed, so only those that checks
   * need are read.
   */
  async judge(
    prepared: PreparedRun,
    { session, tables }: ReadyRun,
    exercise?: string,
  ): Promise<Outcome> {
    // Opening each service's tables removes its session settings, such as DateStyle, from the
    // connection. That must happen before rows are copied for SQL checks, as it does in `finish`.
    if (namesAsked(session, exercise).size > 0) Object.values(tables())
    const querySql = await this.#prepareSqlChecks(prepared, session, { exercise })
    return session.finish(tables(), { exercise, ask: querySql })
  }

  #prepareSqlChecks({ databases }: PreparedRun, session: RunSession, options: Asking) {
    const tables = this.pool.copies(databases, namesAsked(session, options.exercise))
    return this.checks.of(session, tables, options)
  }

  #catchLabErrors<T extends object>(parts: RunInputs, make: () => T): T | Problem {
    try {
      return make()
    } catch (error) {
      return this.realm.api.labProblem(error, `${parts.definition.id}/lab.ts`)
    }
  }

  /** Advances the run until it ends or is stopped. */
  async advance(session: RunSession, onSlice: () => void = () => {}): Promise<void> {
    await this.#loop(session, () => false, onSlice)
    this.current = null
  }

  /** Returns the function that drains this thread's microtask queue. */
  drain(): Promise<() => void> {
    return new Promise((resolve) => {
      withDrain((drain) => {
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
            if ((++count & 255) === 0 && performance.now() > until) {
              onSlice()
              setImmediate(runSlice)
              return
            }
          }
          this.realm.api.leaveCode()
          resolve()
        } catch (error) {
          reject(error)
        }
      }
      if (this.#drain !== null) setImmediate(runSlice)
      else {
        withDrain((drain) => {
          this.#drain = drain
          runSlice()
        })
      }
    })
  }
}
