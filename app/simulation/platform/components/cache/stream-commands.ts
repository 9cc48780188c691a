/** The commands that add, remove, and read the entries of streams. */
import {
  type Args,
  Blocked,
  type Command,
  type CommandTable,
  countTrue,
  parseInt64,
  parseInteger,
  refuse,
  refuseUnavailable,
} from './command-arguments.ts'
import { deliverEntries, requireGroup } from './consumer-group-commands.ts'
import type { Keyspace } from './keyspace.ts'
import type { Stream } from './stream.ts'
import {
  formatEntry,
  formatStreamId,
  maxStreamId,
  parseStreamBound,
  parseStreamId,
} from './stream-ids.ts'

const unavailableOptions = /^(KEEPREF|DELREF|ACKED|IDMP|IDMPAUTO|CLAIM|MAXCOUNT|MAXSIZE)$/i
const defaultTrimLimit = 10_000

/** Removes and returns the first argument in uppercase if it matches. */
function takeOption(db: Keyspace, args: string[], pattern: RegExp): string | undefined {
  const option = args[0]?.toUpperCase() ?? ''
  if (unavailableOptions.test(option)) refuseUnavailable(db, `The stream option ${option}`)
  return pattern.test(option) ? args.shift() && option : undefined
}
const takeValue = (args: string[]): string => args.shift() ?? refuse('syntax error')

/** Returns a function that trims a stream and counts the removed entries. */
function takeTrim(db: Keyspace, args: string[]): ((stream: Stream) => number) | undefined {
  const strategy = takeOption(db, args, /^(MAXLEN|MINID)$/)
  if (strategy === undefined) return undefined
  const isApproximate = takeOption(db, args, /^[~=]$/) === '~'
  const threshold = (strategy === 'MINID' ? parseStreamId : parseInt64)(takeValue(args))
  if (threshold < 0n) refuse('The MAXLEN argument must be >= 0.')
  const hasLimit = takeOption(db, args, /^LIMIT$/)
  const limit = hasLimit ? parseInteger(takeValue(args)) : defaultTrimLimit
  if (limit < 0) refuse('The LIMIT argument must be >= 0.')
  if (hasLimit && !isApproximate)
    refuse('syntax error, LIMIT cannot be used without the special ~ option')
  return (stream) => {
    const { entries } = stream
    let count =
      strategy === 'MINID'
        ? stream.countBefore(threshold)
        : Math.max(0, entries.length - Number(threshold))
    if (isApproximate) {
      count = Math.min(count, limit || Infinity)
      while (count > 0 && entries[count]?.node === entries[count - 1]!.node) count--
    }
    stream.remove(0, count)
    db.stats.examined += count
    return count
  }
}

function addEntry(db: Keyspace, [key, ...rest]: Args): string | null {
  let mustExist = takeOption(db, rest, /^NOMKSTREAM$/)
  const trim = takeTrim(db, rest)
  mustExist ??= takeOption(db, rest, /^NOMKSTREAM$/)
  const [text = '*', ...fields] = rest
  let id = parseStreamId(text === '*' ? String(db.nowMs) : text.replace(/-\*$/, '-0'))
  if (fields.length === 0 || fields.length % 2 === 1)
    refuse("wrong number of arguments for 'xadd' command")
  const isGenerated = text.endsWith('*')
  if (id === 0n && !isGenerated) refuse('The ID specified in XADD must be greater than 0-0')
  if (!db.use(key, 'stream') && mustExist) return null
  const stream = db.write(key, 'stream')
  const next = stream.lastId + 1n
  if (next > maxStreamId)
    refuse('The stream has exhausted the last possible ID, unable to add more items')
  if (id < next) {
    if (text === '*' || (isGenerated && id >> 64n === next >> 64n)) id = next
    else refuse('The ID specified in XADD is equal or smaller than the target stream top item')
  }
  stream.add(id, fields)
  trim?.(stream)
  return formatStreamId(id)
}

const readRange = (isReversed: boolean): Command => [
  3,
  (db, [key, from, to, ...rest]) => {
    const start = parseStreamBound(isReversed ? to : from, 'start')
    const end = parseStreamBound(isReversed ? from : to, 'end')
    const count = takeOption(db, rest, /^COUNT$/) ? parseInteger(takeValue(rest)) : Infinity
    if (rest.length > 0) refuse('syntax error')
    const stream = db.read(key, 'stream')
    if (count <= 0 && db.peek(key)) return null
    const entries = stream.entries.slice(stream.countBefore(start), stream.countBefore(end + 1n))
    return (isReversed ? entries.reverse() : entries).slice(0, count).map(formatEntry)
  },
]

