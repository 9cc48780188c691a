/** Which system a run is of: who has a card on the map, and who sends whom anything. */
import type { Lane } from '../../../app/trace/format.ts'
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import { diskParty, linksTo, ownRows, sharedDisks } from './disks.ts'
import type { End } from './layout/message-path.ts'
import type { Link, Party, System } from './layout/system.ts'
import type { Tables } from './table-preview-lines.ts'

/** Values a card would like to show, besides the line that runs. */
const mostValues = 4
/** Partitions that a log's card shows one by one. */
export const mostPartitions = 8

/** Lanes by party: a service's replicas, or a load. */
export type Lanes = ReadonlyMap<string, readonly number[]>

/** Id of a service or load on the map; where there are places, of its part at one of them. */
export const idOf = ({ kind, service, place = '' }: Lane): string =>
  `${kind}:${service}${place === '' ? '' : ` ${place}`}`
/** Id of a topic or queue of the broker. */
export const queueId = (name: string): string => `queue:${name}`
/** Where messages end that were tried too often. */
const dead = '.dead'

/** Lanes of each service, its replicas in the order of their numbers; loads too. */
export function lanesOf(readings: Readings): Lanes {
  const groups = new Map<string, number[]>()
  for (const number of readings.lanes.shown) {
    const lane = readings.trace.lane(number)
    if (lane.kind === 'broker' || lane.kind === 'database') continue
    groups.set(idOf(lane), [...(groups.get(idOf(lane)) ?? []), number])
  }
  for (const lanes of groups.values()) lanes.sort((a, b) => a - b)
  return groups
}

/** Services that nothing came to or went from in a whole run: its variant does without them. */
export function apartIn(readings: Readings): ReadonlySet<string> {
  const ends = readings.traffic.all.flatMap(({ from, to }) => [from, to])
  const met = new Set(ends.map((lane) => idOf(readings.trace.lane(lane))))
  return new Set([...lanesOf(readings).keys()].filter((id) => !met.has(id)))
}

/** The system as far as the run has shown it. `tables` are those its services made. */
export function systemOf(readings: Readings, tables: Tables): System {
  const lanes = lanesOf(readings)
  const messages = linksOf(readings, lanes)
  const queues = [...new Set(messages.flatMap(({ from, to }) => [from, to]))].filter(
    (id) => !lanes.has(id),
  )
  const disks = sharedDisks(readings, lanes, tables)
  const parties = new Map<string, Party>()
  for (const [id, own] of lanes) {
    const { service, kind, place } = readings.trace.lane(own[0]!)
    const name = place === undefined || place === service ? service : `${service} ${place}`
    if (kind !== 'service') parties.set(id, { id, name, kind: 'load', place })
    else {
      const values = Math.max(...own.map((lane) => readings.values.countOf(lane)))
      const isShared = disks.some(({ users }) => users.has(id))
      const rows = isShared ? { disk: 0 } : ownRows(readings, own[0]!, tables)
      const lines = 1 + Math.min(mostValues, values)
      parties.set(id, { id, name, kind, place, replicas: own.length, lines, ...rows })
    }
  }
  for (const id of queues) parties.set(id, queueParty(readings, id))
  for (const disk of disks) parties.set(disk.id, diskParty(disk))
  const links = [...messages, ...disks.flatMap(linksTo)]
  return { parties: inFlow([...parties.values()], links, busiest(readings)), links }
}

/** The card of a log has a line for each partition, that of a bound queue one for its bindings. */
function queueParty({ partitions, bindings }: Readings, id: string): Party {
  const name = id.slice('queue:'.length)
  const party: Party = { id, name, kind: 'queue' }
  const lines = Math.min(mostPartitions, partitions.countOf(name))
  if (lines > 0) return { ...party, size: { w: 150, h: 28 + 16 * lines } }
  const type = bindings.types.get(name)
  if (type !== undefined) return { ...party, size: { w: 112, h: 58 } }
  const by = bindings.of(name)
  if (by === '') return party
  return { ...party, size: { w: Math.min(170, Math.round(by.length * 6.3 + 14)), h: 74 } }
}

function linksOf(readings: Readings, lanes: Lanes): Link[] {
  const links = new Map<string, { from: string; to: string; between: [number, number][] }>()
  const add = (from: End, to: End) => {
    const key = `${from.party} ${to.party}`
    const link = links.get(key) ?? { from: from.party, to: to.party, between: [] }
    link.between.push([from.replica, to.replica])
    links.set(key, link)
  }
  const queues = new Set<string>()
  for (const { from, to, name } of readings.traffic.all) {
    const ends = [from, to].map((lane) => endOf(readings, lanes, lane, name))
    if (from === 0 || to === 0) queues.add(name)
    if (from !== to) add(ends[0]!, ends[1]!)
  }
  for (const { exchange, to } of readings.bindings.all) {
    add({ party: queueId(exchange), replica: 1 }, { party: queueId(to), replica: 1 })
  }
  for (const name of queues) {
    const alive = name.slice(0, -dead.length)
    if (!name.endsWith(dead) || !queues.has(alive)) continue
    add({ party: queueId(alive), replica: 1 }, { party: queueId(name), replica: 1 })
  }
  return [...links.values()]
}

/** The place of a lane on the map; the broker's is that of the topic or queue. */
export function endOf(readings: Readings, lanes: Lanes, lane: number, name: string): End {
  const found = readings.trace.lane(lane)
  if (lane === 0 || found.kind === 'broker') return { party: queueId(name), replica: 1 }
  const party = idOf(found)
  return { party, replica: (lanes.get(party)?.indexOf(lane) ?? 0) + 1 }
}

/** Requests by load. */
function busiest({ traffic, trace }: Readings): ReadonlyMap<string, number> {
  const sent = new Map<string, number>()
  for (const { from, count } of traffic.all) {
    const id = idOf(trace.lane(from))
    sent.set(id, (sent.get(id) ?? 0) + count)
  }
  return sent
}

/** In the order in which messages first reach them: along the links, the busiest load first. */
function inFlow(
  parties: readonly Party[],
  links: readonly Link[],
  sent: ReadonlyMap<string, number>,
): Party[] {
  const order = parties
    .filter(({ kind }) => kind === 'load')
    .map(({ id }) => id)
    .sort((a, b) => (sent.get(b) ?? 0) - (sent.get(a) ?? 0))
  const add = (id: string) => {
    if (!order.includes(id)) order.push(id)
  }
  for (let i = 0; i < order.length; i++) {
    for (const { from, to } of links) if (from === order[i]) add(to)
  }
  for (const { id } of parties) add(id)
  const byId = new Map(parties.map((party) => [party.id, party]))
  return order.flatMap((id) => byId.get(id) ?? [])
}
