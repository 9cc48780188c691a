/**
 * Validates the targets of a run's loads, links, and faults, because an unknown target would
 * silently have no effect.
 */

import type { CommitHold } from '../../model/sdk/orrery.d.ts'
import {
  databaseTargetPrefix,
  getServiceOfInstance,
  listInitialInstanceNames,
  parseDatabaseTarget,
  regionTargetPrefix,
} from '../../model/trace/fault-target-names.ts'
import { validateReplicaLaunchOptions } from '../engine/instances/launch-and-drain.ts'
import type { SimulationConfig } from '../engine/simulation-config.ts'
import { LabError } from './lab-definition.ts'

/**
 * The number of instances beyond the declared replicas that a fault can target, because the
 * platform can start more.
 */
const maxExtraInstances = 16

/** Returns the names that faults can use to target the databases of a run. */
const listDatabaseTargets = (services: SimulationConfig['services']): string[] => {
  const names = services.flatMap(({ name, database, replicas, hasOwnDisks }) => {
    if (hasOwnDisks) return listInitialInstanceNames(name, replicas)
    return database === null ? [] : [database, name]
  })
  return [...new Set(names)].map((name) => `${databaseTargetPrefix}${name}`)
}

const isDuration = (ms: number): boolean => Number.isFinite(ms) && ms >= 0

const isCommitHold = (hold: CommitHold | null): boolean =>
  typeof hold?.table === 'string' &&
  Number.isInteger(hold.nth) &&
  hold.nth > 0 &&
  isDuration(hold.forMs)

