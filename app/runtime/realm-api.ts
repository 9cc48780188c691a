/** What the lab's own realm offers its host: the only functions that cross between the two. */

import { DatabaseActor } from '../postgres/embedded/actor.ts'
import { bundlesIn } from '../postgres/embedded/extensions.ts'
import type { Tables, TablesOnDemand } from '../postgres/embedded/tables.ts'
import { Session as Connection, type Costs, type Job } from '../postgres/job.ts'
import type { Migration, PreparedDatabase } from '../postgres/prepared-database.ts'
import { migrateServer } from '../postgres/server/migrations.ts'
import type { ServerPort } from '../postgres/server/port.ts'
import { SimulatedDatabases } from '../postgres/simulated-databases.ts'
import { allowExtensionsSql } from '../postgres/sql/roles.ts'
import { readsSequences } from '../postgres/sql/session-effects.ts'
import { migrationTimeUs, type PostgresPort } from '../postgres/wire/port.ts'
import type { DatabaseErrorFields } from '../postgres/wire/response-parser.ts'
import type { Compiled, MakeFunction } from '../protocol/compiled-module.ts'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { Doing, Problem } from '../protocol/run.ts'
import type { LabSpec } from '../sdk/orrery.d.ts'
import type { RowChange } from '../trace/format.ts'
import { instanceNames, serviceOf } from '../trace/target-names.ts'
import { judgeComparison } from './checks/evaluate-comparison.ts'
import { rehearse } from './collect-migrations.ts'
import { written } from './globals/builtin-isolation.ts'
import {
  guardHostFunction,
  guardHostFunctions,
  guardPlatform,
} from './globals/guard-host-functions.ts'
import type { Platform } from './globals/host-functions.ts'
import { enterLab, enterRun, installWorld, leaveCode } from './globals/install-globals.ts'
import { resetStackLimit } from './globals/stack.ts'
import {
  type Definition,
  define,
  describe,
  knobsOf,
  LabError,
  scenarioOf,
} from './lab-definition.ts'
import { freshTurns, labTurn } from './loop-budget.ts'
import { databaseOf, hasOwnDisks } from './placement.ts'
import type { Recording, RunParts } from './run-inputs.ts'
import { Session } from './run-session.ts'
import { CallError, DatabaseError } from './sdk/errors.ts'
import { labWords } from './sdk/lab-builders.ts'

export { guardHostFunction, judgeComparison, leaveCode, rehearse }

/** Makes this realm the world that labs and services live in; called once. */
export const installRealm = (platform: Platform) =>
  installWorld(guardPlatform(platform), [CallError, DatabaseError, labWords])

/** Evaluates a lab's own files; a mistake in them is a problem, not an exception. */
export function defineLab(
  id: string,
  modules: Readonly<Record<string, Compiled>>,
  makeFunction: MakeFunction,
): Definition | Problem {
  let at = `${id}/lab.ts`
  // Top-level code must not see the clock or the random numbers of an earlier run.
  enterRun(null)
  freshTurns()
  // Made first: what its files change of the language is the lab's.
  const definition = {}
  enterLab(definition)
  try {
    const exports: Record<string, unknown> = {}
    for (const [file, module] of Object.entries(modules)) {
      at = `${id}/${file}`
      const names = ['$t', '$b', ...module.imports.map((one) => one.as)]
      const words = [labTurn, written, ...module.imports.map((one) => labWords[one.name])]
      const exported = makeFunction(module, names)(...words) as { default?: unknown }
      exports[file] = exported.default
    }
    const judging = ['checks.ts', 'exercises.ts'].map((file) => modules[file]?.code ?? '')
    return Object.assign(definition, define(id, exports, judging.join('\n')))
  } catch (error) {
    return labProblem(error, at)
  } finally {
    leaveCode()
  }
}

/** Any error while a lab's own files are evaluated, as a problem that names the file. */
export function labProblem(error: unknown, at: string): Problem {
  const file = error instanceof LabError ? error.file : at
  const { message, stack } = error as { message?: string; stack?: string }
  const name = file.slice(file.lastIndexOf('/') + 1)
  const line = new RegExp(`${name.replace('.', '\\.')}:(\\d+)`).exec(stack ?? '')?.[1]
  const place = line === undefined ? {} : { line: Number(line) }
  return { code: 'lab', message: `${file}: ${message ?? String(error)}`, file, ...place }
}

