/**
 * The API that a lab's realm exposes to its host. No other functions are called across the
 * boundary.
 */

import {
  type CompiledModule,
  getLearnerCode,
  type ModuleFunctionFactory,
} from '../../model/protocol/compiled-module.ts'
import type { DeploymentSettings, LabDeployment } from '../../model/protocol/lab-deployment.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import type { RunActivity, RunProblem } from '../../model/protocol/run-types.ts'
import type { LabSpec, RequestRules } from '../../model/sdk/orrery.d.ts'
import {
  getServiceOfInstance,
  listInitialInstanceNames,
} from '../../model/trace/fault-target-names.ts'
import type { TableDefinition, TableRowChange } from '../../model/trace/format.ts'
import {
  defaultPoolSize,
  getDatabaseCosts,
  resolveReadReplicas,
} from '../definition/database-options.ts'
import {
  evaluateLabFile,
  findMissingImport,
  type LabFileExports,
} from '../definition/evaluate-lab-file.ts'
import { labDefinitionBuilders } from '../definition/lab-builders.ts'
import {
  createLabDefinition,
  createLabDescription,
  getScenarioSpec,
  type LabDefinition,
  LabError,
  resolveScenarioKnobs,
} from '../definition/lab-definition.ts'
import { resolveProcessOptions } from '../definition/process-options.ts'
import {
  hasPerInstanceDatabase,
  resolveServiceDatabase,
  resolveServiceReplicas,
} from '../definition/service-resources.ts'
import { findInputRuleProblem } from '../definition/validate-input-rules.ts'
import { evaluateComparisonForSeed } from '../judging/checks/evaluate-comparison.ts'
import {
  guardHostFunction,
  guardHostFunctions,
  guardWebHostFunctions,
} from '../platform/globals/guard-host-functions.ts'
import type { HostFunctions } from '../platform/globals/host-functions.ts'
import {
  enterLabContext,
  installDeterministicGlobals,
  leaveLabCode,
  setActiveSimulation,
} from '../platform/globals/install-globals.ts'
import { resetStackTraceLimit } from '../platform/globals/stack-traces.ts'
import { resetLabLoopBudget } from '../platform/loop-budget.ts'
import { CallError, DatabaseError } from '../platform/sdk/errors.ts'
import { type FailedMigration, migrateDatabase } from '../postgres/backends/migrations.ts'
import type { PreparedDatabase, ServiceMigration } from '../postgres/prepared-database.ts'
import { SimulatedDatabases } from '../postgres/simulated-databases.ts'
import { findPgExtensionBundles } from '../postgres/sql/supported-extensions.ts'
import type { LazyTableRows, RowsByServiceTable } from '../postgres/tables/read-tables.ts'
import type { PostgresCluster } from '../postgres/wire/cluster-interface.ts'
import type { WriteLog } from '../postgres/write-log.ts'
import { startMigrationDiscovery } from './collect-migrations.ts'
import type { RunInputs, TraceRecordingSetup } from './run-inputs.ts'
import { RunSession } from './run-session.ts'

export { revealContents, trackStateProxies } from '../platform/reveal-contents.ts'
export { evaluateComparisonForSeed, guardHostFunction, leaveLabCode, startMigrationDiscovery }

/** Prepares this realm to run labs and services. The host calls it once. */
export const installRealm = (platform: HostFunctions) =>
  installDeterministicGlobals(guardWebHostFunctions(platform), [
    CallError,
    DatabaseError,
    labDefinitionBuilders,
  ])

/**
 * Evaluates a lab's own files. An error in them is returned as a `Problem` instead of being thrown.
 */
