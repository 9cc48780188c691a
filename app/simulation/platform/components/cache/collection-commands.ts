/** The commands for hashes, sets, and lists. */

import { MemberSet } from './collections.ts'
import {
  type Args,
  addDoubles,
  addIntegers,
  type Command,
  type CommandTable,
  countTrue,
  parseCount,
  parseDouble,
  parseInt64,
  parseInteger,
  toPairs,
  toSlice,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'

const readHash = (db: Keyspace, key: string) => db.read(key, 'hash').fields
const readSet = (db: Keyspace, key: string) => db.read(key, 'set').fields

function listFields(db: Keyspace, key: string): [field: string, value: string][] {
  const hash = db.read(key, 'hash')
  return hash.list(db.order).map((field) => [field, hash.fields.get(field)!])
}

const deleteFields = (type: 'hash' | 'set'): Command => [
  2,
  (db, [key, ...fields]) => {
    const map = db.write(key, type)
    return countTrue(fields, (field) => map.delete(field))
  },
]

const push = (side: 'left' | 'right'): Command => [
  2,
  (db, [key, ...elements]) => {
    const list = db.write(key, 'list')
    for (const element of elements) list.splice(side === 'left' ? 0 : Infinity, 0, element)
    return list.elements.length
  },
]

const pop = (side: 'left' | 'right'): Command => [
  1,
  (db, [key, countText]) => {
    const count = parseCount(countText ?? '1')
    const list = db.write(key, 'list')
    const { length } = list.elements
    if (length === 0) return null
    const removed = list.splice(side === 'left' ? 0 : Math.max(0, length - count), count)
    if (countText === undefined) return removed[0]
    return side === 'left' ? removed : removed.reverse()
  },
]

function setFields(db: Keyspace, [key, ...rest]: Args): number {
  const pairs = toPairs(rest, 'hset')
  const hash = db.write(key, 'hash')
  return countTrue(pairs, ([field, value]) => hash.set(field, value))
}

export const collectionCommands: CommandTable = {
  HSET: [3, setFields],
  HMSET: [
    3,
    (db, args) => {
      setFields(db, args)
      return 'OK'
    },
  ],
  HSETNX: [
    3,
    (db, [key, field, value]) => {
      const hash = db.write(key, 'hash')
      return Number(!hash.fields.has(field) && hash.set(field, value))
    },
  ],
  HGET: [2, (db, [key, field]) => readHash(db, key).get(field) ?? null],
  HMGET: [
    2,
    (db, [key, ...fields]) => {
      const hash = readHash(db, key)
      return fields.map((field) => hash.get(field) ?? null)
    },
  ],
  HGETALL: [1, (db, [key]) => listFields(db, key)],
  HKEYS: [1, (db, [key]) => listFields(db, key).map(([field]) => field)],
  HVALS: [1, (db, [key]) => listFields(db, key).map(([, value]) => value)],
  HLEN: [1, (db, [key]) => readHash(db, key).size],
  HEXISTS: [2, (db, [key, field]) => Number(readHash(db, key).has(field))],
  HDEL: deleteFields('hash'),
  HINCRBY: [
    3,
    (db, [key, field, text]) => {
      const amount = parseInt64(text)
      const hash = db.write(key, 'hash')
      const old = parseInt64(hash.fields.get(field) ?? '0', 'hash value is not an integer')
      const sum = addIntegers(old, amount)
      hash.set(field, String(sum))
      return Number(sum)
    },
  ],
  HINCRBYFLOAT: [
    3,
    (db, [key, field, text]) => {
      const amount = parseDouble(text)
      const hash = db.write(key, 'hash')
      const old = parseDouble(hash.fields.get(field) ?? '0', 'hash value is not a float')
      hash.set(field, addDoubles(old, amount))
      return hash.fields.get(field)
    },
  ],
  SADD: [
    2,
    (db, [key, ...members]) => {
      const set = db.write(key, 'set')
      return countTrue(members, (member) => set.add(member))
    },
  ],
  SREM: deleteFields('set'),
  SCARD: [1, (db, [key]) => readSet(db, key).size],
  SMEMBERS: [1, (db, [key]) => [...db.read(key, 'set').list(db.order)]],
  SISMEMBER: [2, (db, [key, member]) => Number(readSet(db, key).has(member))],
  SMISMEMBER: [
    2,
    (db, [key, ...members]) => {
      const set = readSet(db, key)
      return members.map((member) => Number(set.has(member)))
    },
  ],
  SPOP: [
    1,
    (db, [key]) => {
      const set = db.write(key, 'set')
      const member = [...set.fields.keys()][db.random.below(set.fields.size)] ?? null
      if (member !== null) set.delete(member)
      return member
    },
  ],
  SINTER: [
    1,
    (db, keys) => {
      const sets = keys
        .map((key) => db.read(key, 'set'))
        .sort((a, b) => a.fields.size - b.fields.size)
      db.stats.examined += sets[0]!.fields.size * sets.length
      return sets[0]!.list(db.order).filter((member) => sets.every((set) => set.fields.has(member)))
    },
  ],
  SUNION: [
    1,
    (db, keys) => {
      const union = new MemberSet()
      for (const { fields, encoding } of keys.map((key) => db.read(key, 'set'))) {
        if (encoding !== 'intset') union.encoding = 'hashtable'
        for (const member of fields.keys()) union.add(member)
        db.stats.examined += fields.size
      }
      return union.list(db.order)
    },
  ],
  LPUSH: push('left'),
  RPUSH: push('right'),
  LPOP: pop('left'),
  RPOP: pop('right'),
  LLEN: [1, (db, [key]) => db.read(key, 'list').elements.length],
  LINDEX: [2, (db, [key, index]) => db.read(key, 'list').elements.at(parseInteger(index)) ?? null],
  LREM: [
    3,
    (db, [key, countText, element]) => {
      const count = parseInteger(countText)
      const list = db.write(key, 'list')
      db.stats.examined += list.elements.length
      const matches = list.elements.flatMap((it, index) => (it === element ? index : []))
      const removed = count > 0 ? matches.slice(0, count) : matches.slice(count)
      for (const index of removed.reverse()) list.splice(index, 1)
      return removed.length
    },
  ],
  LRANGE: [
    3,
    (db, [key, start, stop]) => {
      const bounds = [parseInteger(start), parseInteger(stop)] as const
      const { elements } = db.read(key, 'list')
      return elements.slice(...toSlice(...bounds, elements.length))
    },
  ],
  LTRIM: [
    3,
    (db, [key, start, stop]) => {
      const bounds = [parseInteger(start), parseInteger(stop)] as const
      const list = db.write(key, 'list')
      list.isModified = list.elements.length > 0
      const [from, to] = toSlice(...bounds, list.elements.length)
      db.stats.examined += list.splice(to, Infinity).length + list.splice(0, from).length
      return 'OK'
    },
  ],
}