/** What a catalogue shows of a lab. */
export const describeLab = (definition: Definition, variants: readonly string[]): LabDescription =>
  describe(definition, variants)

/** What the databases of a lab are: their services, and who shares. */
export interface DatabasePlan {
  readonly name: string
  /** Whose tables are in it; an instance that has one of its own stands for its service. */
  readonly services: readonly string[]
  /** Each service has a schema of its own name. */
  readonly isShared: boolean
  /** Bundles of the extensions their code creates. */
  readonly extensions: readonly string[]
  /** Connections of an instance to a real server; absent: the built-in Postgres, with one. */
  readonly sessions?: number | undefined
  /** Whether their code names `currval` or `lastval`. */
  readonly readsSequences?: boolean | undefined
}

/** The databases a lab declares, with what the code of its services needs there. */
export function databasesOf(
  spec: LabSpec,
  code: Readonly<Record<string, Pick<Compiled, 'code'>>> = {},
  knobs: Readonly<Record<string, number | string>> = {},
): DatabasePlan[] {
  const plans = new Map<string, string[]>()
  for (const [service, own] of Object.entries(spec.services)) {
    if (hasOwnDisks(own, knobs)) {
      const { replicas = 1 } = own
      const count = typeof replicas === 'function' ? replicas(knobs) : replicas
      for (const name of instanceNames(service, count)) plans.set(name, [name])
      continue
    }
    const name = databaseOf(service, own, knobs)
    if (name !== null) plans.set(name, [...(plans.get(name) ?? []), service])
  }
  return [...plans].map(([name, services]) => {
    const files = services.map(serviceOf)
    const isTheirs = (program: string) => files.includes(program.replace(/@.*/, ''))
    const programs = Object.entries(code).filter(([program]) => isTheirs(program))
    const text = programs.map(([, own]) => own.code).join('\n')
    const extensions = bundlesIn(text)
    const sessions = spec.database?.sessions
    // Where knobs place a service, its tables have the same names everywhere.
    const isPlaced = files.some((one) => typeof spec.services[one]!.database === 'function')
    const isShared = isPlaced || services.length > 1
    const plan = { name, services, isShared, extensions, sessions }
    return readsSequences(text) ? { ...plan, readsSequences: true } : plan
  })
}

const costsOf = ({ database = {} }: LabSpec): Costs => ({
  statementUs: Math.round((database.statementMs ?? 0.2) * 1000),
  rowUs: Math.round((database.rowMs ?? 0.002) * 1000),
  commitUs: Math.round((database.commitMs ?? 0.8) * 1000),
  pageUs: database.pageMs && database.pageMs * 1000,
})

/** What databases are brought to before a run. */
export interface Migrating {
  readonly migrations: readonly Migration[]
  /** Told of each migration before it is sent. */
  readonly doing?: (what: Doing) => void
}

/**
 * Brings an empty database to where runs begin: roles and migrations. The host takes its snapshot
 * right after. A migration Postgres refuses is a problem with its line.
 */
