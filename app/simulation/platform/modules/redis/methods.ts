/** Converts the arguments of each method of the `redis` client to those of its command. */
import { readOptions } from '../component-connection.ts'
import {
  type Fields,
  listFlags,
  optional,
  type RedisMethod,
  stringify,
  toFields,
  toList,
} from './method-arguments.ts'
import { defineStreamMethods } from './stream-methods.ts'

/** Returns the value of an option such as `condition`, or its older form such as `NX: true`. */
const choose = (options: Fields, option: string, ...flags: string[]): unknown[] =>
  optional(options[option] ?? listFlags(options, ...flags)[0])

function flattenPairs(pairs: unknown): unknown[] {
  if (Array.isArray(pairs) || pairs instanceof Map) return [...pairs].flat()
  return typeof pairs === 'object' && pairs !== null ? Object.entries(pairs).flat() : [pairs]
}

const expiryUnits = ['EX', 'PX', 'EXAT', 'PXAT']
const setOptions = ['expiration', 'condition', 'matchValue', 'GET', 'NX', 'XX', 'KEEPTTL']

function encodeExpiration(options: Fields): unknown[] {
  const { expiration } = options
  if (expiration !== undefined) {
    const { type, value } = toFields(expiration)
    return [expiration, type].includes('KEEPTTL') ? ['KEEPTTL'] : [type, stringify(value)]
  }
  const unit = expiryUnits.find((name) => options[name] !== undefined)
  return unit === undefined ? listFlags(options, 'KEEPTTL') : [unit, stringify(options[unit])]
}

function encodeRange(name: string, key: unknown, from: unknown, to: unknown, given: unknown) {
  const names = name.includes('ByScore') ? ['LIMIT'] : ['BY', 'REV', 'LIMIT']
  const options = readOptions(name, given, names)
  const { offset, count } = toFields(options.LIMIT)
  return [
    ...[key, stringify(from), stringify(to)],
    ...(options.BY === 'SCORE' || options.BY === 'LEX' ? [`BY${options.BY}`] : []),
    ...listFlags(options, 'REV'),
    ...(options.LIMIT ? ['LIMIT', stringify(offset), stringify(count)] : []),
    ...(name.endsWith('WithScores') ? ['WITHSCORES'] : []),
  ]
}

function encodeGeoSearch(key: unknown, from: unknown, by: unknown, given: unknown): unknown[] {
  const { SORT, COUNT } = readOptions('geoSearch', given, ['SORT', 'COUNT'])
  const { longitude, latitude } = toFields(from)
  const { radius, width, height, unit } = toFields(by)
  const count = typeof COUNT === 'object' ? toFields(COUNT) : { value: COUNT }
  return [
    ...(typeof from === 'string' ? ['FROMMEMBER', from] : ['FROMLONLAT', longitude, latitude]),
    ...(width === undefined ? ['BYRADIUS', radius, unit] : ['BYBOX', width, height, unit]),
    ...optional(SORT),
    ...(COUNT ? ['COUNT', count.value, ...listFlags(count, 'ANY')] : []),
  ]
    .map(stringify)
    .toSpliced(0, 0, key)
}

const methods = new Map<string, RedisMethod>()

/** A method's command is its name without a suffix that selects a subcommand or a variant. */
const methodSuffix =
  /(?<=Pop.*)Count$|With(Scores)?$|JustId$|(?<=^(script|x(Add|Group|Info|Pending))).*/

function define(names: string, encode: RedisMethod['encode'], decode?: RedisMethod['decode']) {
  for (const name of names.split(' ')) {
    const command = name.replace(methodSuffix, '').toUpperCase()
    methods.set(name, { command, encode, ...(decode && { decode }) })
  }
}

