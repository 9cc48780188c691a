/** Runs simulations in this thread: rehearse, prepare databases, advance, finish. */

import { createHash } from 'node:crypto'
import type { Hash } from '../../app/engine/recording/recorder-types.ts'
import type { Migration, PreparedDatabase } from '../../app/postgres/prepared-database.ts'
import type { Doing, Problem, RunSpec } from '../../app/protocol/run.ts'
import { type DatabasePlan, databasesOf, type ReadyRun } from '../../app/runtime/realm-api.ts'
import type { Recording, RunParts } from '../../app/runtime/run-inputs.ts'
import type { Outcome } from '../../app/runtime/run-outcome.ts'
import type { Session } from '../../app/runtime/run-session.ts'
import { type Asking, namesAsked, SqlChecks } from '../sql/checks.ts'
import { isProblem, partsOf, redefine } from './compile-lab.ts'
import { DatabasePool } from './database-pool.ts'
import { withDrain } from './drain-microtasks.ts'
import type { ThreadData } from './messages.ts'
import { openRealm, type Realm } from './realm.ts'
import { seesNumbers } from './sweep/find-statements.ts'

/** The loop hears messages at least this often, ms of real time. */
const sliceMs = 10
/** A rehearsal that is not ready after so many events is waiting for something that won't come. */
const rehearsalEvents = 5_000

/** SHA-256 as the recorder wants it. */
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

/** A run whose databases stand ready; it can be made again and again, as sweeps do. */
export interface Prepared {
  readonly parts: RunParts
  readonly databases: readonly PreparedDatabase[]
}

type Files = Omit<ThreadData, 'isWarm'>

/** Makes and drives runs, one at a time. */
export class Host {
  readonly realm: Realm
  readonly pool: DatabasePool
  readonly checks: SqlChecks
  /** The session whose code may be running: who lost a rejected promise. */
  current: Session | null = null
  /** Set to end the present run or sweep at the next slice. */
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
      // A promise of the realm's is left over from a run that is over; one of ours is a mistake.
      else if (promise instanceof Promise) throw reason
    })
  }

  /**
   * Compiles, rehearses and brings the databases to where the run begins. Single runs, sweeps and
   * exercises all start from this one snapshot, so the database cannot tell them apart.
   */
  async prepare(
    spec: RunSpec,
    recording?: Recording,
    loading: (doing?: Doing) => void = () => {},
  ): Promise<Prepared | Problem> {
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

  /** The databases of a run. */
  plansOf(parts: RunParts): DatabasePlan[] | Problem {
    const { definition, services, scenario, knobs } = parts
    return this.#guarded(parts, () =>
      databasesOf(
        definition.spec,
        services,
        this.realm.api.resolveKnobs(definition, scenario, knobs),
      ),
    )
  }

  /** Starts the services once without load, to learn what their databases must hold. */
  async rehearse(parts: RunParts, recording?: Recording): Promise<Migration[] | Problem> {
    const made = this.#guarded(parts, () => this.realm.api.rehearse(parts, recording))
    if (isProblem(made)) return made
    const { session, migrations } = made
    let steps = 0
    await this.#loop(session, () => session.ready || ++steps > rehearsalEvents)
    const { problem, now } = session.sim
    if (problem?.code !== 'boot') return migrations
    // A rehearsal answers no queries and has no load or faults, so top-level code that waits for
    // another service can fail here and still succeed in the run. The run reports a real failure.
    return now > 0 || problem.message.startsWith('CallError') ? migrations : problem
  }

  /** Makes the run anew from its seed and faults, over restored databases. */
  async begin(prepared: Prepared, recording: Recording): Promise<ReadyRun | Problem> {
    const { databases } = prepared
    await this.pool.restore(databases, prepared.parts.seed)
    const definition = redefine(this.realm, prepared.parts.definition)
    if (isProblem(definition)) return definition
    const parts = { ...prepared.parts, definition }
    return this.#guarded(parts, () => this.realm.api.makeRun(parts, databases, recording))
  }

  /** Judges a run that is over, and reads its final tables. It is prepared anew for the next. */
  async finish(
    prepared: Prepared,
    { session, tables, shownTables }: ReadyRun,
    exercise: string | undefined,
    doing: (what: Doing) => void,
  ) {
    const shown = shownTables()
    // All of them have been read, so its databases are done with.
    const start = () => this.pool.giveAway(prepared.databases)
    const ask = await this.#askOf(prepared, session, { exercise, start })
    return { outcome: session.finish(tables(), { exercise, ask, doing }), tables: shown }
  }

  /** Judges one of many runs, whose tables nobody is shown: only what checks ask is read. */
  async judge(
    prepared: Prepared,
    { session, tables }: ReadyRun,
    exercise?: string,
  ): Promise<Outcome> {
    // Opening each service's tables removes its session settings, such as DateStyle, from the
    // connection. That must happen before rows are copied for SQL checks, as it does in `finish`.
    if (namesAsked(session, exercise).size > 0) Object.values(tables())
    const ask = await this.#askOf(prepared, session, { exercise })
    return session.finish(tables(), { exercise, ask })
  }

  #askOf({ databases }: Prepared, session: Session, asking: Asking) {
    const tables = this.pool.copies(databases, namesAsked(session, asking.exercise))
    return this.checks.of(session, tables, asking)
  }

  #guarded<T extends object>(parts: RunParts, make: () => T): T | Problem {
    try {
      return make()
    } catch (error) {
      return this.realm.api.labProblem(error, `${parts.definition.id}/lab.ts`)
    }
  }

  /** Advances to the end, or until stopped. */
  async advance(session: Session, slice: () => void = () => {}): Promise<void> {
    await this.#loop(session, () => false, slice)
    this.current = null
  }

  /** What empties the microtask queue in this thread. */
  drain(): Promise<() => void> {
    return new Promise((resolve) => {
      withDrain((drain) => {
        this.#drain = drain
        resolve(drain)
      })
    })
  }

  #loop(session: Session, enough: () => boolean, slice: () => void = () => {}): Promise<void> {
    this.current = session
    const { sim } = session
    return new Promise((resolve, reject) => {
      const go = () => {
        try {
          const drain = this.#drain!
          const until = performance.now() + sliceMs
          let count = 0
          while (!sim.finished && !enough() && !this.stopping) {
            if (sim.step()) drain()
            if ((++count & 255) === 0 && performance.now() > until) {
              slice()
              setImmediate(go)
              return
            }
          }
          this.realm.api.leaveCode()
          resolve()
        } catch (error) {
          reject(error)
        }
      }
      if (this.#drain !== null) setImmediate(go)
      else {
        withDrain((drain) => {
          this.#drain = drain
          go()
        })
      }
    })
  }
}
