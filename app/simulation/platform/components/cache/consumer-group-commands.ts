/** The commands for the consumer groups of a stream and their pending entries. */
import { createRefusal } from '../component-host.ts'
import {
  type Args,
  type CommandTable,
  countTrue,
  parseInt64,
  parseInteger,
  refuse,
  refuseUnavailable,
  toUpperCase,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'
import type { ConsumerGroup, PendingEntry, Stream } from './stream.ts'
import {
  formatEntry,
  formatStreamId,
  isStreamId,
  parseStreamBound,
  parseStreamId,
} from './stream-ids.ts'

interface StreamGroup {
  readonly stream: Stream
  readonly group: ConsumerGroup
}

interface GroupRead extends StreamGroup {
  readonly consumer: string
  /** Null reads new entries. An ID reads the consumer's pending entries after it. */
  readonly after: bigint | null
  readonly count: number
  readonly skipsAck: boolean
}

/** `XAUTOCLAIM` examines at most this many pending entries for each requested one. */
const attemptsPerClaim = 10

export function requireGroup(db: Keyspace, key: string, name: string, suffix = ''): StreamGroup {
  const stream = db.read(key, 'stream')
  const group = stream.groups.get(name)
  if (group !== undefined) return { stream, group }
  throw createRefusal(`NOGROUP No such key '${key}' or consumer group '${name}'${suffix}`)
}

function refuseMissingGroup(key: string, name: string): never {
  throw createRefusal(`NOGROUP No such consumer group '${name}' for key name '${key}'`)
}

function listPending({ pending }: ConsumerGroup, start = 0n, consumer?: string): PendingEntry[] {
  return [...pending.values()]
    .filter((it) => it.id >= start && (consumer === undefined || it.consumer === consumer))
    .sort((a, b) => (a.id < b.id ? -1 : 1))
}

const sortByName = <Value>(map: Map<string, Value>): [string, Value][] =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1))

/** Creates the consumer if necessary. */
function recordAttempt(
  db: Keyspace,
  { consumers }: ConsumerGroup,
  name: string,
  hasReceived = false,
): void {
  const activeAtMs = hasReceived ? db.nowMs : (consumers.get(name)?.activeAtMs ?? null)
  consumers.set(name, { seenAtMs: db.nowMs, activeAtMs })
}

/** Returns null if there are no new entries. A deleted pending entry has no fields. */
export function deliverEntries(db: Keyspace, read: GroupRead): unknown[] | null {
  const { stream, group, consumer, after, count, skipsAck } = read
  recordAttempt(db, group, consumer)
  if (after !== null) {
    return listPending(group, after + 1n, consumer)
      .slice(0, count)
      .map((pending) => {
        const entry = stream.find(pending.id)
        if (entry === undefined) return [formatStreamId(pending.id), null]
        pending.deliveredAtMs = db.nowMs
        pending.deliveries++
        return formatEntry(entry)
      })
  }
  const entries = stream.listAfter(group.lastId, count)
  for (const { id } of entries) {
    stream.advance(group, id)
    if (skipsAck) continue
    group.pending.set(id, { id, consumer, deliveredAtMs: db.nowMs, deliveries: 1 })
    recordAttempt(db, group, consumer, true)
  }
  return entries.length === 0 ? null : entries.map(formatEntry)
}

function manageGroup(db: Keyspace, [given, key, name, operand, ...rest]: Args): unknown {
  const action = given.toUpperCase()
  if (!/^(CREATE|DESTROY|SETID|(CREATE|DEL)CONSUMER)$/.test(action))
    refuseUnavailable(db, `The command XGROUP ${action}`)
  if ((operand === undefined) !== (action === 'DESTROY'))
    refuse(`wrong number of arguments for 'xgroup|${given.toLowerCase()}' command`)
  const option = rest.map(toUpperCase).find((it) => it !== 'MKSTREAM' || action !== 'CREATE')
  if (option !== undefined) refuseUnavailable(db, `The option ${option} of XGROUP ${action}`)
  const existing = db.use(key, 'stream')?.value as Stream | undefined
  if (existing === undefined && rest.length === 0)
    refuse(
      'The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
    )
  const parsePosition = () => ({
    lastId: operand === '$' ? (existing?.lastId ?? 0n) : parseStreamId(operand),
    entriesRead: null,
  })
  if (action === 'CREATE') {
    const created: ConsumerGroup = { ...parsePosition(), pending: new Map(), consumers: new Map() }
    if (existing?.groups.has(name))
      throw createRefusal('BUSYGROUP Consumer Group name already exists')
    db.write(key, 'stream').groups.set(name, created)
    return 'OK'
  }
  if (action === 'DESTROY') {
    db.readyKeys.add(key)
    return Number(existing!.groups.delete(name))
  }
  const group = existing!.groups.get(name) ?? refuseMissingGroup(key, name)
  if (action === 'SETID') {
    Object.assign(group, parsePosition())
    return 'OK'
  }
  if (action === 'DELCONSUMER') {
    group.consumers.delete(operand)
    return countTrue(listPending(group, 0n, operand), ({ id }) => group.pending.delete(id))
  }
  if (group.consumers.has(operand)) return 0
  recordAttempt(db, group, operand)
  return 1
}

function summarizePending(group: ConsumerGroup): unknown[] {
  const pending = listPending(group)
  if (pending.length === 0) return [0, null, null, null]
  const counts = new Map<string, number>()
  for (const { consumer } of pending) counts.set(consumer, (counts.get(consumer) ?? 0) + 1)
  const bounds = [pending[0]!.id, pending.at(-1)!.id].map(formatStreamId)
  return [pending.length, ...bounds, sortByName(counts).map((pair) => pair.map(String))]
}