define('ping time dbSize flushAll', () => [])
define('type keys ttl pTTL persist get getDel incr decr hKeys hVals hLen', (key) => [key])
define('sCard sMembers sPop lPop rPop lLen zCard', (key) => [key])
define('del unlink exists mGet sInter sUnion', toList)
define('publish getSet setNX hGet hExists sIsMember zScore zRank zRevRank', (key, member) => [
  key,
  member,
])
define('hmGet hDel sAdd sRem smIsMember lPush rPush zRem geoPos', (key, members) => [
  key,
  ...toList(members),
])
define('lIndex incrBy decrBy incrByFloat', (key, amount) => [key, stringify(amount)])
define('lPopCount rPopCount zPopMinCount zPopMaxCount', (key, count) => [key, stringify(count)])
define('lRem setEx pSetEx zIncrBy', (key, amount, value) => [key, stringify(amount), value])
define('hIncrBy hIncrByFloat', (key, field, amount) => [key, field, stringify(amount)])
define('hSetNX', (key, field, value) => [key, field, value])
define('lRange lTrim zCount zRemRangeByScore zRemRangeByRank', (key, from, to) => [
  key,
  stringify(from),
  stringify(to),
])
for (const [names, unitMs] of [
  ['expire expireAt', 1000],
  ['pExpire pExpireAt', 1],
] as const) {
  define(names, (key, time, mode) => [
    key,
    stringify(time instanceof Date ? Math.floor(time.getTime() / unitMs) : time),
    ...optional(mode),
  ])
}
define('set', (key, value, given) => {
  const options = readOptions('set', given, [...setOptions, ...expiryUnits])
  return [
    ...[key, stringify(value), ...encodeExpiration(options)],
    ...choose(options, 'condition', 'NX', 'XX'),
    ...optional(options.matchValue),
    ...listFlags(options, 'GET'),
  ]
})
define('getEx', (key, given) => {
  const options = readOptions('getEx', given, ['type', 'value', 'PERSIST', ...expiryUnits])
  if (options.PERSIST || options.type === 'PERSIST') return [key, 'PERSIST']
  return [key, ...encodeExpiration(options.type ? { expiration: options } : options)]
})
define('eval evalSha', (script, given) => {
  const { keys = [], arguments: args = [] } = readOptions('eval', given, ['keys', 'arguments'])
  return [script, String(toList(keys).length), ...toList(keys), ...toList(args)]
})
define('scriptLoad', (script) => ['LOAD', script])
define('scriptExists', (hashes) => ['EXISTS', ...toList(hashes)])
define('scriptFlush', () => ['FLUSH'])
define('mSet', flattenPairs)
define('delEx', (key, given) => {
  const { condition, matchValue } = readOptions('delEx', given, ['condition', 'matchValue'])
  return given === undefined ? [key] : [key, condition, matchValue]
})
define(
  'scan',
  (cursor, given) => {
    const options = Object.entries(readOptions('scan', given, ['MATCH', 'COUNT']))
    return [
      cursor,
      ...options
        .filter(([, value]) => value)
        .flat()
        .map(stringify),
    ]
  },
  ([cursor, keys]: [string, string[]]) => ({ cursor, keys }),
)
define('hSet', (key, fields, value) => [
  key,
  ...(typeof fields === 'object' ? flattenPairs(fields) : [fields, value]).map(stringify),
])
define('hGetAll', (key) => [key], Object.fromEntries)
define('zAdd', (key, members, given) => {
  const names = ['condition', 'comparison', 'CH', 'NX', 'XX', 'LT', 'GT']
  const options = readOptions('zAdd', given, names)
  return [
    ...[key, ...choose(options, 'condition', 'NX', 'XX')],
    ...[...choose(options, 'comparison', 'LT', 'GT'), ...listFlags(options, 'CH')],
    ...toList(members).flatMap((it) => [stringify(toFields(it).score), toFields(it).value]),
  ]
})
for (const name of ['zRange', 'zRangeWithScores', 'zRangeByScore', 'zRangeByScoreWithScores']) {
  define(name, (key, from, to, options) => encodeRange(name, key, from, to, options))
}
define(
  'zPopMin zPopMax',
  (key) => [key],
  (members: unknown[]) => members[0] ?? null,
)
define('geoAdd', (key, members, given) => {
  const options = readOptions('geoAdd', given, ['condition', 'CH', 'NX', 'XX'])
  return [
    ...[key, ...choose(options, 'condition', 'NX', 'XX'), ...listFlags(options, 'CH')],
    ...toList(members)
      .map(toFields)
      .flatMap((it) => [stringify(it.longitude), stringify(it.latitude), it.member]),
  ]
})
define('geoDist', (key, first, second, unit) => [key, first, second, ...optional(unit)])
define('geoSearch', encodeGeoSearch)
define('geoSearchWith', (key, from, by, replyWith, options) => [
  ...encodeGeoSearch(key, from, by, options),
  ...toList(replyWith),
])

const encodeBlockingPop = (keys: unknown, seconds: unknown) => [...toList(keys), stringify(seconds)]
function encodePopMany(keys: unknown, side: unknown, given: unknown): unknown[] {
  const { COUNT } = readOptions('lmPop', given, ['COUNT'])
  const count = COUNT === undefined ? [] : ['COUNT', stringify(COUNT)]
  return [String(toList(keys).length), ...toList(keys), side, ...count]
}
define(
  'blPop brPop',
  encodeBlockingPop,
  (reply: string[] | null) => reply && { key: reply[0], element: reply[1] },
)
define(
  'bzPopMin bzPopMax',
  encodeBlockingPop,
  (reply: unknown[] | null) => reply && { key: reply[0], value: reply[1], score: reply[2] },
)
define('lmPop', encodePopMany)
define('blmPop', (seconds, keys, side, options) => [
  stringify(seconds),
  ...encodePopMany(keys, side, options),
])
define('rPopLPush', (source, target) => [source, target])
define('brPopLPush', (source, target, seconds) => [source, target, stringify(seconds)])
define('lMove', (source, target, from, to) => [source, target, from, to])
define('blMove', (source, target, from, to, seconds) => [
  source,
  target,
  from,
  to,
  stringify(seconds),
])
defineStreamMethods(define)

export const redisMethods: ReadonlyMap<string, RedisMethod> = methods
