/** Derives the services, the machines, and the bill of a declared system. */
import type { ServiceSpec } from '../../model/sdk/orrery.d.ts'
import {
  databaseTargetPrefix,
  listInitialInstanceNames,
} from '../../model/trace/fault-target-names.ts'
import type {
  ChallengePlatform,
  ChallengeSpec,
  Machine,
  MachineKind,
  ResolvedSystem,
  SystemDeclaration,
} from './challenge-types.ts'
import { DesignError } from './design-error.ts'
import { cdnName, objectStoreName, systemFile } from './parse-system.ts'
import { challengePlatform } from './platform.ts'

/**
 * A database that no service uses is neither created nor billed. Throws a {@link DesignError} if
 * the system has too many machines.
 */
export function resolveSystem(
  declared: SystemDeclaration,
  { externalServices = [], callCpuMs = {} }: ChallengeSpec,
): ResolvedSystem {
  const platform = challengePlatform
  const services: Record<string, ServiceSpec> = {}
  const files: Record<string, string> = {}
  const machines = new Map<string, Machine>()
  const add = (machine: Machine) => machines.set(machine.name, machine)
  for (const [declaredAs, service] of Object.entries(declared.services)) {
    const { replicas = 1, size = 'small', zones = ['a'], disk = false, shards } = service
    const { cores, memoryKb, price } = platform.sizes[size]!
    const database = service.database === undefined ? null : declared.databases![service.database]!
    for (const suffix of listShardSuffixes(shards)) {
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
      const primary = databaseTargetPrefix + service.database + suffix
      add({
        name: primary,
        kind: 'database',
        declaredAs: service.database!,
        zones: copies,
        price: platform.prices.database * copies.length,
      })
      for (const [index, zone] of (database.readReplicas ?? []).entries()) {
        add({
          name: `${primary}-replica-${index + 1}`,
          kind: 'read-replica',
          declaredAs: service.database!,
          primary,
          zones: [zone],
          price: platform.prices.readReplica,
        })
      }
    }
  }
  const list = [...machines.values(), ...listComponents(declared, platform)]
  const { instances, databases, caches } = challengePlatform.limits
  requireAtMost(instances, 'instances', list.filter(({ kind }) => kind === 'instance').length)
  const storeCount = list.filter(
    ({ kind, hasDisk }) => kind === 'database' || kind === 'read-replica' || hasDisk,
  ).length
  requireAtMost(databases, 'databases, read replicas, and disks', storeCount)
  requireAtMost(caches, 'caches', list.filter(({ kind }) => kind === 'cache').length)
  const bill = list.reduce((sum, { price }) => sum + price, 0)
  return {
    entry: declared.entry,
    services: { ...services, ...declareComponents(declared, platform) },
    files,
    machines: list,
    logs: declared.logs,
    bill,
  }
}

const listShardSuffixes = (shards: number | undefined): string[] =>
  shards === undefined ? [''] : Array.from({ length: shards }, (_, i) => `-${i}`)

/** Returns the services that run the shared caches, the object store, and the CDN. */
function declareComponents(
  { caches = {}, objectStore }: SystemDeclaration,
  platform: ChallengePlatform,
): Record<string, ServiceSpec> {
  const services: Record<string, ServiceSpec> = {}
  for (const [name, { zone, size = 'small', standby, shards }] of Object.entries(caches)) {
    const { memoryKb } = platform.cacheSizes[size]!
    const failover = standby !== undefined && { failoverMs: platform.recoveryMs }
    const component = { kind: 'cache', memoryKb, ...platform.cache, ...failover } as const
    for (const suffix of listShardSuffixes(shards))
      services[name + suffix] = { places: [zone], component }
  }
  if (objectStore)
    services[objectStoreName] = { component: { kind: 'object-store', ...platform.objectStore } }
  if (objectStore?.cdn)
    services[cdnName] = { component: { kind: 'cdn', origin: objectStoreName, ...platform.cdn } }
  return services
}

/** Returns the machines that run none of the design's code and store none of its tables. */
function listComponents(
  { broker, logs = {}, caches = {}, objectStore }: SystemDeclaration,
  { prices, cacheSizes }: ChallengePlatform,
): Machine[] {
  const machines: Machine[] = []
  const add = (
    kind: MachineKind,
    name: string,
    declaredAs: string,
    zones: readonly string[],
    price: number,
  ) => machines.push({ name, kind, declaredAs, zones, price })
  for (const [name, { zone, size = 'small', standby, shards }] of Object.entries(caches)) {
    const zones = [zone, standby ?? []].flat()
    for (const suffix of listShardSuffixes(shards))
      add('cache', name + suffix, name, zones, cacheSizes[size]!.price * zones.length)
  }
  if (broker !== undefined) {
    const zones = broker.zones ?? [broker.zone!]
    add('broker', 'broker', 'broker', zones, prices.broker * zones.length)
    for (const [name, { partitions }] of Object.entries(logs))
      add('log', `broker/${name}`, name, zones, prices.partition * partitions)
  }
  if (objectStore) add('object-store', objectStoreName, 'objectStore', [], prices.objectStore)
  if (objectStore?.cdn) add('cdn', cdnName, 'objectStore', [], prices.cdn)
  return machines
}

function requireAtMost(limit: number, subject: string, count: number): void {
  if (count <= limit) return
  const reason = `The system has ${count} ${subject}, but the limit is ${limit}. Use fewer of them.`
  throw new DesignError(systemFile, undefined, reason)
}
