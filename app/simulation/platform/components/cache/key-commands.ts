/** The commands for keys, expiry, strings, and counters. */
import {
  type Args,
  addDoubles,
  addIntegers,
  type Command,
  type CommandTable,
  countTrue,
  parseDouble,
  parseInt64,
  parseInteger,
  refuse,
  refuseUnavailable,
  toPairs,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'

/** `unit` is `EX`, `PX`, `EXAT`, or `PXAT`. */
const toDeadlineMs = (db: Keyspace, unit: string, amount: number): number =>
  (unit.endsWith('AT') ? 0 : db.nowMs) + amount * (unit[0] === 'E' ? 1000 : 1)

function parseDeadlineMs(db: Keyspace, unit: string, text: string, command: string): number {
  const amount = parseInteger(text)
  if (amount <= 0) refuse(`invalid expire time in '${command}' command`)
  return toDeadlineMs(db, unit, amount)
}

const peekString = (db: Keyspace, key: string): string | null =>
  (db.use(key, 'string')?.value as string | undefined) ?? null

function set(db: Keyspace, [key, value, ...options]: Args): string | null {
  let expiresAtMs: number | undefined = Infinity
  let isAllowed = (): boolean => true
  let returnsOld = false
  const chosen = new Map<string, string>()
  while (options.length > 0) {
    const option = options.shift()!.toUpperCase()
    const group = option === 'GET' ? option : /^(NX|XX|IF)/.test(option) ? 'condition' : 'expiry'
    if ((chosen.get(group) ?? option) !== option) refuse('syntax error')
    chosen.set(group, option)
    const mustExist = option === 'XX'
    if (option === 'GET') returnsOld = true
    else if (option === 'KEEPTTL') expiresAtMs = undefined
    else if (option === 'NX' || mustExist) isAllowed = () => !!db.peek(key) === mustExist
    else {
      const operand = options.shift() ?? refuse('syntax error')
      if (/^[EP]X(AT)?$/.test(option)) expiresAtMs = parseDeadlineMs(db, option, operand, 'set')
      else if (option === 'IFEQ') isAllowed = () => peekString(db, key) === operand
      else if (option === 'IFNE') isAllowed = () => peekString(db, key) !== operand
      else refuseUnavailable(db, `The option ${option} of SET`)
    }
  }
  const old = returnsOld ? db.readString(key) : null
  if (!isAllowed()) return old
  db.writeString(key, value, expiresAtMs)
  return returnsOld ? old : 'OK'
}

function increment(db: Keyspace, key: string, amount: bigint): number {
  const sum = addIntegers(parseInt64(peekString(db, key) ?? '0'), amount)
  db.writeString(key, String(sum))
  return Number(sum)
}

const expire = (unit: string): Command => [
  2,
  (db, [key, amount, option]) => {
    const mode = option?.toUpperCase()
    const deadlineMs = toDeadlineMs(db, unit, parseInteger(amount))
    if (mode !== undefined && !/^(NX|XX|GT|LT)$/.test(mode)) refuse(`Unsupported option ${mode}`)
    const entry = db.use(key)
    if (entry === undefined) return 0
    const old = entry.expiresAtMs
    if (mode === (old === Infinity ? 'XX' : 'NX')) return 0
    if ((mode === 'GT' && deadlineMs <= old) || (mode === 'LT' && deadlineMs >= old)) return 0
    db.markModified(key)
    if (deadlineMs <= db.nowMs) db.delete(key)
    else entry.expiresAtMs = deadlineMs
    return 1
  },
]

function getTtl(db: Keyspace, key: string, unitMs: number): number {
  const entry = db.peek(key)
  if (entry === undefined) return -2
  return entry.expiresAtMs === Infinity ? -1 : Math.round((entry.expiresAtMs - db.nowMs) / unitMs)
}

/** Converts a pattern with `*`, `?`, `[…]`, and backslash escapes. */
export function compileGlob(pattern: string): RegExp {
  const quote = (text: string) => text.replace(/[^\w-]/g, (it) => (it > '~' ? it : `\\${it}`))
  const source = pattern.replace(/\\(.)|\[(\^?)([^\]]*)\]|\*+|./gs, (token, escaped, not, set) => {
    if (set !== undefined) return `[${not}${quote(set)}]`
    return token[0] === '*' ? '.*' : token === '?' ? '.' : quote(escaped ?? token)
  })
  try {
    return new RegExp(`^${source}$`, 's')
  } catch {
    return refuse(`invalid pattern '${pattern}'`)
  }
}