export function defineLab(
  id: string,
  modules: Readonly<Record<string, CompiledModule>>,
  makeFunction: ModuleFunctionFactory,
): LabDefinition | RunProblem {
  let currentFile = `${id}/lab.ts`
  // Top-level code must not see the clock or the random numbers of an earlier run.
  setActiveSimulation(null)
  resetLabLoopBudget()
  // The object is created first, because it owns any changes that the lab's files make to
  // built-ins.
  const definition = {}
  enterLabContext(definition)
  try {
    const evaluated: Record<string, LabFileExports> = {}
    const exports: Record<string, unknown> = {}
    for (const [file, module] of Object.entries(modules)) {
      currentFile = `${id}/${file}`
      const problem = findMissingImport(module, evaluated)
      if (problem !== null) return problem
      evaluated[file] = evaluateLabFile(module, evaluated, makeFunction)
      exports[file] = evaluated[file].default
    }
    // A check in exercises.ts can call functions of checks.ts, but patches contain no checks.
    const checkSources = ['checks.ts', 'exercises.ts'].map((file) => modules[file]?.code ?? '')
    const created = createLabDefinition(id, exports, checkSources.join('\n'))
    const requestRules = evaluated['checks.ts']?.requestRules as RequestRules | undefined
    const problem = findInputRuleProblem(requestRules, created.checks)
    if (problem !== undefined) throw new LabError(`${id}/checks.ts`, problem)
    return Object.assign(definition, created, { requestRules })
  } catch (error) {
    return convertLabErrorToProblem(error, currentFile)
  } finally {
    leaveLabCode()
  }
}

/** Converts an error from a lab's own files to a `Problem` with a source location. */
export function convertLabErrorToProblem(error: unknown, fallbackFile: string): RunProblem {
  const file = error instanceof LabError ? error.file : fallbackFile
  const { message, stack } = error as { message?: string; stack?: string }
  const name = file.slice(file.lastIndexOf('/') + 1)
  const line = new RegExp(`${name.replace('.', '\\.')}:(\\d+)`).exec(stack ?? '')?.[1]
  const location = line === undefined ? {} : { line: Number(line) }
  return { code: 'lab', message: `${file}: ${message ?? String(error)}`, file, ...location }
}

/** Returns the description of a lab that the catalogue displays. */
export const describeLab = (
  definition: LabDefinition,
  variants: readonly string[],
  views: LabDefinition['views'] = definition.views,
): LabDescription => createLabDescription(definition, variants, views)

export function describeDeployment(
  definition: LabDefinition,
  settings: DeploymentSettings,
): LabDeployment {
  const { spec } = definition
  enterLabContext(definition)
  try {
    const scenario = getScenarioSpec(definition, settings.scenario)
    const knobs = resolveScenarioKnobs(definition, scenario, settings.knobs)
    const services = Object.entries(spec.services).map(([name, service]) => ({
      name,
      replicas: resolveServiceReplicas(name, service, knobs),
      component: service.component?.kind ?? null,
      places: service.places ?? [],
      ...resolveProcessOptions(spec, service),
    }))
    const topics = Object.entries(spec.topics ?? {}).map(([name, { partitions = 1 }]) => [
      name,
      typeof partitions === 'function' ? partitions(knobs) : partitions,
    ])
    const databases = listLabDatabases(spec, {}, knobs)
    return { knobs, services, databases, partitions: Object.fromEntries(topics) }
  } finally {
    leaveLabCode()
  }
}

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
  /** The number of connections that the database accepts from `pg` clients. */
  readonly maxConnections?: number | undefined
  /** The number of connections of each instance's `db`. */
  readonly poolSize: number
  /** The names of its read replicas. */
  readonly replicaNames?: readonly string[] | undefined
}

/** Lists the databases that a lab declares, with the features that its services need. */
export function listLabDatabases(
  spec: LabSpec,
  code: Readonly<Record<string, Pick<CompiledModule, 'code' | 'program'>>> = {},
  knobs: Readonly<Record<string, number | string>> = {},
): DatabasePlan[] {
  const plans = new Map<string, string[]>()
  for (const [service, entry] of Object.entries(spec.services)) {
    if (hasPerInstanceDatabase(entry, knobs)) {
      const count = resolveServiceReplicas(service, entry, knobs)
      for (const name of listInitialInstanceNames(service, count)) plans.set(name, [name])
      continue
    }
    const name = resolveServiceDatabase(service, entry, knobs)
    if (name !== null) plans.set(name, [...(plans.get(name) ?? []), service])
  }
  const replicas = resolveReadReplicas(spec, knobs)
  return [...plans].map(([name, services]) => {
    const files = services.map(getServiceOfInstance)
    const usesDatabase = (program: string) => files.includes(program.replace(/@.*/, ''))
    const programs = Object.entries(code).filter(([program]) => usesDatabase(program))
    const text = programs.map(([, entry]) => getLearnerCode(entry)).join('\n')
    const extensions = findPgExtensionBundles(text)
    const { sessions: poolSize = defaultPoolSize, maxConnections } = spec.database ?? {}
    // If parameters select a service's database, its tables must have the same names in every case.
    const dependsOnKnobs = files.some(
      (service) => typeof spec.services[service]!.database === 'function',
    )
    const isShared = dependsOnKnobs || services.length > 1
    const replicaNames = replicas.get(name)
    return { name, services, isShared, extensions, poolSize, maxConnections, replicaNames }
  })
}