export function prepareDatabase(
  plan: DatabasePlan,
  port: PostgresPort,
  { migrations, doing }: Migrating,
): PreparedDatabase | Problem {
  let refused: { fields: DatabaseErrorFields; migration: Migration } | null = null
  let finished: Job | null = null
  const host = {
    nowUs: () => migrationTimeUs,
    executed: () => {},
    changed: () => {},
    finishAfter: (_us: number, job: Job) => {
      finished = job
    },
    answer: () => {},
  }
  const costs = { statementUs: 0, rowUs: 0, commitUs: 0 }
  const setUp = { dates: Date, history: false, costs, owners: new Map<string, string>() }
  const actor = new DatabaseActor<Job>(port, host, { ...setUp, ...plan })
  actor.admit()
  if (plan.isShared && plan.extensions.length > 0) actor.connection.ask(allowExtensionsSql)
  const sessions = new Map(plan.services.map((name) => [name, new Connection(name, name)]))
  for (const migration of migrations) {
    const { service, sql, line } = migration
    const session = sessions.get(service)
    if (session === undefined) continue
    const { file } = session
    doing?.({ what: `the migration at ${file}:${line}`, file, line })
    const job: Job = {
      session,
      transaction: null,
      control: 'migrate',
      sql,
      params: null,
      line,
      result: null,
      error: null,
      costUs: 0,
    }
    actor.arrive(job)
    if (finished !== null) actor.finished(finished)
    finished = null
    const { error } = job
    if (error !== null) refused ??= { fields: error, migration }
  }
  if (refused !== null) return migrationProblem(refused)
  return {
    name: plan.name,
    port,
    state: actor.state(),
    services: plan.services,
    isShared: plan.isShared,
  }
}

function migrationProblem({
  fields,
  migration,
}: {
  fields: DatabaseErrorFields
  migration: Migration
}): Problem {
  const { line } = migration
  const service = serviceOf(migration.service)
  const file = `${service}.ts`
  const message = `Postgres refused the migration at ${file}:${line}: ${fields.message} (${fields.code})`
  return { code: 'database', message, file, line, service }
}

/** Like {@link prepareDatabase}, for a server on which the services' roles already exist. */
export function prepareServerDatabase(
  { name, services, isShared }: DatabasePlan,
  server: ServerPort,
  port: PostgresPort,
  { migrations, doing }: Migrating,
): PreparedDatabase | Problem {
  const onMigration = ({ line }: Migration, file: string) =>
    doing?.({ what: `the migration at ${file}:${line}`, file, line })
  const state = migrateServer(server, port, { services, isShared, migrations, onMigration })
  if ('fields' in state) return migrationProblem(state)
  return { name, port, server, state, services, isShared }
}

/** Tables by owner, for the sentence about another service's table. */
function ownersOf(databases: readonly PreparedDatabase[]): Map<string, string> {
  const owners = new Map<string, string>()
  for (const { state } of databases) {
    for (const { service, table } of state.shapes)
      if (!owners.has(table)) owners.set(table, service)
  }
  return owners
}

/** A run ready to advance, and what it needs afterwards. */
export interface ReadyRun {
  readonly session: Session
  /** Tables as checks see them, each read when one looks at it, before the next run. */
  readonly tables: () => TablesOnDemand
  /** All of them, as they are shown. */
  readonly shownTables: () => Tables
  readonly changes: readonly RowChange[]
}

/** Makes a run over prepared databases, which the host has restored and reseeded. */
export function makeRun(
  parts: RunParts,
  databases: readonly PreparedDatabase[],
  recording: Recording,
): ReadyRun {
  let own: SimulatedDatabases | null = null
  const { spec } = parts.definition
  resetStackLimit()
  const { hash } = recording.options
  const session = new Session({
    recording: { ...recording.options, hash: hash && guardHostFunctions(hash) },
    ports: guardHostFunctions(recording.ports),
    header: recording.header,
    databases:
      databases.length === 0
        ? null
        : (sim) => {
            own = new SimulatedDatabases(sim, {
              databases,
              costs: costsOf(spec),
              linkUs: Math.round((spec.database?.linkMs ?? 0.1) * 1000),
              history: recording.history,
              owners: ownersOf(databases),
            })
            return own
          },
    // Last: V8 gives an object that begins with others' fields, and goes on with its own, a hidden
    // class for itself, which keeps all it leads to until all memory is collected.
    ...parts,
  })
  const simulated = own as SimulatedDatabases | null
  return {
    session,
    tables: () => simulated?.last.onDemand() ?? {},
    shownTables: () => simulated?.last.shown() ?? {},
    changes: simulated?.changes ?? [],
  }
}

/** The values of all knobs in a run; throws a {@link LabError} for a wrong one. */
export function resolveKnobs(
  definition: Definition,
  scenario: string,
  given: Readonly<Record<string, number | string>>,
): Record<string, number | string> {
  return knobsOf(definition, scenarioOf(definition, scenario), given)
}
