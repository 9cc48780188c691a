/** The commands for sorted sets. */
import type { ScoredMember, SortedSet } from './collections.ts'
import {
  type Args,
  type Command,
  type CommandTable,
  countTrue,
  parseCount,
  parseDouble,
  parseInteger,
  refuse,
  refuseUnavailable,
  takeFlags,
  toPairs,
  toSlice,
  toUpperCase,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'

/** Returns the bounds of a slice of a set's members. */
type MemberRange = (set: SortedSet) => [start: number, end: number]

function parseScoreRange(min: string, max: string): MemberRange {
  const parse = (text: string) => parseDouble(text.replace(/^\(/, ''), 'min or max is not a float')
  const [low, high] = [parse(min), parse(max)]
  return (set) => {
    const start = set.countWhile(({ score }) => score < low || (min[0] === '(' && score === low))
    const end = set.countWhile(({ score }) => score < high || (max[0] !== '(' && score === high))
    return [start, Math.max(start, end)]
  }
}

function parseRankRange(start: string, stop: string, isReversed = false): MemberRange {
  const bounds = [parseInteger(start), parseInteger(stop)] as const
  return ({ members: { length } }) => {
    const [from, to] = toSlice(...bounds, length)
    return isReversed ? [length - to, length - from] : [from, to]
  }
}

/** Adds members as `ZADD` does with the given flags, and returns its reply. */
export function addMembers(set: SortedSet, members: ScoredMember[], flags: string[]): number {
  return countTrue(members, ({ value, score }) => {
    const old = set.scores.get(value)
    if (flags.includes(old === undefined ? 'XX' : 'NX') || old === score) return false
    if (old !== undefined && flags.includes(score > old ? 'LT' : 'GT')) return false
    set.set(value, score)
    return old === undefined || flags.includes('CH')
  })
}

function readRange(db: Keyspace, [key, from, to, ...rest]: Args): unknown[] {
  const options = rest.map(toUpperCase)
  const isReversed = options.includes('REV')
  const isByScore = options.includes('BYSCORE')
  const limitAt = options.indexOf('LIMIT')
  const [offset = 0, count = -1] =
    limitAt < 0 ? [] : options.slice(limitAt + 1, limitAt + 3).map(parseInteger)
  if (options.includes('BYLEX')) refuseUnavailable(db, 'The option BYLEX')
  if (!/^( (REV|BYSCORE|WITHSCORES|LIMIT \S+ \S+))*$/.test(['', ...options].join(' '))) {
    refuse('syntax error')
  }
  if (count !== -1 && !isByScore) {
    refuse('syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX')
  }
  const range = isByScore
    ? parseScoreRange(isReversed ? to : from, isReversed ? from : to)
    : parseRankRange(from, to, isReversed)
  const set = db.read(key, 'zset')
  const [start, end] = range(set)
  const skipped = isByScore ? offset : 0
  if (skipped < 0) return []
  const length = Math.max(0, Math.min(end - start - skipped, count < 0 ? Infinity : count))
  const withScores = options.includes('WITHSCORES')
  return Array.from({ length }, (_, i) => {
    const member = set.members[isReversed ? end - 1 - skipped - i : start + skipped + i]!
    return withScores ? member : member.value
  })
}

const removeRange = (parse: (from: string, to: string) => MemberRange): Command => [
  3,
  (db, [key, from, to]) => {
    const range = parse(from, to)
    const set = db.write(key, 'zset')
    const { length } = set.deleteRange(...range(set))
    db.stats.examined += length
    return length
  },
]

const pop = (side: 'min' | 'max'): Command => [
  1,
  (db, [key, countText]) => {
    const count = parseCount(countText ?? '1')
    const set = db.write(key, 'zset')
    const { length } = set.members
    if (side === 'min') return set.deleteRange(0, count)
    return set.deleteRange(Math.max(0, length - count), length).reverse()
  },
]

export const sortedSetCommands: CommandTable = {
  ZADD: [
    3,
    (db, [key, ...rest]) => {
      const flags = takeFlags(rest, ['NX', 'XX', 'GT', 'LT', 'CH', 'INCR'])
      if (flags.includes('INCR')) refuseUnavailable(db, 'The option INCR of ZADD')
      if (rest.length === 0 || rest.length % 2 === 1) refuse('syntax error')
      if (countTrue(flags, (flag) => /NX|GT|LT/.test(flag)) > 1) {
        refuse('GT, LT, and/or NX options at the same time are not compatible')
      }
      const pairs = toPairs(rest, 'zadd')
      const members = pairs.map(([score, value]) => ({ value, score: parseDouble(score) }))
      return addMembers(db.write(key, 'zset'), members, flags)
    },
  ],
  ZINCRBY: [
    3,
    (db, [key, text, member]) => {
      const amount = parseDouble(text)
      const set = db.write(key, 'zset')
      const score = (set.scores.get(member) ?? 0) + amount
      if (Number.isNaN(score)) refuse('resulting score is not a number (NaN)')
      set.set(member, score)
      return score
    },
  ],
  ZREM: [
    2,
    (db, [key, ...members]) => {
      const set = db.write(key, 'zset')
      return countTrue(members, (member) => set.delete(member))
    },
  ],
  ZCARD: [1, (db, [key]) => db.read(key, 'zset').members.length],
  ZSCORE: [2, (db, [key, member]) => db.read(key, 'zset').scores.get(member) ?? null],
  ZRANK: [2, (db, [key, member]) => db.read(key, 'zset').getRank(member)],
  ZREVRANK: [
    2,
    (db, [key, member]) => {
      const set = db.read(key, 'zset')
      const rank = set.getRank(member)
      return rank === null ? null : set.members.length - 1 - rank
    },
  ],
  ZCOUNT: [
    3,
    (db, [key, min, max]) => {
      const [start, end] = parseScoreRange(min, max)(db.read(key, 'zset'))
      return end - start
    },
  ],
  ZRANGE: [3, readRange],
  ZRANGEBYSCORE: [3, (db, args) => readRange(db, [...args, 'BYSCORE'])],
  ZREVRANGE: [3, (db, args) => readRange(db, [...args, 'REV'])],
  ZREVRANGEBYSCORE: [3, (db, args) => readRange(db, [...args, 'BYSCORE', 'REV'])],
  ZREMRANGEBYSCORE: removeRange(parseScoreRange),
  ZREMRANGEBYRANK: removeRange(parseRankRange),
  ZPOPMIN: pop('min'),
  ZPOPMAX: pop('max'),
}
