/** Names in the loads and faults of a run: one that is nobody's would silently do nothing. */

import { checkWish } from '../engine/instances/platform.ts'
import type { Plan } from '../engine/simulation-config.ts'
import {
  databaseNamed,
  databasePrefix,
  instanceNames,
  placePrefix,
  serviceOf,
} from '../trace/target-names.ts'
import { LabError } from './lab-definition.ts'

/** Instances beyond the declared ones that a fault may name: the platform adds them. */
const startedLater = 16

/** Names by which faults mean the databases of a run. */
const databasesIn = (services: Plan['services']): string[] => {
  const names = services.flatMap(({ name, database, replicas, hasOwnDisks }) => {
    if (hasOwnDisks) return instanceNames(name, replicas)
    return database === null ? [] : [database, name]
  })
  return [...new Set(names)].map((name) => `${databasePrefix}${name}`)
}

/** Throws a {@link LabError} for the first name that nobody has. */
export function checkNames(lab: string, plan: Plan, onThreads: boolean): void {
  const { loads, faults, services, links } = plan
  const file = `${lab}/lab.ts`
  const running = services.map(({ name }) => name)
  const places = [
    ...services.flatMap((service) => service.places),
    ...loads.flatMap(({ place }) => place ?? []),
  ]
  const atPlaces = [...new Set(places)].map((place) => `${placePrefix}${place}`)
  const mortal = [...running, 'broker', ...atPlaces, ...databasesIn(services)]
  const names = ['broker', 'database', '*', ...running]
  const isInstance = (name: string) =>
    services.some((service) => {
      const number = name.startsWith(`${service.name}#`) ? name.slice(service.name.length + 1) : ''
      // A service that declares a start time is meant to scale, and a sweep crashes every instance.
      const most = service.startUs > 0 ? Number.POSITIVE_INFINITY : service.replicas + startedLater
      return /^[1-9]\d*$/.test(number) && Number(number) <= most
    })
  const need = (name: string, what: string, among = names) => {
    if (among.includes(name) || isInstance(name)) return
    const known = among.join(', ')
    throw new LabError(file, `${what} names '${name}', which is not in this lab (${known})`)
  }
  for (const load of loads) need(load.to, `The load of '${load.method}'`)
  for (const load of loads) names.push(load.from ?? 'clients')
  names.push(...atPlaces)
  for (const side of links.flatMap(({ from, to }) => [from, to])) {
    if (side.startsWith(placePrefix)) need(side, 'A link', atPlaces)
  }
  for (const fault of faults) {
    if (onThreads && 'when' in fault && 'event' in fault.when) {
      const advice = 'bind it to an instant or to an SDK call, or run the simulation'
      throw new LabError(file, `On threads no event comes twice the same: ${advice}`)
    }
    if ('target' in fault) need(fault.target, `A ${fault.kind} fault`, mortal)
    const isOfDisks = fault.kind === 'crash' && fault.losesDisk
    const isOfDatabase = 'target' in fault && databaseNamed(fault.target) !== null
    if (onThreads && (isOfDisks || isOfDatabase)) {
      throw new LabError(file, 'On threads no database fails: run the simulation')
    }
    if (isOfDisks && !isOfDatabase) {
      const service = services.find(({ name }) => name === serviceOf(fault.target))
      if (!service?.hasOwnDisks) {
        const advice = "name a database, or give each instance one: database: { each: 'instance' }"
        throw new LabError(file, `${fault.target} has no disk of its own to lose: ${advice}`)
      }
    }
    if ('service' in fault) need(fault.service, `A ${fault.kind} fault`, running)
    if ('a' in fault) for (const side of [fault.a, fault.b]) need(side, 'A partition')
    // What stands before the slash is the broker, or a database named by whoever has it.
    if (fault.kind === 'overtake') need(fault.to.split('/')[0]!, 'An overtake fault')
    if ('from' in fault)
      for (const side of [fault.from, fault.to]) need(side, `A ${fault.kind} fault`)
    if (fault.kind !== 'start') continue
    try {
      checkWish(services.find(({ name }) => name === fault.service)!, fault)
    } catch (error) {
      throw new LabError(file, (error as TypeError).message)
    }
  }
}
