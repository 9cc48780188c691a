/** Derives the services, the machines, and the bill of a declared system. */
import type { ServiceSpec } from '../sdk/orrery.d.ts'
import { databaseTargetPrefix, listInitialInstanceNames } from '../trace/fault-target-names.ts'
import type {
  ChallengeSpec,
  Machine,
  ResolvedSystem,
  SystemDeclaration,
} from './challenge-types.ts'
import { DesignError } from './design-error.ts'
import { systemFile } from './parse-system.ts'
import { challengePlatform as platform } from './platform.ts'

/**
 * A database that no service uses is neither created nor billed. Throws a {@link DesignError} if
 * the system has too many machines.
 */
export function resolveSystem(
  declared: SystemDeclaration,
  { externalServices = [], callCpuMs = {} }: ChallengeSpec,
): ResolvedSystem {
  const services: Record<string, ServiceSpec> = {}
  const files: Record<string, string> = {}
  const machines = new Map<string, Machine>()
  const add = (machine: Machine) => machines.set(machine.name, machine)
  for (const [declaredAs, service] of Object.entries(declared.services)) {
    const { replicas = 1, size = 'small', zones = ['a'], disk = false, shards } = service
    const { cores, memoryKb, price } = platform.sizes[size]!
    const database = service.database === undefined ? null : declared.databases![service.database]!
    const suffixes = shards === undefined ? [''] : Array.from({ length: shards }, (_, i) => `-${i}`)
    for (const suffix of suffixes) {
      const name = declaredAs + suffix
      files[name] = `${declaredAs}.ts`
      services[name] = {
        replicas,
        cores,
        places: zones,
        restartAfterMs: platform.restartMs,
        database: disk ? { each: 'instance' } : database !== null && service.database + suffix,
        meter: {
          ...platform.cpu,
          memoryKb,
          broker: declared.broker !== undefined,
          externalServices,
          callCpuMs,
          commitWaitMs: database?.standby === undefined ? 0 : platform.standbyMs,
        },
      }
      for (const [index, instance] of listInitialInstanceNames(name, replicas).entries()) {
        add({
          name: instance,
          kind: 'instance',
          declaredAs,
          cores,
          hasDisk: disk,
          zones: [zones[index % zones.length]!],
          price: price + (disk ? platform.prices.disk : 0),
        })
      }
      if (database === null) continue
      const copies = [database.zone, database.standby ?? []].flat()
      add({
        name: databaseTargetPrefix + service.database + suffix,
        kind: 'database',
        declaredAs: service.database!,
        zones: copies,
        price: platform.prices.database * copies.length,
      })
    }
  }
  if (declared.broker !== undefined) {
    const zones = declared.broker.zones ?? [declared.broker.zone!]
    const price = platform.prices.broker * zones.length
    add({ name: 'broker', kind: 'broker', declaredAs: 'broker', zones, price })
  }
  const list = [...machines.values()]
  const { instances, databases } = platform.limits
  requireAtMost(instances, 'instances', list.filter(({ kind }) => kind === 'instance').length)
  const storeCount = list.filter(({ kind, hasDisk }) => kind === 'database' || hasDisk).length
  requireAtMost(databases, 'databases and disks', storeCount)
  const bill = list.reduce((sum, { price }) => sum + price, 0)
  return { entry: declared.entry, services, files, machines: list, bill }
}

function requireAtMost(limit: number, subject: string, count: number): void {
  if (count <= limit) return
  const reason = `The system has ${count} ${subject}, but the limit is ${limit}. Use fewer replicas or shards.`
  throw new DesignError(systemFile, undefined, reason)
}