function readPending(db: Keyspace, [key, name, ...given]: Args): unknown[] {
  const rest: string[] = given
  if (rest.length === 0) return summarizePending(requireGroup(db, key, name).group)
  const minIdleMs = /^idle$/i.test(rest[0]!) ? parseInteger(rest.splice(0, 2)[1] ?? '') : 0
  if (rest.length < 3 || rest.length > 4) refuse('syntax error')
  const count = Math.max(0, parseInteger(rest[2]!))
  const [start, end] = [parseStreamBound(rest[0]!, 'start'), parseStreamBound(rest[1]!, 'end')]
  return listPending(requireGroup(db, key, name).group, start, rest[3])
    .filter((it) => it.id <= end && measureIdleMs(db, it) >= minIdleMs)
    .slice(0, count)
    .map((it) => [formatStreamId(it.id), it.consumer, measureIdleMs(db, it), it.deliveries])
}

const measureIdleMs = (db: Keyspace, { deliveredAtMs }: PendingEntry): number =>
  Math.max(0, db.nowMs - deliveredAtMs)

/** Transfers the entries that `examine` receives, if they have been idle for long enough. */
function startClaim(
  db: Keyspace,
  [key, name, consumer, idleText]: Args,
  command: string,
  returnsIds: boolean,
) {
  const { stream, group } = requireGroup(db, key, name)
  const minIdleMs = parseInt64(idleText, `Invalid min-idle-time argument for ${command}`)
  const claimed: unknown[] = []
  const deleted: string[] = []
  recordAttempt(db, group, consumer)
  const examine = (pending: PendingEntry): void => {
    const entry = stream.find(pending.id)
    db.stats.examined++
    if (entry === undefined) {
      group.pending.delete(pending.id)
      deleted.push(formatStreamId(pending.id))
    } else if (measureIdleMs(db, pending) >= minIdleMs) {
      Object.assign(pending, { consumer, deliveredAtMs: db.nowMs })
      if (!returnsIds) pending.deliveries++
      recordAttempt(db, group, consumer, true)
      claimed.push(returnsIds ? formatStreamId(entry.id) : formatEntry(entry))
    }
  }
  return { group, claimed, deleted, examine }
}

function claim(db: Keyspace, args: Args): unknown[] {
  const returnsIds = /^justid$/i.test(args.at(-1)!)
  const ids = args.slice(4, returnsIds ? -1 : undefined)
  const option = ids.find((text) => !isStreamId(text))
  if (option !== undefined) refuseUnavailable(db, `The option ${option} of XCLAIM`)
  const { group, claimed, examine } = startClaim(db, args, 'XCLAIM', returnsIds)
  for (const text of ids) {
    const pending = group.pending.get(parseStreamId(text))
    if (pending !== undefined) examine(pending)
  }
  return claimed
}

function autoClaim(db: Keyspace, args: Args): unknown[] {
  const start = parseStreamBound(args[4]!, 'start')
  const options = ['', ...args.slice(5)].join(' ')
  if (!/^( count \S+| justid)*$/i.test(options)) refuse('syntax error')
  const count = Number(parseInt64(/count (\S+)/i.exec(options)?.[1] ?? '100', 'COUNT must be > 0'))
  if (count < 1) refuse('COUNT must be > 0')
  const { group, claimed, deleted, examine } = startClaim(
    db,
    args,
    'XAUTOCLAIM',
    /justid/i.test(options),
  )
  for (const [attempts, pending] of listPending(group, start).entries()) {
    const isFull =
      claimed.length + deleted.length === count || attempts === count * attemptsPerClaim
    if (isFull) return [formatStreamId(pending.id), claimed, deleted]
    examine(pending)
  }
  return ['0-0', claimed, deleted]
}

function describeGroups(db: Keyspace, [given, key, groupName]: Args): unknown[] {
  const subject = given.toUpperCase()
  if (subject !== 'GROUPS' && subject !== 'CONSUMERS')
    refuseUnavailable(db, `The command XINFO ${subject}`)
  const stream = db.peek(key) ? db.read(key, 'stream') : refuse('no such key')
  if (subject === 'GROUPS') {
    return sortByName(stream.groups).map(([name, group]) =>
      Object.entries({
        name,
        consumers: group.consumers.size,
        pending: group.pending.size,
        'last-delivered-id': formatStreamId(group.lastId),
        'entries-read': group.entriesRead,
        lag: stream.measureLag(group),
      }),
    )
  }
  const group = stream.groups.get(groupName) ?? refuseMissingGroup(key, groupName)
  return sortByName(group.consumers).map(([name, { seenAtMs, activeAtMs }]) =>
    Object.entries({
      name,
      pending: listPending(group, 0n, name).length,
      idle: db.nowMs - seenAtMs,
      inactive: activeAtMs === null ? -1 : db.nowMs - activeAtMs,
    }),
  )
}

export const consumerGroupCommands: CommandTable = {
  XGROUP: [3, manageGroup],
  XPENDING: [2, readPending],
  XCLAIM: [5, claim],
  XAUTOCLAIM: [5, autoClaim],
  XINFO: [2, describeGroups],
  XACK: [
    3,
    (db, [key, name, ...texts]) => {
      const group = db.read(key, 'stream').groups.get(name)
      if (group === undefined) return 0
      const ids = texts.map((text) => parseStreamId(text))
      return countTrue(ids, (id) => group.pending.delete(id))
    },
  ],
}
