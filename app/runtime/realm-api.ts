/**
 * The API that a lab's realm exposes to its host. No other functions are called across the
 * boundary.
 */

import { DatabaseActor } from '../postgres/embedded/actor.ts'
import { bundlesIn } from '../postgres/embedded/extensions.ts'
import type { Tables, TablesOnDemand } from '../postgres/embedded/tables.ts'
import { DbSession as Connection, type Costs, type Job } from '../postgres/job.ts'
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
import type { Recording, RunInputs } from './run-inputs.ts'
import { RunSession } from './run-session.ts'
import { CallError, DatabaseError } from './sdk/errors.ts'
import { labBuilders } from './sdk/lab-builders.ts'

export { guardHostFunction, judgeComparison, leaveCode, rehearse }

/** Prepares this realm to run labs and services. The host calls it once. */
export const installRealm = (platform: Platform) =>
  installWorld(guardPlatform(platform), [CallError, DatabaseError, labBuilders])

/**
 * Evaluates a lab's own files. An error in them is returned as a `Problem` instead of being thrown.
 */
export function defineLab(
  id: string,
  modules: Readonly<Record<string, Compiled>>,
  makeFunction: MakeFunction,
): Definition | Problem {
  let currentFile = `${id}/lab.ts`
  // Top-level code must not see the clock or the random numbers of an earlier run.
  enterRun(null)
  freshTurns()
  // The object is created first, because it owns any changes that the lab's files make to
  // built-ins.
  const definition = {}
  enterLab(definition)
  try {
    const exports: Record<string, unknown> = {}
    for (const [file, module] of Object.entries(modules)) {
      currentFile = `${id}/${file}`
      const names = ['$t', '$b', ...module.imports.map((binding) => binding.as)]
      const bindings = [
        labTurn,
        written,
        ...module.imports.map((binding) => labBuilders[binding.name]),
      ]
      const exported = makeFunction(module, names)(...bindings) as { default?: unknown }
      exports[file] = exported.default
    }
    const checkSources = ['checks.ts', 'exercises.ts'].map((file) => modules[file]?.code ?? '')
    return Object.assign(definition, define(id, exports, checkSources.join('\n')))
  } catch (error) {
    return labProblem(error, currentFile)
  } finally {
    leaveCode()
  }
}

/** Converts an error from a lab's own files to a `Problem` with a source location. */
export function labProblem(error: unknown, fallbackFile: string): Problem {
  const file = error instanceof LabError ? error.file : fallbackFile
  const { message, stack } = error as { message?: string; stack?: string }
  const name = file.slice(file.lastIndexOf('/') + 1)
  const line = new RegExp(`${name.replace('.', '\\.')}:(\\d+)`).exec(stack ?? '')?.[1]
  const location = line === undefined ? {} : { line: Number(line) }
  return { code: 'lab', message: `${file}: ${message ?? String(error)}`, file, ...location }
}

/** Returns the description of a lab that the catalogue displays. */
export const describeLab = (definition: Definition, variants: readonly string[]): LabDescription =>
  describe(definition, variants)

/** One database of a lab and the services that use it. */
export interface DatabasePlan {
  readonly name: string
  /**
   * The services that have tables in the database. For a per-instance database, this is the
   * instance.
   */
  readonly services: readonly string[]
  /** Whether each service has a schema that is named after it. */
  readonly isShared: boolean
  /** The bundles for the extensions that the services create. */
  readonly extensions: readonly string[]
  /**
   * The number of connections per instance to a PostgreSQL server. If absent, the built-in
   * PostgreSQL is used, with one connection.
   */
  readonly sessions?: number | undefined
  /** Whether the services' code mentions `currval` or `lastval`. */
  readonly readsSequences?: boolean | undefined
}

/** Lists the databases that a lab declares, with the features that its services need. */
export function databasesOf(
  spec: LabSpec,
  code: Readonly<Record<string, Pick<Compiled, 'code'>>> = {},
  knobs: Readonly<Record<string, number | string>> = {},
): DatabasePlan[] {
  const plans = new Map<string, string[]>()
  for (const [service, entry] of Object.entries(spec.services)) {
    if (hasOwnDisks(entry, knobs)) {
      const { replicas = 1 } = entry
      const count = typeof replicas === 'function' ? replicas(knobs) : replicas
      for (const name of instanceNames(service, count)) plans.set(name, [name])
      continue
    }
    const name = databaseOf(service, entry, knobs)
    if (name !== null) plans.set(name, [...(plans.get(name) ?? []), service])
  }
  return [...plans].map(([name, services]) => {
    const files = services.map(serviceOf)
    const usesDatabase = (program: string) => files.includes(program.replace(/@.*/, ''))
    const programs = Object.entries(code).filter(([program]) => usesDatabase(program))
    const text = programs.map(([, entry]) => entry.code).join('\n')
    const extensions = bundlesIn(text)
    const sessions = spec.database?.sessions
    // If parameters select a service's database, its tables must have the same names in every case.
    const dependsOnKnobs = files.some(
      (service) => typeof spec.services[service]!.database === 'function',
    )
    const isShared = dependsOnKnobs || services.length > 1
    const plan = { name, services, isShared, extensions, sessions }
    return readsSequences(text) ? { ...plan, readsSequences: true } : plan
  })
}