function parseRead(db: Keyspace, args: Args, isGroupRead: boolean) {
  const rest = [...args]
  const options = { count: Infinity, blockMs: -1, skipsAck: false, names: [] as string[] }
  const known = isGroupRead ? /^(COUNT|BLOCK|GROUP|NOACK)$/ : /^(COUNT|BLOCK)$/
  while (!takeOption(db, rest, /^STREAMS$/)) {
    const option = takeOption(db, rest, known) ?? refuse('syntax error')
    if (option === 'NOACK') options.skipsAck = true
    else if (option === 'GROUP') options.names = rest.splice(0, 2)
    else if (option === 'COUNT')
      options.count = Math.max(0, parseInteger(takeValue(rest))) || Infinity
    else {
      options.blockMs = Number(
        parseInt64(takeValue(rest), 'timeout is not an integer or out of range'),
      )
      if (options.blockMs < 0) refuse('timeout is negative')
    }
  }
  if (rest.length === 0) refuse('syntax error')
  if (rest.length % 2 === 1) {
    const [name, ids] = isGroupRead ? ['xreadgroup', "ID or '>'"] : ['xread', "ID, '+', or '$'"]
    refuse(`Unbalanced '${name}' list of streams: for each stream key an ${ids} must be specified.`)
  }
  return { ...options, keys: rest.splice(0, rest.length / 2), ids: rest }
}

/** A page is null if its stream has nothing to report. */
function finishRead(
  db: Keyspace,
  { keys, blockMs }: ReturnType<typeof parseRead>,
  pages: (unknown[] | null)[],
  args: string[],
): unknown {
  const reply = pages.flatMap((page, index) => (page === null ? [] : [[keys[index], page]]))
  for (const page of pages) db.stats.examined += page?.length ?? 0
  if (reply.length > 0) return reply
  return blockMs < 0 ? null : new Blocked('stream', keys, blockMs, args)
}

function readStreams(db: Keyspace, args: Args): unknown {
  const read = parseRead(db, args, false)
  // A waiting command keeps the position that `$` had when the command arrived.
  const repeated = args.slice(0, -read.ids.length)
  const pages = read.ids.map((text, index) => {
    const stream = db.read(read.keys[index]!, 'stream')
    if (text === '>')
      refuse(
        'The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
      )
    const beforeLast = (stream.entries.at(-1)?.id ?? 1n) - 1n
    const after = text === '$' ? stream.lastId : text === '+' ? beforeLast : parseStreamId(text)
    repeated.push(text === '$' ? formatStreamId(after) : text)
    const entries = stream.listAfter(after, read.count)
    return entries.length === 0 ? null : entries.map(formatEntry)
  })
  return finishRead(db, read, pages, repeated)
}

function readAsGroup(db: Keyspace, args: Args): unknown {
  const read = parseRead(db, args, true)
  const [name = refuse('Missing GROUP option for XREADGROUP'), consumer = ''] = read.names
  const sources = read.ids.map((text, index) => {
    const found = requireGroup(db, read.keys[index]!, name, ' in XREADGROUP with GROUP option')
    if (text === '$' || text === '+')
      refuse(
        `The ${text} ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The ${text} ID would just return an empty result set.`,
      )
    return { ...found, after: text === '>' ? null : parseStreamId(text) }
  })
  const pages = sources.map((source) => deliverEntries(db, { ...read, ...source, consumer }))
  return finishRead(db, read, pages, args)
}

export const streamCommands: CommandTable = {
  XADD: [4, addEntry],
  XLEN: [1, (db, [key]) => db.read(key, 'stream').entries.length],
  XRANGE: readRange(false),
  XREVRANGE: readRange(true),
  XREAD: [3, readStreams],
  XREADGROUP: [6, readAsGroup],
  XDEL: [
    2,
    (db, [key, ...texts]) => {
      if (!db.use(key, 'stream')) return 0
      const ids = texts.map((text) => parseStreamId(text))
      return countTrue(ids, (id) => db.write(key, 'stream').delete(id))
    },
  ],
  XTRIM: [
    3,
    (db, [key, ...rest]) => {
      const trim = takeTrim(db, rest)
      if (trim === undefined || takeOption(db, rest, /./)) refuse('syntax error')
      return db.use(key, 'stream') ? trim(db.write(key, 'stream')) : 0
    },
  ],
}
