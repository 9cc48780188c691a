/**
 * Finds everything in a run that can crash (instances, databases, and the broker) and the points
 * at which a sweep crashes each of them.
 */

import type { SweepSkipReason, SweepSpec } from '../../../model/protocol/sweep-types.ts'
import type { Fault, When } from '../../../model/sdk/orrery.d.ts'
import {
  databaseTargetPrefix,
  getUniqueFaultTargetName,
} from '../../../model/trace/fault-target-names.ts'
import { EventKind, terminatesInstance, traceChunkRows } from '../../../model/trace/format.ts'
import { isBrokerTarget } from '../../engine/faults/broker-outage.ts'
import type { Replica } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { planCrashesAtCalls, sweepCrashRestartDelayMs } from './crash-points.ts'
import { listSelectedDatabases } from './selected-databases.ts'

/** A component and its crash points. */
export interface CrashTarget {
  /** The name that a fault uses: `shop#1`, `database/order`, or `broker`. */
  readonly target: string
  /** One plan for each crash point. The list is empty if the target is excluded. */
  readonly plans: readonly (readonly Fault[])[]
  readonly excluded: SweepSkipReason | null
}

/** Every target also crashes at this many evenly spaced times, which covers its idle periods. */
const timedPoints = 10
/** Those times end this long before the run does, so that the target can restart and recover. */
const recoveryUs = 1_000_000

const startsHandler = new Set<number>([
  EventKind.arrive,
  EventKind.receive,
  EventKind.start,
  EventKind.deliver,
])
const endsHandler = new Set<number>([
  EventKind.reply,
  EventKind.fail,
  EventKind.ack,
  EventKind.nack,
])
/** These rows have no effect outside the instance. */
const diagnostics = new Set<number>([EventKind.log, EventKind.state, EventKind.count])
const brokerSteps = new Set<number>([
  EventKind.accept,
  EventKind.deliver,
  EventKind.ack,
  EventKind.nack,
])

/** Lists the crash targets of a finished run that had no crash injected. */
export function findCrashTargets(
  sim: Simulation,
  { services, crashes = 'all' }: Pick<SweepSpec, 'services' | 'crashes'>,
): CrashTarget[] {
  const isSelected = (service: string): boolean => services?.includes(service) ?? true
  const callsOnly = crashes === 'calls'
  const activity = readActivity(sim)
  const { lanes } = sim.recorder
  const targets: CrashTarget[] = []
  const exclude = (target: string, excluded: SweepSkipReason): void =>
    void targets.push({ target, plans: [], excluded })

  const replicas = [...sim.deployment.replicas.values()]
  for (const replica of replicas) {
    const target = getUniqueFaultTargetName(lanes[replica.lane]!, lanes)
    const plans = planCrashesAtCalls(target, replica)
    const points = callsOnly ? [] : instancePoints(activity[replica.lane]!, sim.endUs)
    if (!isSelected(replica.service.name)) exclude(target, 'not-selected')
    else if (plans.length + points.length === 0) {
      exclude(target, callsOnly ? 'calls-only' : 'never-started')
    } else targets.push({ target, plans: plans.concat(plansAt(target, points)), excluded: null })
  }
  for (const { name, allReplicas } of sim.deployment.services.values()) {
    if (allReplicas.length === 0) exclude(name, 'never-started')
  }

  const named = listSelectedDatabases({ services }, sim).map((name) => databaseTargetPrefix + name)
  /** Databases and the broker can crash only at a time, so their points are times. */
  const addServer = (target: string, users: Replica[], steps: 'statementsUs' | 'messagesUs') => {
    if (callsOnly) return exclude(target, 'calls-only')
    const selected = users.filter(
      ({ service }) => named.includes(target) || isSelected(service.name),
    )
    if (selected.length === 0) return exclude(target, 'not-selected')
    const stepsUs = selected.flatMap(({ lane }) => activity[lane]![steps])
    // The engine treats a failed first start as an error in the lab and gives no verdict.
    const startedUs = users
      .filter((replica) => replica.service.allReplicas.indexOf(replica) < replica.service.declared)
      .reduce((latest, { lane }) => Math.max(latest, activity[lane]!.uptimes[0]?.fromUs ?? 0), 0)
    const plans = plansAt(target, aroundTimes(stepsUs, startedUs, sim.endUs))
    targets.push({ target, plans, excluded: null })
  }
  for (const database of new Set(lanes.flatMap((lane) => lane.database ?? []))) {
    const users = replicas.filter(({ lane }) => lanes[lane]!.database === database)
    addServer(`${databaseTargetPrefix}${database}`, users, 'statementsUs')
  }
  // A truncated trace does not show who uses the broker later, so every instance counts then.
  const isTruncated = sim.recorder.storedRows < sim.recorder.count
  const clients = replicas.filter(({ lane }) => isTruncated || activity[lane]!.usesBroker)
  if (!isBrokerTarget(sim, 'broker')) {
    if (clients.length > 0) exclude('broker (built in)', 'name-taken')
  } else if (clients.length === 0) exclude('broker', 'unused')
  else addServer('broker', clients, 'messagesUs')
  return targets
}