function scan(db: Keyspace, [cursor, ...rest]: Args): [string, string[]] {
  if (!/^\d+$/.test(cursor)) refuse('invalid cursor')
  const options = new Map(toPairs(rest, 'scan').map(([name, value]) => [name.toUpperCase(), value]))
  for (const name of options.keys()) {
    if (name !== 'COUNT' && name !== 'MATCH') refuseUnavailable(db, `The option ${name} of SCAN`)
  }
  const count = parseInteger(options.get('COUNT') ?? '10')
  if (count < 1) refuse('syntax error')
  const pattern = compileGlob(options.get('MATCH') ?? '*')
  const remaining = db
    .list()
    .map(({ key }) => ({ key, position: db.order.locate(key) }))
    .filter(({ position }) => position >= Number(cursor))
    .sort((a, b) => a.position - b.position)
  // Redis returns whole buckets, so a page can exceed COUNT.
  const next = remaining.findIndex(
    ({ position }, i) => i >= count && position % 4 > 0 && position > remaining[i - 1]!.position,
  )
  const page = next < 0 ? remaining : remaining.slice(0, next)
  db.stats.examined += page.length
  const keys = page.map(({ key }) => key).filter((key) => pattern.test(key))
  return [String(remaining[next]?.position ?? 0), keys]
}

const setWithExpiry = (unit: string, command: string): Command => [
  3,
  (db, [key, amount, value]) => {
    db.writeString(key, value, parseDeadlineMs(db, unit, amount, command))
    return 'OK'
  },
]
const deleteKeys: Command = [1, (db, keys) => countTrue(keys, (key) => db.delete(key))]

export const keyCommands: CommandTable = {
  PING: [0, () => 'PONG'],
  TIME: [0, ({ nowUs }) => [String(Math.floor(nowUs / 1e6)), String(nowUs % 1e6)]],
  DEL: deleteKeys,
  UNLINK: deleteKeys,
  DELEX: [
    1,
    (db, [key, option, expected]) => {
      const condition = option?.toUpperCase()
      if (condition === undefined || !db.peek(key)) return Number(db.delete(key))
      if (condition !== 'IFEQ' && condition !== 'IFNE') {
        refuseUnavailable(db, `The option ${condition} of DELEX`)
      }
      if (db.peek(key)!.type !== 'string') {
        refuse('Key should be of string type if conditions are specified')
      }
      return Number((peekString(db, key) === expected) === (condition === 'IFEQ') && db.delete(key))
    },
  ],
  EXISTS: [1, (db, keys) => countTrue(keys, (key) => db.peek(key) !== undefined)],
  TYPE: [1, (db, [key]) => db.peek(key)?.type ?? 'none'],
  DBSIZE: [0, (db) => db.list().length],
  FLUSHALL: [
    0,
    (db) => {
      for (const { key } of db.list()) db.stats.examined += Number(db.delete(key))
      return 'OK'
    },
  ],
  KEYS: [1, (db, [pattern]) => scan(db, ['0', 'MATCH', pattern, 'COUNT', String(2 ** 53)])[1]],
  SCAN: [1, scan],
  EXPIRE: expire('EX'),
  PEXPIRE: expire('PX'),
  EXPIREAT: expire('EXAT'),
  PEXPIREAT: expire('PXAT'),
  TTL: [1, (db, [key]) => getTtl(db, key, 1000)],
  PTTL: [1, (db, [key]) => getTtl(db, key, 1)],
  PERSIST: [
    1,
    (db, [key]) => {
      const entry = db.use(key)
      if (entry === undefined || entry.expiresAtMs === Infinity) return 0
      entry.expiresAtMs = Infinity
      db.markModified(key)
      return 1
    },
  ],
  GET: [1, (db, [key]) => db.readString(key)],
  GETDEL: [
    1,
    (db, [key]) => {
      const value = db.readString(key)
      db.delete(key)
      return value
    },
  ],
  GETSET: [2, (db, [key, value]) => set(db, [key, value, 'GET'] as never)],
  GETEX: [
    1,
    (db, [key, option, amount]) => {
      const unit = option?.toUpperCase()
      const value = db.readString(key)
      if (value === null || unit === undefined) return value
      if (!/^([EP]X(AT)?|PERSIST)$/.test(unit)) refuse('syntax error')
      const deadlineMs = unit === 'PERSIST' ? Infinity : parseDeadlineMs(db, unit, amount, 'getex')
      if (deadlineMs !== db.peek(key)!.expiresAtMs) db.writeString(key, value, deadlineMs)
      return value
    },
  ],
  MGET: [
    1,
    (db, keys) =>
      keys.map((key) =>
        (db.peek(key)?.type ?? 'string') === 'string' ? db.readString(key) : null,
      ),
  ],
  SET: [2, set],
  SETNX: [2, (db, [key, value]) => Number(set(db, [key, value, 'NX'] as never) !== null)],
  SETEX: setWithExpiry('EX', 'setex'),
  PSETEX: setWithExpiry('PX', 'psetex'),
  MSET: [
    2,
    (db, args) => {
      for (const [key, value] of toPairs(args, 'mset')) db.writeString(key, value, Infinity)
      return 'OK'
    },
  ],
  INCR: [1, (db, [key]) => increment(db, key, 1n)],
  DECR: [1, (db, [key]) => increment(db, key, -1n)],
  INCRBY: [2, (db, [key, amount]) => increment(db, key, parseInt64(amount))],
  DECRBY: [2, (db, [key, amount]) => increment(db, key, -parseInt64(amount))],
  INCRBYFLOAT: [
    2,
    (db, [key, amount]) => {
      const sum = addDoubles(parseDouble(peekString(db, key) ?? '0'), parseDouble(amount))
      db.writeString(key, sum)
      return sum
    },
  ],
}