/** The migrations to apply before a run. */
export interface MigrationOptions {
  readonly migrations: readonly ServiceMigration[]
  /** Called before each migration is executed. */
  readonly onActivity?: (what: RunActivity) => void
}

/**
 * Creates the roles and applies the migrations in an empty database. The host takes a snapshot
 * immediately afterward. A failed migration is returned as a `Problem` with its line.
 */
export function prepareDatabase(
  plan: DatabasePlan,
  port: PostgresCluster,
  { migrations, onActivity }: MigrationOptions,
): PreparedDatabase | RunProblem {
  const { name, services, isShared, poolSize } = plan
  const state = migrateDatabase(port, plan, migrations, ({ service, module, line }) => {
    const file = module ?? `${getServiceOfInstance(service)}.ts`
    onActivity?.({ what: `the migration at ${file}:${line}`, file, line })
  })
  if ('fields' in state) return createMigrationProblem(state)
  return { name, port, state, services, isShared, poolSize }
}

export function createMigrationProblem({ fields, migration }: FailedMigration): RunProblem {
  const { line } = migration
  const service = getServiceOfInstance(migration.service)
  const file = migration.module ?? `${service}.ts`
  const message = `The migration at ${file}:${line} failed: ${fields.message} (${fields.code})`
  const script = { sql: migration.sql, position: fields.position }
  return { code: 'database', message, file, line, service, migration: script }
}

/** Maps each table to the service that owns it, for the error about another service's table. */
function mapTableOwners(databases: readonly PreparedDatabase[]): Map<string, string> {
  const owners = new Map<string, string>()
  for (const { state } of databases) {
    for (const { service, table } of state.tableDefinitions)
      if (!owners.has(table)) owners.set(table, service)
  }
  return owners
}

/** A run that is ready to start, with accessors for its results. */
export interface StartableRun {
  readonly session: RunSession
  /**
   * Returns the tables for checks. Each table is read on first access, which must precede the next
   * run.
   */
  readonly tables: () => LazyTableRows
  /** Returns all tables for display. */
  readonly shownTables: () => RowsByServiceTable
  /** Returns the schemas of the final tables. It must be called after {@link shownTables}. */
  readonly finalTableDefinitions: () => readonly TableDefinition[]
  /** Returns the schemas of the tables while the run is in progress. */
  readonly currentTableDefinitions: () => readonly TableDefinition[]
  readonly changes: readonly TableRowChange[]
  /** The rows that each statement wrote. Only a run with probes has them. */
  readonly writeLog: WriteLog | null
}

/** Creates a run on prepared databases that the host has restored and reseeded. */
export function createStartableRun(
  parts: RunInputs,
  databases: readonly PreparedDatabase[],
  recording: TraceRecordingSetup,
): StartableRun {
  let createdDatabases: SimulatedDatabases | null = null
  const { spec } = parts.definition
  resetStackTraceLimit()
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
              keepsWrites: parts.createStepHooks !== undefined,
              hasViews: parts.display?.views !== undefined || parts.definition.views.length > 0,
              maxConnections: spec.database?.maxConnections,
              storageKb: spec.database?.storageKb,
              replicationDelayUs: Math.round((spec.database?.replicationDelayMs ?? 5) * 1000),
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
    tables: () => simulated?.finalTables.onDemand() ?? {},
    shownTables: () => simulated?.finalTables.readDisplayTables() ?? {},
    finalTableDefinitions: () => simulated?.finalTables.listTableDefinitions() ?? [],
    currentTableDefinitions: () => simulated?.finalTables.listCurrentDefinitions() ?? [],
    changes: simulated?.changes ?? [],
    writeLog: simulated?.writeLog ?? null,
  }
}

/** Returns all parameter values of a run. Throws a {@link LabError} for an invalid value. */
export function resolveKnobs(
  definition: LabDefinition,
  scenario: string,
  overrides: Readonly<Record<string, number | string>>,
): Record<string, number | string> {
  return resolveScenarioKnobs(definition, getScenarioSpec(definition, scenario), overrides)
}