/** What the trace records about one instance. */
interface Activity {
  /** The rows after which the instance crashes. */
  readonly rows: number[]
  /** The periods in which the instance is running. */
  readonly uptimes: { fromUs: number; untilUs: number }[]
  /** The times at which its database executes its statements. */
  readonly statementsUs: number[]
  /** The times at which it exchanges a message or an acknowledgment with the broker. */
  readonly messagesUs: number[]
  usesBroker: boolean
  /** The row that started a handler, until the instance does anything else; otherwise 0. */
  handlerRow: number
}

/** Reads the trace once and returns the activity of each lane. */
function readActivity({ recorder, messaging }: Simulation): Activity[] {
  const activity = recorder.lanes.map(
    (): Activity => ({
      rows: [],
      uptimes: [],
      statementsUs: [],
      messagesUs: [],
      usesBroker: false,
      handlerRow: 0,
    }),
  )
  for (let row = 1; row <= recorder.storedRows; row++) {
    const chunk = recorder.chunks[Math.floor((row - 1) / traceChunkRows)]!
    const index = (row - 1) % traceChunkRows
    const kind = chunk.kind[index]!
    if (diagnostics.has(kind)) continue
    const timeUs = chunk.time[index]!
    const lane = chunk.instance[index]!
    const peer = chunk.peer[index]!
    const own = activity[lane]!
    const client = lane === messaging.lane ? activity[peer]! : own
    if (brokerSteps.has(kind)) client.messagesUs.push(timeUs)
    if (brokerSteps.has(kind) || peer === messaging.lane) client.usesBroker = true
    if (kind === EventKind.execute) own.statementsUs.push(timeUs)
    if (endsHandler.has(kind)) {
      // A handler without SDK calls has no other point between its request and its response.
      if (own.handlerRow !== 0) own.rows.push(own.handlerRow)
      own.rows.push(row)
    } else if (kind === EventKind.ready) {
      own.rows.push(row)
      own.uptimes.push({ fromUs: timeUs, untilUs: Number.POSITIVE_INFINITY })
    } else if (terminatesInstance(kind)) {
      const uptime = own.uptimes.at(-1)
      if (uptime !== undefined) uptime.untilUs = Math.min(uptime.untilUs, timeUs)
    }
    own.handlerRow = startsHandler.has(kind) ? row : 0
  }
  return activity
}

function instancePoints({ rows, uptimes }: Activity, endUs: number): When[] {
  const timesUs = evenTimes(endUs).filter((timeUs) =>
    uptimes.some(({ fromUs, untilUs }) => fromUs < timeUs && timeUs < untilUs),
  )
  return [...rows.map((event) => ({ event })), ...timesUs.map(atTime)]
}

/** A timed crash precedes the other events of its microsecond, so `t` is before a step at `t`. */
function aroundTimes(stepsUs: readonly number[], startedUs: number, endUs: number): When[] {
  const timesUs = new Set([...stepsUs.flatMap((us) => [us, us + 1]), ...evenTimes(endUs)])
  return [...timesUs]
    .filter((timeUs) => startedUs < timeUs && timeUs <= endUs)
    .sort((a, b) => a - b)
    .map(atTime)
}

function evenTimes(endUs: number): number[] {
  const spanUs = Math.max(endUs / 2, endUs - recoveryUs)
  return Array.from({ length: timedPoints }, (_, index) =>
    Math.round(((index + 0.5) * spanUs) / timedPoints),
  )
}

function atTime(timeUs: number): When {
  return { atMs: timeUs / 1000 }
}

function plansAt(target: string, points: readonly When[]): (readonly Fault[])[] {
  return points.map((when) => [
    { kind: 'crash', target, when, restartAfterMs: sweepCrashRestartDelayMs },
  ])
}
