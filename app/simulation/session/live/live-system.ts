/** Describes and controls the machines and the traffic of a live run. */

import { toCallInput } from '../../../analysis/inputs/recorded-inputs.ts'
import { suggestAlternatives } from '../../../model/lab/name-suggestions.ts'
import { userInputLimits } from '../../../model/protocol/input-limits.ts'
import type { LiveProtoFile, LiveSystem } from '../../../model/protocol/live-types.ts'
import type { Load } from '../../../model/sdk/orrery.d.ts'
import { isBrokerOrDatabaseDown } from '../../engine/faults/crash.ts'
import { scheduleFaults } from '../../engine/faults/schedule-faults.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import { createRandomChoiceApi, LoadGenerator } from '../../engine/load/load-generator.ts'
import { randomStreamIds, SeededRandom } from '../../engine/random.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { getModuleLines } from '../../engine/source-locations.ts'
import { InvalidInputError } from '../inputs/input-context.ts'

export function listLoadExamples(loads: readonly Load[]): LiveSystem['examples'] {
  const firsts = loads.filter(
    (load) => loads.find(({ to, method }) => to === load.to && method === load.method) === load,
  )
  return firsts.flatMap(({ to, method, payload }) => {
    const chance = createRandomChoiceApi(new SeededRandom(1, randomStreamIds.load))
    try {
      return (
        toCallInput(to.replace(/#.*/, ''), method, payload ? payload(1, chance) : { n: 1 }) ?? []
      )
    } catch {
      // The run reports this error if the traffic is added.
      return []
    }
  })
}

export function describeSystem({
  deployment,
  messaging,
}: Simulation): Omit<LiveSystem, 'examples'> {
  const services = [...deployment.services.values()]
  const listNames = (parts: readonly { name: string }[]): string[] => parts.map(({ name }) => name)
  return {
    services: listNames(services.filter(({ component }) => component !== 'cache')),
    caches: listNames(services.filter(({ component }) => component === 'cache')),
    databases: services
      .filter(({ database }) => database !== null)
      .flatMap((it) => (it.hasOwnDisks ? listNames(it.allReplicas) : it.name)),
    queues: [...messaging.core.queues.keys()],
    protoFiles: Object.fromEntries(
      services
        .filter(({ usesNodeHttp }) => usesNodeHttp)
        .map(({ name }) => [name, listProtoFiles(name)] as const)
        .filter(([, files]) => files.length > 0),
    ),
  }
}

const listProtoFiles = (service: string): LiveProtoFile[] =>
  getModuleLines().flatMap(({ file, schema }) =>
    schema?.programs.includes(service) ? { name: file.split('/').at(-1)!, file: schema.file } : [],
  )

/** Returns whether each machine is running, by the name that a fault uses for it. */
export function listMachines(sim: Simulation): Record<string, boolean> {
  const machines: Record<string, boolean> = {}
  for (const { name, instance, status } of sim.deployment.replicas.values())
    if (status === 'deployed') machines[name] = instance.alive
  const { queues, logs } = sim.messaging.core
  if (queues.size + logs.size > 0 || sim.messaging.core.isDown)
    machines.broker = !sim.messaging.core.isDown
  for (const { database, hasOwnDisks } of sim.deployment.services.values())
    if (database !== null && !hasOwnDisks)
      machines[`database/${database}`] = !isBrokerOrDatabaseDown(sim, `database/${database}`)
  return machines
}

/** A machine that the user crashes stays down until they restart it. */
export function switchMachine(sim: Simulation, kind: 'crash' | 'restart', target: string): void {
  const names = Object.keys(listMachines(sim))
  if (!names.includes(target) && !sim.deployment.services.has(target))
    throw new InvalidInputError(
      `There is no machine "${target}": ${suggestAlternatives(target, names)}`,
    )
  const atMs = sim.now / 1000
  scheduleFaults(sim, [
    kind === 'restart'
      ? { kind, target, atMs }
      : { kind, target, when: { atMs }, restartAfterMs: userInputLimits.atMs },
  ])
}

/** Sends the scenario's requests once, as if the scenario started now. */
export function addTraffic(sim: Simulation, loads: readonly Load[], durationMs: number): void {
  const nowMs = sim.now / 1000
  for (const [index, load] of loads.entries()) {
    const { from = 'clients', startMs = 0, untilMs = durationMs } = load
    const lane = sim.recorder.lanes.findIndex(({ kind, name }) => kind === 'load' && name === from)
    const shifted = { ...load, startMs: nowMs + startMs, untilMs: nowMs + untilMs }
    new LoadGenerator(sim, shifted, lane, index, sim.now + msToUs(durationMs)).begin()
  }
}