/** Throws a {@link LabError} for the first invalid target. `host` names a real-time host. */
export function validateRunTargets(
  lab: string,
  plan: SimulationConfig,
  host?: string,
  readReplicas: readonly string[] = [],
): void {
  const { loads, faults, services, links } = plan
  const file = `${lab}/lab.ts`
  if (host !== undefined && (plan.broker || services.some(({ meter }) => meter))) {
    const reason = `Metering (the meter and broker options) requires a virtual clock and is not supported on ${host}`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  const component = services.find((service) => service.component && service.component !== 'cache')
  if (host !== undefined && component !== undefined) {
    const reason = `The ${component.component} '${component.name}' is a simulated component, which is not supported on ${host}`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  if (host !== undefined && readReplicas.length > 0) {
    const reason = `Read replicas (database.readReplicas) are not supported on ${host}`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  const serviceNames = services.map(({ name }) => name)
  const regions = [
    ...services.flatMap((service) => service.regions),
    ...loads.flatMap(({ place }) => place ?? []),
  ]
  const placeTargets = [...new Set(regions)].map((place) => `${regionTargetPrefix}${place}`)
  const faultTargets = [
    ...serviceNames,
    'broker',
    ...placeTargets,
    ...listDatabaseTargets(services),
    ...readReplicas.map((name) => databaseTargetPrefix + name),
  ]
  const names = ['broker', 'database', '*', ...serviceNames]
  const isInstance = (name: string) =>
    services.some((service) => {
      const number = name.startsWith(`${service.name}#`) ? name.slice(service.name.length + 1) : ''
      // A service that declares a start time is meant to scale, and a sweep crashes every instance.
      const maxNumber =
        service.startUs > 0 ? Number.POSITIVE_INFINITY : service.replicas + maxExtraInstances
      return /^[1-9]\d*$/.test(number) && Number(number) <= maxNumber
    })
  const requireTarget = (name: string, subject: string, validNames = names) => {
    if (validNames.includes(name) || isInstance(name)) return
    const known = validNames.join(', ')
    throw new LabError(
      file,
      `${subject} refers to '${name}', which is not in this lab. Valid names: ${known}.`,
    )
  }
  for (const load of loads) requireTarget(load.to, `The load for '${load.method}'`)
  for (const load of loads) names.push(load.from ?? 'clients')
  names.push(...placeTargets)
  for (const side of links.flatMap(({ from, to }) => [from, to])) {
    if (side.startsWith(regionTargetPrefix)) requireTarget(side, 'A link', placeTargets)
  }
  for (const fault of faults) {
    if (host !== undefined && 'when' in fault && 'event' in fault.when) {
      const advice = 'Trigger it at a time or at an SDK call, or use the simulation host.'
      throw new LabError(
        file,
        `A crash cannot be triggered by an event number on ${host}, because the order of events is not repeatable. ${advice}`,
      )
    }
    if (host !== undefined && 'after' in fault)
      throw new LabError(file, `A pause cannot wait for a crash point on ${host}. Give it a time.`)
    const subject = `A ${fault.kind} fault`
    switch (fault.kind) {
      case 'crash':
        if (fault.afterResponse)
          requireTarget(fault.afterResponse.of, 'The afterResponse of a crash')
        requireTarget(fault.target, subject, faultTargets)
        break
      case 'restart':
      case 'stop':
      case 'pause':
      case 'slow':
      case 'skew':
        requireTarget(fault.target, subject, faultTargets)
        break
      case 'overlap': {
        const { holds = [], commitWindowMs = 0 } = fault
        if (!Array.isArray(holds) || !holds.every(isCommitHold) || !isDuration(commitWindowMs)) {
          const example =
            "{ commitWindowMs: 1, holds: [{ table: 'orders', key: '7', nth: 1, forMs: 50 }] }"
          throw new LabError(
            file,
            `An overlap fault has the invalid options ${JSON.stringify({ commitWindowMs, holds })}. Write them as in ${example}.`,
          )
        }
        const databases = listDatabaseTargets(services)
        if (databases.includes(fault.target)) break
        const known = databases.join(', ') || 'none'
        const problem = `An overlap fault must target a database, but it targets '${fault.target}'.`
        throw new LabError(file, `${problem} Databases in this lab: ${known}.`)
      }
      case 'start':
        requireTarget(fault.service, subject, serviceNames)
        break
      case 'partition':
        for (const side of [fault.a, fault.b]) {
          const isDatabase = parseDatabaseTarget(side) !== null
          requireTarget(side, 'A partition', isDatabase ? faultTargets : names)
        }
        break
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        for (const side of [fault.from, fault.to]) requireTarget(side, subject)
        break
      case 'hold':
        break
      case 'overtake':
        // The part before the slash is `broker`, `database`, or an instance.
        requireTarget(fault.to.split('/')[0]!, 'An overtake fault')
        break
      default:
        fault satisfies never
    }
    const losesDisk = fault.kind === 'crash' && fault.losesDisk
    const targetsDatabase = 'target' in fault && parseDatabaseTarget(fault.target) !== null
    const partitionsDatabase =
      fault.kind === 'partition' &&
      [fault.a, fault.b].some((side) => parseDatabaseTarget(side) !== null)
    if (host !== undefined && (losesDisk || targetsDatabase || partitionsDatabase)) {
      throw new LabError(
        file,
        `Database and disk faults are not supported on ${host}. Use the simulation host.`,
      )
    }
    if (fault.kind === 'crash' && fault.silent && host !== undefined && 'side' in fault.when)
      throw new LabError(file, `On ${host}, a silent crash needs a time. Use at(ms) instead.`)
    if (losesDisk && !targetsDatabase) {
      const service = services.find(({ name }) => name === getServiceOfInstance(fault.target))
      if (!service?.hasOwnDisks) {
        const advice = "Target a database, or set database: { each: 'instance' } for the service."
        throw new LabError(
          file,
          `losesDisk cannot be used because ${fault.target} has no dedicated disk. ${advice}`,
        )
      }
    }
    if (fault.kind !== 'start') continue
    try {
      validateReplicaLaunchOptions(services.find(({ name }) => name === fault.service)!, fault)
    } catch (error) {
      throw new LabError(file, (error as TypeError).message)
    }
  }
}
