/** Converts the arguments and replies of the methods for streams and consumer groups. */
import { toPairs } from '../../components/cache/command-arguments.ts'
import { readOptions } from '../component-connection.ts'
import {
  type DefineMethods,
  type Fields,
  listFlags,
  optional,
  stringify,
  toFields,
  toList,
} from './method-arguments.ts'

type RawEntry = [id: string, fields: string[] | null]

const listValues = (options: Fields, ...names: string[]): unknown[] =>
  names.flatMap((name) => (options[name] === undefined ? [] : [name, stringify(options[name])]))

const decodeEntries = (entries: RawEntry[] | null): object[] | null =>
  entries?.map(([id, fields]) => ({
    id,
    message: fields && Object.fromEntries(toPairs(fields, '')),
  })) ?? null

/** node-redis reads the streams into an object, which puts numeric names first. */
const decodeStreams = (reply: [string, RawEntry[]][] | null): object[] | null =>
  reply &&
  Object.entries(Object.fromEntries(reply)).map(([name, entries]) => ({
    name,
    messages: decodeEntries(entries),
  }))

const decodeMaps = (maps: [string, unknown][][]): object[] => maps.map(Object.fromEntries)

function encodeEntry(id: unknown, message: unknown, given: unknown): unknown[] {
  const { TRIM } = readOptions('xAdd', given, ['TRIM'])
  const names = ['strategy', 'strategyModifier', 'threshold', 'limit']
  const { strategy, strategyModifier, threshold, limit } = readOptions('xAdd', TRIM, names)
  return [
    ...(TRIM ? [strategy, ...optional(strategyModifier), stringify(threshold)] : []),
    ...listValues({ LIMIT: limit }, 'LIMIT'),
    ...[id, ...Object.entries(message as object).flat()],
  ]
}

function encodeRead(streams: unknown, options: Fields): unknown[] {
  const positions = toList(streams).map(toFields)
  return [
    ...[...listValues(options, 'COUNT', 'BLOCK'), ...listFlags(options, 'NOACK'), 'STREAMS'],
    ...[...positions.map(({ key }) => key), ...positions.map(({ id }) => id)],
  ]
}

export function defineStreamMethods(define: DefineMethods): void {
  define('xAdd', (key, id, message, given) => [key, ...encodeEntry(id, message, given)])
  define('xAddNoMkStream', (key, id, message, given) => [
    key,
    'NOMKSTREAM',
    ...encodeEntry(id, message, given),
  ])
  define('xLen', (key) => [key])
  define('xDel', (key, ids) => [key, ...toList(ids)])
  define('xTrim', (key, strategy, threshold, given) => {
    const options = readOptions('xTrim', given, ['strategyModifier', 'LIMIT'])
    const limit = options.strategyModifier === '~' ? listValues(options, 'LIMIT') : []
    return [key, strategy, ...optional(options.strategyModifier), stringify(threshold), ...limit]
  })
  define(
    'xRange xRevRange',
    (key, from, to, given) => [
      key,
      from,
      to,
      ...listValues(readOptions('xRange', given, ['COUNT']), 'COUNT'),
    ],
    decodeEntries,
  )
  define(
    'xRead',
    (streams, given) => encodeRead(streams, readOptions('xRead', given, ['COUNT', 'BLOCK'])),
    decodeStreams,
  )
  defineGroupMethods(define)
  definePendingMethods(define)
}

function defineGroupMethods(define: DefineMethods): void {
  define('xGroupCreate', (key, group, id, given) => [
    ...['CREATE', key, group, id],
    ...listFlags(readOptions('xGroupCreate', given, ['MKSTREAM']), 'MKSTREAM'),
  ])
  define('xGroupDestroy', (key, group) => ['DESTROY', key, group])
  for (const action of ['SetId', 'CreateConsumer', 'DelConsumer']) {
    define(`xGroup${action}`, (key, group, operand) => [action.toUpperCase(), key, group, operand])
  }
  define(
    'xReadGroup',
    (group, consumer, streams, given) => [
      ...['GROUP', group, consumer],
      ...encodeRead(streams, readOptions('xReadGroup', given, ['COUNT', 'BLOCK', 'NOACK'])),
    ],
    decodeStreams,
  )
  define('xInfoGroups', (key) => ['GROUPS', key], decodeMaps)
  define('xInfoConsumers', (key, group) => ['CONSUMERS', key, group], decodeMaps)
}

function definePendingMethods(define: DefineMethods): void {
  define('xAck', (key, group, ids) => [key, group, ...toList(ids)])
  define(
    'xPending',
    (key, group) => [key, group],
    ([pending, firstId, lastId, counts]: [number, unknown, unknown, string[][] | null]) => ({
      ...{ pending, firstId, lastId },
      consumers:
        counts?.map(([name, count]) => ({ name, deliveriesCounter: Number(count) })) ?? null,
    }),
  )
  define(
    'xPendingRange',
    (key, group, from, to, count, given) => {
      const options = readOptions('xPendingRange', given, ['IDLE', 'consumer'])
      const range = [from, to, stringify(count), ...optional(options.consumer)]
      return [key, group, ...listValues(options, 'IDLE'), ...range]
    },
    (rows: unknown[][]) =>
      rows.map(([id, consumer, millisecondsSinceLastDelivery, deliveriesCounter]) => ({
        id,
        consumer,
        millisecondsSinceLastDelivery,
        deliveriesCounter,
      })),
  )
  for (const suffix of ['', 'JustId']) {
    const flags = suffix ? ['JUSTID'] : []
    const decode = (claimed: RawEntry[]): unknown => (suffix ? claimed : decodeEntries(claimed))
    define(
      `xClaim${suffix}`,
      (key, group, consumer, idleMs, ids) => [
        key,
        group,
        consumer,
        stringify(idleMs),
        ...toList(ids),
        ...flags,
      ],
      decode,
    )
    define(
      `xAutoClaim${suffix}`,
      (key, group, consumer, idleMs, start, given) => {
        const options = readOptions('xAutoClaim', given, ['COUNT'])
        const count = options.COUNT ? listValues(options, 'COUNT') : []
        return [key, group, consumer, stringify(idleMs), start, ...count, ...flags]
      },
      ([nextId, claimed, deletedMessages]: [string, RawEntry[], string[]]) => ({
        nextId,
        messages: decode(claimed),
        deletedMessages,
      }),
    )
  }
}
