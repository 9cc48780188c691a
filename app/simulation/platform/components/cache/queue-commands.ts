/** The commands that move an element between lists, or that wait for an element. */
import {
  type Args,
  Blocked,
  type Command,
  type CommandTable,
  parseDouble,
  refuse,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'

function parseTimeoutMs(seconds: string): number {
  const ms = Math.ceil(parseDouble(seconds, 'timeout is not a float or out of range') * 1000)
  if (ms < 0) refuse('timeout is negative')
  return ms < 2 ** 63 ? ms : refuse('timeout is out of range')
}

const isLeft = (side: string): boolean =>
  /^(left|right)$/i.test(side) ? /^l/i.test(side) : refuse('syntax error')

function popElements(db: Keyspace, key: string, fromLeft: boolean, count = 1): string[] {
  const list = db.write(key, 'list')
  return fromLeft ? list.splice(0, count) : list.splice(-count, count).reverse()
}

function popMember(db: Keyspace, key: string, isLowest: boolean): unknown[] {
  const set = db.write(key, 'zset')
  const rank = isLowest ? 0 : set.members.length - 1
  const { value, score } = set.deleteRange(rank, rank + 1)[0]!
  return [value, score]
}

function move(db: Keyspace, [source, destination, from, to]: Args): string | null {
  const [fromLeft, toLeft] = [isLeft(from), isLeft(to)]
  if (!db.use(source, 'list')) return null
  const target = db.write(destination, 'list')
  const [element] = popElements(db, source, fromLeft)
  target.splice(toLeft ? 0 : Infinity, 0, element)
  return element!
}

const moveRightToLeft = (db: Keyspace, [source, destination]: Args): string | null =>
  move(db, [source, destination, 'RIGHT', 'LEFT'])

const blockingMove = (length: number, run: typeof move): Command => [
  length,
  (db, args) => {
    const timeoutMs = parseTimeoutMs(args.at(-1)!)
    return run(db, args) ?? new Blocked('list', [args[0]], timeoutMs, args)
  },
]

const blockingPop = (type: 'list' | 'zset', fromStart: boolean): Command => [
  2,
  (db, args) => {
    const timeoutMs = parseTimeoutMs(args.at(-1)!)
    const keys = args.slice(0, -1)
    const key = keys.find((candidate) => db.use(candidate, type))
    if (key === undefined) return new Blocked(type, keys, timeoutMs, args)
    return [key, ...(type === 'list' ? popElements : popMember)(db, key, fromStart)]
  },
]

function popMany(db: Keyspace, args: string[], canBlock: boolean): unknown {
  const parsePositive = (text: string, name: string): number =>
    /^[1-9]\d*$/.test(text) ? Number(text) : refuse(`${name} should be greater than 0`)
  const rest = args.slice(Number(canBlock))
  const keys = rest.splice(0, parsePositive(rest.shift()!, 'numkeys'))
  if (!/^\w+( count \S+)?$/i.test(rest.join(' '))) refuse('syntax error')
  const [fromLeft, count] = [isLeft(rest[0]!), parsePositive(rest[2] ?? '1', 'count')]
  const blocked = canBlock ? new Blocked('list', keys, parseTimeoutMs(args[0]!), args) : null
  const key = keys.find((candidate) => db.use(candidate, 'list'))
  return key === undefined ? blocked : [key, popElements(db, key, fromLeft, count)]
}

export const queueCommands: CommandTable = {
  LMOVE: [4, move],
  RPOPLPUSH: [2, moveRightToLeft],
  LMPOP: [3, (db, args) => popMany(db, args, false)],
  BLMOVE: blockingMove(5, move),
  BRPOPLPUSH: blockingMove(3, moveRightToLeft),
  BLMPOP: [4, (db, args) => popMany(db, args, true)],
  BLPOP: blockingPop('list', true),
  BRPOP: blockingPop('list', false),
  BZPOPMIN: blockingPop('zset', true),
  BZPOPMAX: blockingPop('zset', false),
}
