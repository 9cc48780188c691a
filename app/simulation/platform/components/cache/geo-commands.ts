/** The commands for geographic indexes, which are sorted sets of geohashes. */
import type { SortedSet } from './collections.ts'
import {
  type Args,
  type CommandTable,
  parseDouble,
  parseInteger,
  refuse,
  takeFlags,
  toUpperCase,
} from './command-arguments.ts'
import {
  type Coordinates,
  decodeGeohash,
  encodeGeohash,
  listCoveringRanges,
  maxLatitude,
  measureDistanceM,
} from './geohash.ts'
import type { Keyspace } from './keyspace.ts'
import { addMembers } from './sorted-set-commands.ts'

const metersPerUnit = new Map(Object.entries({ m: 1, km: 1000, mi: 1609.34, ft: 0.3048 }))

const parseUnit = (unit: string): number =>
  metersPerUnit.get(unit.toLowerCase()) ??
  refuse('unsupported unit provided. please use M, KM, FT, MI')

function parseCoordinates([x = '', y = '']: readonly string[]): Coordinates {
  const [longitude, latitude] = [parseDouble(x), parseDouble(y)]
  if (Math.abs(longitude) <= 180 && Math.abs(latitude) <= maxLatitude)
    return { longitude, latitude }
  return refuse(`invalid longitude,latitude pair ${longitude.toFixed(6)},${latitude.toFixed(6)}`)
}

function findPosition({ scores }: SortedSet, member: string): Coordinates | null {
  const hash = scores.get(member)
  return hash === undefined ? null : decodeGeohash(hash)
}

const roundDistance = (distance: number): number => Number(distance.toFixed(4))

function search(db: Keyspace, [key, origin, ...args]: Args): unknown[] {
  const set = db.read(key, 'zset')
  const from = /^FROMMEMBER$/i.test(origin) ? args.shift()! : parseCoordinates(args.splice(0, 2))
  const rest = args.map(toUpperCase)
  const isBox = rest.shift() === 'BYBOX'
  const sizes = rest.splice(0, isBox ? 2 : 1).map((size) => parseDouble(size))
  if (sizes.some((size) => size < 0)) {
    refuse(isBox ? 'height or width cannot be negative' : 'radius cannot be negative')
  }
  const unitM = parseUnit(rest.shift() ?? '')
  const [halfWidthM = 0, halfHeightM = halfWidthM] = sizes.map((it) => (it * unitM) / sizes.length)
  const countAt = rest.indexOf('COUNT')
  const count = countAt < 0 ? Infinity : parseInteger(rest[countAt + 1] ?? '')
  if (count <= 0) refuse('COUNT must be > 0')
  if (set.members.length === 0) return []
  const center =
    typeof from === 'string'
      ? (findPosition(set, from) ?? refuse('could not decode requested zset member'))
      : from
  const isInBox = ({ longitude, latitude }: Coordinates): boolean =>
    measureDistanceM(center, { longitude: center.longitude, latitude }) <= halfHeightM &&
    measureDistanceM({ longitude: center.longitude, latitude }, { longitude, latitude }) <=
      halfWidthM

  const acceptsAny = rest.includes('ANY')
  const found: { member: string; distanceM: number; hash: number; position: Coordinates }[] = []
  for (const [start, end] of listCoveringRanges(center, halfWidthM, halfHeightM)) {
    for (let i = set.countWhile(({ score }) => score < start); i < set.members.length; i++) {
      const { value: member, score: hash } = set.members[i]!
      if (hash >= end || (acceptsAny && found.length === count)) break
      db.stats.examined++
      const position = decodeGeohash(hash)
      const distanceM = measureDistanceM(center, position)
      if (isBox ? isInBox(position) : distanceM <= halfWidthM) {
        found.push({ member, distanceM, hash, position })
      }
    }
  }
  if (rest.includes('DESC')) found.sort((a, b) => b.distanceM - a.distanceM)
  else if (rest.includes('ASC') || (countAt >= 0 && !acceptsAny)) {
    found.sort((a, b) => a.distanceM - b.distanceM)
  }
  const matches = found.slice(0, count)
  if (!rest.some((option) => option.startsWith('WITH'))) return matches.map(({ member }) => member)
  return matches.map(({ member, distanceM, hash, position }) => ({
    member,
    ...(rest.includes('WITHDIST') && { distance: roundDistance(distanceM / unitM) }),
    ...(rest.includes('WITHHASH') && { hash }),
    ...(rest.includes('WITHCOORD') && { coordinates: position }),
  }))
}

export const geoCommands: CommandTable = {
  GEOADD: [
    4,
    (db, [key, ...rest]) => {
      const flags = takeFlags(rest, ['NX', 'XX', 'CH'])
      if (rest.length % 3 !== 0) refuse('syntax error')
      const members = Array.from({ length: rest.length / 3 }, (_, i) => ({
        score: encodeGeohash(parseCoordinates(rest.slice(3 * i, 3 * i + 2))),
        value: rest[3 * i + 2]!,
      }))
      return addMembers(db.write(key, 'zset'), members, flags)
    },
  ],
  GEOPOS: [
    1,
    (db, [key, ...members]) => {
      const set = db.read(key, 'zset')
      return members.map((member) => findPosition(set, member))
    },
  ],
  GEODIST: [
    3,
    (db, [key, first, second, unit]) => {
      const unitM = parseUnit(unit ?? 'm')
      const set = db.read(key, 'zset')
      const [from, to] = [findPosition(set, first), findPosition(set, second)]
      return from && to && roundDistance(measureDistanceM(from, to) / unitM)
    },
  ],
  GEOSEARCH: [6, search],
}
