/** Lists the faults that apply to a node or link of the map, given its state at one time. */

import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import {
  databaseTargetPrefix,
  matchesFaultTarget,
} from '../../../app/model/trace/fault-target-names.ts'
import { EventKind } from '../../../app/model/trace/format.ts'
import type { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import type { LinkMessageIndex } from '../../../app/model/trace/indexes/network-link-messages.ts'
import type { OutageKind } from '../../../app/model/trace/indexes/outages.ts'
import { t } from '../../base/i18n/translate.ts'
import { slowFactor } from '../../workspace/run-history/what-if-options.ts'
import { formatFaultDuration } from '../../workspace/run-settings/fault-descriptions.ts'
import {
  type FaultTiming,
  findCrashPointsByLane,
  getLaneTargetName,
} from '../../workspace/run-settings/fault-targets.ts'

/** Instances or loads, a database, or the broker. `queue` is the topic or queue on the card. */
export type MapFaultNode =
  | { readonly kind: 'lanes'; readonly lanes: readonly number[] }
  | { readonly kind: 'database'; readonly name: string }
  | { readonly kind: 'broker'; readonly queue?: string }

export type MapFaultTarget =
  MapFaultNode | { readonly kind: 'link'; readonly from: MapFaultNode; readonly to: MapFaultNode }

export interface MapFaultOption {
  readonly group: 'recovery' | 'process' | 'network' | 'message'
  readonly label: string
  /** The faults to add or, if `replaces` is set, the new value of the planned fault there. */
  readonly faults: readonly Fault[]
  readonly replaces?: number
  /** The virtual time at which the change first has an effect. */
  readonly atUs: number
}

export interface MapFaultContext extends FaultTiming {
  readonly indexes: Pick<IndexedTrace, 'trace' | 'outages' | 'traffic' | 'lanes'>
  readonly messages: LinkMessageIndex
  /** The faults of the next run. */
  readonly planned: readonly Fault[]
  readonly restartDelaysMs?: LabDescription['restartDelaysMs']
}

/** A node with more neighbors than this is partitioned from them through its links. */
const maxListedPeers = 4

/** Returns the name of a target in menus. */
export function formatMapFaultTarget(trace: IndexedTrace['trace'], target: MapFaultTarget): string {
  switch (target.kind) {
    case 'broker':
      return 'broker'
    case 'database':
      return databaseTargetPrefix + target.name
    case 'link':
      return [target.from, target.to].map((end) => formatMapFaultTarget(trace, end)).join(' – ')
    case 'lanes':
      return listLaneTargetNames(trace, target.lanes).join(', ')
  }
}

/** Names several lanes by their service if they are all of its instances. */
function listLaneTargetNames(trace: IndexedTrace['trace'], lanes: readonly number[]): string[] {
  const service = lanes.length > 1 ? trace.lane(lanes[0]!).service : null
  const isWholeService = trace.lanes.every(
    (lane, id) => (lane.service === service) === lanes.includes(id),
  )
  return service !== null && isWholeService
    ? [service]
    : lanes.map((lane) => getLaneTargetName(trace, lane))
}

/** Returns the options for a target, starting with those that end a fault. */
export function listMapFaultOptions(
  run: MapFaultContext,
  target: MapFaultTarget,
): MapFaultOption[] {
  if (target.kind !== 'link') {
    const options = [...listProcessOptions(run, target), ...listIsolationOptions(run, target)]
    const isRecovery = ({ group }: MapFaultOption) => group === 'recovery'
    return [...options.filter(isRecovery), ...options.filter((option) => !isRecovery(option))]
  }
  const { from, to } = target
  // Database connections and routes within the broker do not use the simulated network.
  if (to.kind === 'database' || (from.kind === 'broker' && to.kind === 'broker'))
    return listProcessOptions(run, to)
  const heals = listHealOptions(run, getLanes(run, from), getLanes(run, to))
  if (heals.length > 0) return heals
  const label = t('mapFaults.partition', { duration: formatFaultDuration(run.durationMs) })
  return [
    ...createPartitionOption(run, label, getNames(run, from), getNames(run, to)),
    ...listMessageOptions(run, from, to),
  ]
}

/** A database has no lane until a fault affects it. */
function getLanes({ indexes: { trace } }: MapFaultContext, node: MapFaultNode): readonly number[] {
  if (node.kind === 'lanes') return node.lanes
  const name = formatMapFaultTarget(trace, node)
  return trace.lanes.flatMap((lane, id) =>
    id > 0 && lane.kind === node.kind && lane.name === name ? id : [],
  )
}

function getNames({ indexes: { trace } }: MapFaultContext, node: MapFaultNode): string[] {
  return node.kind === 'lanes'
    ? listLaneTargetNames(trace, node.lanes)
    : [formatMapFaultTarget(trace, node)]
}

/** Returns the last row before the fault starts. */
const getRow = ({ indexes, atMs }: MapFaultContext): number => indexes.trace.rowAt(atMs * 1_000 - 1)

const getInterval = ({ atMs, durationMs }: MapFaultContext) => ({
  fromMs: atMs,
  untilMs: atMs + durationMs,
})

function createOption(
  { atMs }: MapFaultContext,
  group: MapFaultOption['group'],
  label: string,
  faults: readonly Fault[],
): MapFaultOption[] {
  return faults.length === 0 ? [] : [{ group, label, faults, atUs: atMs * 1_000 }]
}

function hasOutage(run: MapFaultContext, lane: number, ...kinds: OutageKind[]): boolean {
  return run.indexes.outages
    .at(getRow(run))
    .some((outage) => outage.lane === lane && kinds.includes(outage.kind))
}

/** Returns false for an instance that has crashed, has stopped, or has not started yet. */
function isRunning(run: MapFaultContext, lane: number): boolean {
  const { trace, lanes } = run.indexes
  if (trace.lane(lane).kind !== 'service') return !hasOutage(run, lane, 'crash')
  const first = lanes.firstRow(lane)
  const hasJoined = first === 0 || first <= getRow(run) || trace.time(first) === 0
  return hasJoined && !hasOutage(run, lane, 'crash', 'gone', 'starting')
}

function listProcessOptions(run: MapFaultContext, node: MapFaultNode): MapFaultOption[] {
  const { trace } = run.indexes
  const { atMs, durationMs } = run
  const lanes = getLanes(run, node)
  if (lanes.some((lane) => trace.lane(lane).kind === 'load')) return []
  const select = (test: (lane: number) => boolean): string[] =>
    node.kind === 'lanes'
      ? listLaneTargetNames(trace, lanes.filter(test))
      : getNames(run, node).filter(() => lanes.every(test))
  const crashed = lanes.length === 0 ? [] : select((lane) => hasOutage(run, lane, 'crash'))
  const running = select((lane) => isRunning(run, lane))
  const without = (kind: OutageKind) =>
    node.kind === 'broker'
      ? []
      : select((lane) => isRunning(run, lane) && !hasOutage(run, lane, kind))
  const duration = formatFaultDuration(durationMs)
  const interval = getInterval(run)
  const crash = (target: string) => ({ kind: 'crash', target, when: { atMs } }) as const
  const restartMs = run.restartDelaysMs?.[trace.lane(lanes[0] ?? 0).service]
  const crashLabel =
    restartMs === undefined
      ? t('mapFaults.crash')
      : t('mapFaults.crashWithDefault', { duration: formatFaultDuration(restartMs) })
  // A slowdown affects only CPU work and SQL statements.
  const points = findCrashPointsByLane(trace)
  const canSlow =
    node.kind === 'database' ||
    lanes.some((lane) => points.get(lane)?.has('work') || points.get(lane)?.has('query'))
  const add = (label: string, names: readonly string[], create: (target: string) => Fault) =>
    createOption(run, 'process', label, names.map(create))
  return [
    ...createOption(
      run,
      'recovery',
      t('mapFaults.restart'),
      crashed.map((target) => ({ kind: 'restart', target, atMs })),
    ),
    ...listEndOptions(run, (fault) => {
      if (fault.kind === 'partition') return null
      const isAffected = (lane: number) =>
        matchesFaultTarget(fault.target, trace.lane(lane)) &&
        isRunning(run, lane) &&
        hasOutage(run, lane, fault.kind)
      if (!lanes.some(isAffected)) return null
      const { target } = fault
      return fault.kind === 'pause'
        ? t('mapFaults.resume', { target })
        : t('mapFaults.endSlowdown', { target })
    }),
    ...add(crashLabel, running, crash),
    ...add(
      t('mapFaults.crashAndRestart', { duration }),
      restartMs === durationMs ? [] : running,
      (target) => ({
        ...crash(target),
        restartAfterMs: durationMs,
      }),
    ),
    ...add(t('mapFaults.pause', { duration }), without('pause'), (target) => ({
      kind: 'pause',
      target,
      ...interval,
    })),
    ...add(
      t('mapFaults.slow', { factor: slowFactor, duration }),
      canSlow ? without('slow') : [],
      (target) => ({ kind: 'slow', target, factor: slowFactor, ...interval }),
    ),
  ]
}

type IntervalFault = Extract<Fault, { fromMs: number }>

/** Offers to end each active fault for which `getLabel` returns a label. */
function listEndOptions(
  { planned, atMs }: MapFaultContext,
  getLabel: (fault: IntervalFault) => string | null,
): MapFaultOption[] {
  return planned.flatMap((fault, replaces): MapFaultOption[] => {
    if (!('fromMs' in fault) || fault.fromMs >= atMs || fault.untilMs <= atMs) return []
    const label = getLabel(fault)
    const faults = [{ ...fault, untilMs: atMs }]
    return label === null
      ? []
      : [{ group: 'recovery', label, faults, replaces, atUs: atMs * 1_000 }]
  })
}

/** Offers to end the partitions between two groups of lanes. Null stands for any other lane. */
function listHealOptions(
  run: MapFaultContext,
  lanes: readonly number[],
  peers: readonly number[] | null,
): MapFaultOption[] {
  const matches = (name: string, group: readonly number[] | null) =>
    group === null || group.some((lane) => matchesFaultTarget(name, run.indexes.trace.lane(lane)))
  return listEndOptions(run, (fault) => {
    if (fault.kind !== 'partition') return null
    const { a, b } = fault
    const separates = (near: string, far: string) =>
      (near !== '*' || peers !== null) && matches(near, lanes) && matches(far, peers)
    if (!separates(a, b) && !separates(b, a)) return null
    return a === '*' || b === '*'
      ? t('mapFaults.reconnect', { target: a === '*' ? b : a })
      : t('mapFaults.heal', { a, b })
  })
}

function createPartitionOption(
  run: MapFaultContext,
  label: string,
  near: readonly string[],
  far: readonly string[],
): MapFaultOption[] {
  const faults = near.flatMap((a) =>
    far.flatMap((b): Fault[] =>
      a === b ? [] : [{ kind: 'partition', a, b, ...getInterval(run) }],
    ),
  )
  return createOption(run, 'network', label, faults)
}

function listIsolationOptions(run: MapFaultContext, node: MapFaultNode): MapFaultOption[] {
  if (node.kind === 'database') return []
  const { trace, traffic } = run.indexes
  const lanes = getLanes(run, node)
  const heals = listHealOptions(run, lanes, null)
  if (!lanes.some((lane) => isRunning(run, lane))) return heals
  const ends = node.kind === 'broker' ? [0] : lanes
  const peers = new Set(
    traffic.all
      .flatMap(({ from, to }) => (ends.includes(from) ? to : ends.includes(to) ? from : []))
      .filter((lane) => !ends.includes(lane)),
  )
  const duration = formatFaultDuration(run.durationMs)
  const names = getNames(run, node)
  const connected = [...peers].filter((peer) => {
    const peerLanes = peer === 0 ? getLanes(run, { kind: 'broker' }) : [peer]
    return listHealOptions(run, lanes, peerLanes).length === 0
  })
  const listed = peers.size > maxListedPeers ? [] : connected
  return [
    ...heals,
    ...(connected.length > 0 && listed.length !== 1
      ? createPartitionOption(run, t('mapFaults.isolate', { duration }), names, ['*'])
      : []),
    ...listed.flatMap((lane) => {
      const peer = getLaneTargetName(trace, lane)
      const label = t('mapFaults.partitionFrom', { peer, duration })
      return createPartitionOption(run, label, names, [peer])
    }),
  ]
}

/** The events that identify a request, a published message, or a delivery on its link. */
const messageKinds: ReadonlySet<number> = new Set([
  EventKind.send,
  EventKind.arrive,
  EventKind.publish,
  EventKind.deliver,
])

/** Offers faults for the next message on a link, if there is one. */
function listMessageOptions(
  run: MapFaultContext,
  from: MapFaultNode,
  to: MapFaultNode,
): MapFaultOption[] {
  const { trace } = run.indexes
  const [senders, receivers] = [from, to].map(
    (node) => new Set(getLanes(run, node).map((lane) => trace.lane(lane).name)),
  )
  const queue = [from, to].map((node) => (node.kind === 'broker' ? node.queue : '')).find(Boolean)
  const start = getRow(run)
  for (let row = start + 1; row <= trace.count; row++) {
    if (!messageKinds.has(trace.kind(row)) || (queue && trace.name(row) !== queue)) continue
    const message = run.messages.at(row)
    if (message === null || message.after < start) continue
    if (!senders!.has(message.from) || !receivers!.has(message.to)) continue
    const { after, ...id } = message
    const isTaken = (fault: Fault) =>
      'from' in fault && fault.from === id.from && fault.to === id.to && fault.nth === id.nth
    if (run.planned.some(isTaken)) continue
    const atUs = trace.time(trace.kind(row) === EventKind.deliver ? Math.max(1, after) : row)
    const option = (label: string, fault: Fault): MapFaultOption => {
      return { group: 'message', label, faults: [fault], atUs }
    }
    const duration = formatFaultDuration(run.durationMs)
    return [
      option(t('mapFaults.drop'), { kind: 'drop', ...id }),
      option(t('mapFaults.duplicate'), { kind: 'duplicate', ...id }),
      option(t('mapFaults.delay', { duration }), { kind: 'delay', ...id, byMs: run.durationMs }),
    ]
  }
  return []
}
