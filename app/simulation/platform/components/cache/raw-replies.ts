/** Converts replies between the form in which the client returns them and that of the protocol. */
import type { ScoredMember } from './collections.ts'
import type { Coordinates } from './geohash.ts'

interface GeoMatch {
  readonly member: string
  readonly distance?: number
  readonly hash?: number
  readonly coordinates?: Coordinates
}

const statusCommands = /^(PING|TYPE|FLUSHALL|P?SETEX|H?MSET|LTRIM|XGROUP)$/

/** Formats a score or a script's numeric argument as Redis does. */
export function formatDouble(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  if (Number.isInteger(value) && Math.abs(value) <= 2 ** 62) return String(BigInt(value))
  const [mantissa, exponentText] = value.toExponential().split('e') as [string, string]
  const digits = mantissa.replace(/\D/g, '').length
  const exponent = Number(exponentText)
  const zeros = exponent - digits + 1
  if (zeros >= 0 && zeros < 8) return mantissa.replace('.', '') + '0'.repeat(zeros)
  return zeros < 0 && (zeros > -7 || Math.abs(exponent) < 4) ? String(value) : value.toExponential()
}

/**
 * `sendCommand` uses version 3 of the protocol. Scripts use version 2, which has no maps and no
 * floating-point numbers, and they receive a status as a table.
 */
export function toRawReply(
  name: string,
  args: readonly string[],
  reply: unknown,
  version: 2 | 3,
): unknown {
  if (reply === null) return null
  const isFlat = version === 2
  const double = (value: number) => (isFlat ? formatDouble(value) : value)
  const point = ({ longitude, latitude }: Coordinates) => [double(longitude), double(latitude)]
  if (name === 'ZSCORE' || name === 'ZINCRBY') return double(reply as number)
  if (name === 'GEODIST') return (reply as number).toFixed(4)
  if (!Array.isArray(reply)) {
    const isPlainSet = name === 'SET' && !args.slice(2).some((option) => /^get$/i.test(option))
    const isStatus = isPlainSet || (statusCommands.test(name) && typeof reply === 'string')
    return isFlat && isStatus ? { ok: reply } : reply
  }
  const map = (pairs: [string, unknown][]) => (isFlat ? pairs.flat() : Object.fromEntries(pairs))
  if (name === 'HGETALL' || (name.startsWith('XREAD') && !isFlat)) return map(reply)
  if (name === 'XINFO') return reply.map(map)
  if (name.startsWith('BZPOP')) return reply.with(2, double(reply[2]))
  if (name === 'GEOPOS') return reply.map((position) => position && point(position))
  if (typeof reply[0] !== 'object') return reply
  if (name === 'GEOSEARCH') {
    return reply.map(({ member, distance, hash, coordinates }: GeoMatch) =>
      [member, distance?.toFixed(4), hash, coordinates && point(coordinates)].filter(
        (field) => field !== undefined,
      ),
    )
  }
  if (name[0] !== 'Z') return reply
  const pairs = reply.map(({ value, score }: ScoredMember) => [value, double(score)])
  return isFlat || args.length === 1 ? pairs.flat() : pairs
}

/** Converts a real server's reply in version 3 of the protocol, whose maps are arrays of pairs. */
export function fromRawReply(name: string, args: readonly string[], reply: unknown): unknown {
  const toPoint = ([x, y]: unknown[]): Coordinates => ({
    longitude: Number(x),
    latitude: Number(y),
  })
  if (name === 'GEODIST' && typeof reply === 'string') return Number(reply)
  if (!Array.isArray(reply) || reply.length === 0) return reply
  if (name === 'GEOPOS') return reply.map((position) => position && toPoint(position))
  const rows = name.startsWith('ZPOP') && args.length === 1 ? [reply] : reply
  if (!Array.isArray(rows[0])) return reply
  if (name[0] === 'Z') return rows.map(([value, score]): ScoredMember => ({ value, score }))
  if (name !== 'GEOSEARCH') return reply
  return rows.map(
    ([member, ...fields]): GeoMatch => ({
      member,
      ...(typeof fields[0] === 'string' && { distance: Number(fields.shift()) }),
      ...(typeof fields[0] === 'number' && { hash: fields.shift() }),
      ...(fields.length > 0 && { coordinates: toPoint(fields[0]) }),
    }),
  )
}
