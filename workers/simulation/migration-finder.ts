/**
 * Finds the migrations that are applied before a run. If a service can start alone, they depend
 * only on its own code, so an edit of another service need not start it twice.
 */

/** The result of starting services without load and without a database. */
export interface Rehearsal {
  readonly migrations: readonly ServiceMigration[]
  /** Whether the service has an instance, and all top-level code has finished. */
  hasStarted(service: string): boolean
}

import type { CompiledModule, CompileResult } from '../../app/model/protocol/compiled-module.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import type { ServiceMigration } from '../../app/simulation/postgres/prepared-database.ts'
import type { RunInputs } from '../../app/simulation/session/run-inputs.ts'
import { compileService } from '../compile.ts'
import { isRunProblem } from './compile-lab.ts'

/** A service has one program for each of its versions. */
const listPrograms = ({ services }: RunInputs, service: string): [string, CompiledModule][] =>
  Object.entries(services).filter(([name]) => name.replace(/@.*/, '') === service)

const mentionsMigration = (module: CompiledModule): boolean =>
  [module, ...(module.program?.modules ?? [])].some(({ code }) => code.includes('migrate'))

/** Lists the services in the order in which they start. */
function listMigratingServices(inputs: RunInputs): string[] {
  return Object.keys(inputs.definition.spec.services).filter((service) =>
    listPrograms(inputs, service).some(([, module]) => mentionsMigration(module)),
  )
}

/** Replaces the code of the other services with an empty program. */
function isolateService(inputs: RunInputs, service: string): RunInputs {
  const empty = Object.keys(inputs.services).map((name) => {
    const compiled = compileService(`${name}.ts`, '') as Extract<CompileResult, { ok: true }>
    return [name, compiled.module]
  })
  return { ...inputs, services: Object.fromEntries([...empty, ...listPrograms(inputs, service)]) }
}

interface Entry {
  /** The compiler returns the same objects for the same code. */
  readonly inputs: readonly unknown[]
  /** Null if the service needs others in order to start. */
  readonly migrations: readonly ServiceMigration[] | null
}

const maxEntries = 200

function listInputs(inputs: RunInputs, service: string): unknown[] {
  const { definition, scenario, knobs, seed } = inputs
  const settings = JSON.stringify([service, scenario, knobs, seed])
  return [settings, definition, ...listPrograms(inputs, service).flat()]
}

type Rehearser = (inputs: RunInputs) => Promise<Rehearsal | RunProblem>

export class MigrationFinder {
  #entries: readonly Entry[] = []

  async find(
    inputs: RunInputs,
    rehearse: Rehearser,
  ): Promise<readonly ServiceMigration[] | RunProblem> {
    const found: ServiceMigration[] = []
    for (const service of listMigratingServices(inputs)) {
      const own = await this.#findAlone(inputs, service, rehearse)
      if (own === null) {
        const together = await rehearse(inputs)
        return isRunProblem(together) ? together : together.migrations
      }
      found.push(...own)
    }
    return found
  }

  async #findAlone(inputs: RunInputs, service: string, rehearse: Rehearser) {
    const wanted = listInputs(inputs, service)
    const isSame = (known: readonly unknown[]) =>
      known.length === wanted.length && known.every((value, i) => value === wanted[i])
    const known = this.#entries.find((entry) => isSame(entry.inputs))
    if (known !== undefined) return known.migrations
    const alone = await rehearse(isolateService(inputs, service))
    if (isRunProblem(alone)) return null
    const migrations = alone.hasStarted(service) ? alone.migrations : null
    this.#entries = [...this.#entries.slice(1 - maxEntries), { inputs: wanted, migrations }]
    return migrations
  }
}
