/** Where tables lie: beneath the card of who has a database alone, or on a card of their own. */
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import type { Link, Party } from './layout/system.ts'
import { spareLines, type Tables } from './table-preview-lines.ts'

const mostRows = 6
/** More replicas than these share a card, and their disk is beneath it. */
const mostApart = 6

/** A database with a card of its own. */
export interface SharedDisk {
  readonly id: string
  readonly name: string
  /** Parties, and which of their replicas are connected, from 1. */
  readonly users: ReadonlyMap<string, readonly number[]>
  readonly tables: Tables
}

const prefix = 'disk:'

/** The database that a party of the map stands for; undefined for all others. */
export const databaseOn = (party: string): string | undefined =>
  party.startsWith(prefix) ? party.slice(prefix.length) : undefined

/** Databases with tables that several services use, or a few replicas of one. */
export function sharedDisks(
  readings: Readings,
  lanes: ReadonlyMap<string, readonly number[]>,
  { shapes, changes }: Tables,
): SharedDisk[] {
  const { trace } = readings
  const disks = new Map<string, Map<string, number[]>>()
  for (const [party, own] of lanes) {
    own.forEach((lane, i) => {
      const { database } = trace.lane(lane)
      if (database === undefined) return
      const users = disks.get(database) ?? new Map<string, number[]>()
      disks.set(database, users.set(party, [...(users.get(party) ?? []), i + 1]))
    })
  }
  return [...disks].flatMap(([name, users]) => {
    const [first] = users.values()
    const isShared = users.size > 1 || (first!.length > 1 && first!.length <= mostApart)
    const keepers = keepersOn(readings, name)
    const tables = { shapes: shapes.filter(({ service }) => keepers.has(service)), changes }
    return isShared && tables.shapes.length > 0 ? [{ id: prefix + name, name, users, tables }] : []
  })
}

/** Each of its users has a line to it. */
export const linksTo = ({ id, users }: SharedDisk): Link[] =>
  [...users].map(([from, replicas]) => ({
    from,
    to: id,
    between: replicas.map((replica) => [replica, 1]),
  }))

/** Services and instances whose tables may lie on a shared disk. */
export const keepersOn = ({ trace }: Readings, database: string): ReadonlySet<string> =>
  new Set(trace.lanes.flatMap((lane) => (lane.database === database ? [lane.service] : [])))

/** Its card has a name, and the tables of all who use it. */
export const diskParty = ({ id, name, tables }: SharedDisk): Party => ({
  id,
  name,
  kind: 'disk',
  ...rowsFor(tables),
})

/** Rows that the disk beneath an instance's card would like to have. */
export function ownRows({ trace }: Readings, lane: number, { shapes, changes }: Tables): Rows {
  const { name, service } = trace.lane(lane)
  const keeper = shapes.some((shape) => shape.service === name) ? name : service
  return rowsFor({ shapes: shapes.filter((shape) => shape.service === keeper), changes })
}

type Rows = Pick<Party, 'disk' | 'spare'>

/** One for a table's name and one for its tokens; more only where all have those. */
function rowsFor(tables: Tables): Rows {
  const disk = 2 * tables.shapes.length
  const spare = spareLines(tables).reduce((sum, lines) => sum + lines, 0)
  return disk > mostRows || spare === 0 ? { disk: Math.min(mostRows, disk) } : { disk, spare }
}