const getDatabaseCosts = ({ database = {} }: LabSpec): Costs => ({
  statementUs: Math.round((database.statementMs ?? 0.2) * 1000),
  rowUs: Math.round((database.rowMs ?? 0.002) * 1000),
  commitUs: Math.round((database.commitMs ?? 0.8) * 1000),
  pageUs: database.pageMs && database.pageMs * 1000,
})

/** The migrations to apply before a run. */
export interface Migrating {
  readonly migrations: readonly Migration[]
  /** Called before each migration is executed. */
  readonly doing?: (what: Doing) => void
}

/**
 * Creates the roles and applies the migrations in an empty database. The host takes a snapshot
 * immediately afterward. A failed migration is returned as a `Problem` with its line.
 */
export function prepareDatabase(
  plan: DatabasePlan,
  port: PostgresPort,
  { migrations, doing }: Migrating,
): PreparedDatabase | Problem {
  let failure: { fields: DatabaseErrorFields; migration: Migration } | null = null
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
    if (error !== null) failure ??= { fields: error, migration }
  }
  if (failure !== null) return createMigrationProblem(failure)
  return {
    name: plan.name,
    port,
    state: actor.state(),
    services: plan.services,
    isShared: plan.isShared,
  }
}

function createMigrationProblem({
  fields,
  migration,
}: {
  fields: DatabaseErrorFields
  migration: Migration
}): Problem {
  const { line } = migration
  const service = serviceOf(migration.service)
  const file = `${service}.ts`
  const message = `The migration at ${file}:${line} failed: ${fields.message} (${fields.code})`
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
  if ('fields' in state) return createMigrationProblem(state)
  return { name, port, server, state, services, isShared }
}

/** Maps each table to the service that owns it, for the error about another service's table. */
function mapTableOwners(databases: readonly PreparedDatabase[]): Map<string, string> {
  const owners = new Map<string, string>()
  for (const { state } of databases) {
    for (const { service, table } of state.shapes)
      if (!owners.has(table)) owners.set(table, service)
  }
  return owners
}

/** A run that is ready to start, with accessors for its results. */
export interface ReadyRun {
  readonly session: RunSession
  /**
   * Returns the tables for checks. Each table is read on first access, which must precede the next
   * run.
   */
  readonly tables: () => TablesOnDemand
  /** Returns all tables for display. */
  readonly shownTables: () => Tables
  readonly changes: readonly RowChange[]
}

/** Creates a run on prepared databases that the host has restored and reseeded. */
export function makeRun(
  parts: RunInputs,
  databases: readonly PreparedDatabase[],
  recording: Recording,
): ReadyRun {
  let createdDatabases: SimulatedDatabases | null = null
  const { spec } = parts.definition
  resetStackLimit()
  const { hash } = recording.options
  const session = new RunSession({
    recording: { ...recording.options, hash: hash && guardHostFunctions(hash) },
    ports: guardHostFunctions(recording.ports),
    header: recording.header,
    databases:
      databases.length === 0
        ? null
        : (sim) => {
            createdDatabases = new SimulatedDatabases(sim, {
              databases,
              costs: getDatabaseCosts(spec),
              linkUs: Math.round((spec.database?.linkMs ?? 0.1) * 1000),
              history: recording.history,
              owners: mapTableOwners(databases),
            })
            return createdDatabases
          },
    // The spread must come last. If an object literal starts with a spread and adds more fields, V8
    // gives it a unique hidden class, which retains everything it references until a full garbage
    // collection.
    ...parts,
  })
  const simulated = createdDatabases as SimulatedDatabases | null
  return {
    session,
    tables: () => simulated?.last.onDemand() ?? {},
    shownTables: () => simulated?.last.shown() ?? {},
    changes: simulated?.changes ?? [],
  }
}

/** Returns all parameter values of a run. Throws a {@link LabError} for an invalid value. */
export function resolveKnobs(
  definition: Definition,
  scenario: string,
  overrides: Readonly<Record<string, number | string>>,
): Record<string, number | string> {
  return knobsOf(definition, scenarioOf(definition, scenario), overrides)
}
