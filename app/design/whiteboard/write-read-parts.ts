/** The code of the parts that serve reads from a copy, and of the eviction of such a copy. */
import { findKeyExpression } from './board-lookup.ts'
import type { Hop } from './board-types.ts'
import { listEvictedCaches, listHopStops } from './check-route.ts'
import { formatList, indent } from './code-snippets.ts'
import type { KitStep } from './kit-types.ts'
import { inMemory } from './part-catalog.ts'
import type { StopWriter } from './stop-writer.ts'
import { formatCacheClient } from './write-support.ts'

/** Returns the template literal that builds a cache's key from the input of `step`. */
function formatKey(read: string, { key }: Hop, step: KitStep): string {
  const values = key!.split(', ').map((field) => {
    const expression = findKeyExpression(step, field)!
    return `\${${step.kind === 'effect' ? expression.replace(/\binput\b/g, 'item') : expression}}`
  })
  return `\`${read}:${values.join(':')}\``
}

export function writeCache(writer: StopWriter): void {
  if (writer.stop.hop.store === inMemory) writeMemoryCache(writer)
  else writeSharedCache(writer)
}

/** A write, or a read within a transaction, cannot use the result of another request. */
function writeMiss(writer: StopWriter, lines: string[]): string[] {
  const { step, prefix, stop, own } = writer
  if (step.kind !== 'read' || own.takesTx) return lines
  const reads = `${prefix}${stop.hop.store === inMemory ? 'Memory' : ''}Misses`
  writer.addCode('', [`const ${reads} = new Map<string, Promise<${step.resultType}>>()`])
  return [`return combineMisses(${reads}, key, async () => {`, ...lines.map(indent), '})']
}

function writeSharedCache(writer: StopWriter): void {
  const { step, stop, context } = writer
  const { hop } = stop
  const client = formatCacheClient(context.board, hop.store!, 'key')
  const isSharded = context.board.system.caches![hop.store!]!.shards !== undefined
  const cache = isSharded ? 'shard' : client
  const [fallback, outcome] =
    hop.onOutage === 'skip' ? ['.catch(() => null)', 'continues without it'] : ['', 'fails']
  writer.define(`Cache-aside. If the cache is down, the request ${outcome}.`, [
    `const key = ${formatKey(step.name, hop, step)}${writer.mark('key')}`,
    isSharded && `const shard = ${client}`,
    `const cached = await ${cache}.get(key)${fallback}${writer.mark('onOutage')}`,
    'if (cached !== null) return JSON.parse(cached)',
    '',
    ...writeMiss(writer, [
      '// The TTL starts before the read, so a delayed write to',
      '// the cache cannot extend the life of an old value.',
      `const expiresAt = Date.now() + ${hop.ttlMs}${writer.mark('ttlMs')}`,
      `const rows = await ${writer.proceed()}`,
      'if (rows.length > 0) {',
      '  const value = JSON.stringify(rows)',
      "  const expiration = { type: 'PXAT', value: expiresAt } as const",
      `  ${cache}.set(key, value, { expiration }).catch(logError)${writer.mark('store')}`,
      '}',
      'return rows',
    ]),
  ])
}

function writeMemoryCache(writer: StopWriter): void {
  const { step, stop, prefix } = writer
  const { hop } = stop
  const memory = `${prefix}Memory`
  const entry = `{ rows: ${step.resultType}; expiresAt: number }`
  writer.addCode('A Map keeps insertion order, so its first key is the least recently used one.', [
    `const ${memory} = new Map<string, ${entry}>()${writer.mark('store')}`,
  ])
  writer.define('An LRU cache. Each instance has its own, and loses it in a crash.', [
    `const key = ${formatKey(step.name, hop, step)}${writer.mark('key')}`,
    `const entry = ${memory}.get(key)`,
    `${memory}.delete(key)`,
    'if (entry !== undefined && entry.expiresAt > Date.now()) {',
    `  ${memory}.set(key, entry)`,
    '  return entry.rows',
    '}',
    '',
    ...writeMiss(writer, [
      '// The TTL starts before the read, because the data can',
      '// change at any time after that.',
      `const expiresAt = Date.now() + ${hop.ttlMs}${writer.mark('ttlMs')}`,
      `const rows = await ${writer.proceed()}`,
      `if (rows.length > 0) ${memory}.set(key, { rows, expiresAt })`,
      `if (${memory}.size > ${hop.maxEntries}) {${writer.mark('maxEntries')}`,
      `  const [oldest] = ${memory}.keys()`,
      `  ${memory}.delete(oldest!)`,
      '}',
      'return rows',
    ]),
  ])
}

export function writeEvict(writer: StopWriter): void {
  const { step, stop, context } = writer
  const read = stop.hop.read!
  const isEffect = step.kind === 'effect'
  // Behind these parts, an error makes the work run again, so the eviction must not hide it.
  const isRepeated = listHopStops(context.route).some(
    ({ hop, index }) => index < stop.index && ['outbox', 'queue', 'log'].includes(hop.part),
  )
  const deletions = listEvictedCaches(context, stop).map(({ hop }) => {
    const key = formatKey(read, hop, step)
    const deletion =
      hop.store === inMemory
        ? formatList(`${read}Memory.delete(`, [key], ')', isEffect ? 4 : 2)
        : `await ${formatCacheClient(context.board, hop.store!, key)}.del(${key})${isRepeated ? '' : '.catch(logError)'}`
    return (isEffect ? indent(deletion) : deletion) + writer.mark('read')
  })
  writer.define(`Deletes the cached result of ${read} afterward.`, [
    `${isEffect ? '' : 'const rows = '}await ${writer.proceed()}`,
    isEffect && 'for (const item of items) {',
    ...new Set(deletions),
    isEffect ? '}' : 'return rows',
  ])
}

export function writeReplica(writer: StopWriter): void {
  const { next, stop } = writer
  const { maxLagMs, onMiss } = stop.hop
  const isLimited = maxLagMs !== 'unlimited'
  const confirms = onMiss === 'primary'
  const comment = `Reads from a replica, and from the primary if the replica
    fails${isLimited ? ' or lags' : ''}. An empty result is
    ${confirms ? 'checked on the primary, because the row may be new' : 'final'}.`
  const [lag, miss] = [writer.mark('maxLagMs'), writer.mark('onMiss')]
  const read = `${next.name}(input, replica)`
  const query = isLimited
    ? [
        '  async query(sql, params) {',
        '    const result = await db.queryReplica(sql, params)',
        `    if (result.lagMs <= ${maxLagMs}) return result${lag}`,
        "    throw new Error('The replica is too far behind.')",
        '  },',
      ]
    : [`  query: (sql, params) => db.queryReplica(sql, params),${lag}`]
  writer.define(comment, [
    'const replica: Queryable = {',
    ...query,
    '}',
    'try {',
    ...(confirms
      ? [`  const rows = await ${read}`, `  if (rows.length > 0) return rows${miss}`]
      : [`  return await ${read}${miss}`]),
    '} catch (error) {',
    `  return fallBackToPrimary(error, () => ${writer.proceed()})`,
    '}',
    confirms && `return ${writer.proceed()}`,
  ])
}

export function writeCdn(writer: StopWriter): void {
  writer.define('The CDN fetches an object from the store once, and then serves its own copy.', [
    'return input.objectKeys.map((key) => cdn.getUrl(key))',
  ])
}
