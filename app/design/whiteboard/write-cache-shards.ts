/** The code that runs a step on the shards of the cache that stores its table. */
import { getOwn } from './board-lookup.ts'
import type { RouteContext } from './check-route.ts'
import { addComment, formatFunction, indent, joinLines } from './code-snippets.ts'
import type { KitTable } from './kit-types.ts'
import { writeGather } from './write-call.ts'

export function findShardedCacheTable({ kit, board, route }: RouteContext): KitTable | undefined {
  const { store, step } = route
  if (store?.kind !== 'cache' || !board.system.caches![store.name]!.shards) return undefined
  return kit.tables.find(({ name }) => name === step.tables[0])
}

/** Returns the function `name`, which calls `target` with the client of each relevant shard. */
export function writeCacheRouter(
  { route: { step } }: RouteContext,
  table: KitTable,
  { name, target }: { name: string; target: string },
): string {
  const shards = `${table.name}Shards`
  const input = step.kind === 'effect' ? 'items' : 'input'
  function define(comment: string, lines: string[]): string {
    const parameters = [`${input}: ${step.inputType}`]
    const signature = { isAsync: true, parameters, returnType: `Promise<${step.resultType}>` }
    const body = `{\n${indent(joinLines(...lines))}\n}`
    return addComment(comment, formatFunction(name, signature, body))
  }
  const [key] = table.shardKeys
  if (key === undefined) {
    return define('The table has no shard key, so one shard stores all of it.', [
      `return ${target}(${input}, selectShard(${shards}, '${table.name}'))`,
    ])
  }
  const value = getOwn(step.keys, key)
  if (value === undefined) {
    return define(`The input lacks the ${key}, so every shard must respond.`, [
      `const calls = ${shards}.map((shard) => ${target}(${input}, shard))`,
      ...writeGather(step),
    ])
  }
  const shard = `selectShard(${shards}, ${value})`
  if (step.kind !== 'effect')
    return define(`The ${key} selects the shard.`, [`return ${target}(input, ${shard})`])
  return define(`The ${key} selects the shard. Each shard can fail separately.`, [
    `const groups = Map.groupBy(items, (item) => ${shard.replace(/\binput\b/g, 'item')})`,
    `await Promise.all([...groups].map(([shard, group]) => ${target}(group, shard)))`,
  ])
}
