import { recordRing } from './record-ring.ts'
import type { Shard } from './shard-map.ts'

/** Computes FNV-1a and mixes it, so that similar keys spread out. */
export function hash(text: string) {
  let h = 2_166_136_261
  for (const char of text) h = Math.imul(h ^ char.charCodeAt(0), 16_777_619)
  h = Math.imul(h ^ (h >>> 15), 2_246_822_507)
  return (h ^ (h >>> 13)) >>> 0
}

// A shard's position depends only on its name, so it stays
// the same when other shards join.
function buildRing(shards: Shard[]) {
  const nodes = shards.map(({ name }) => ({
    name,
    position: hash(`${name}/position`),
  }))
  return nodes.sort((a, b) => a.position - b.position)
}

export function ownerOf(key: string, shards: Shard[]): string {
  const ring = recordRing(buildRing(shards))
  const position = hash(key)
  const next = ring.find((node) => node.position >= position)
  return (next ?? ring[0]!).name
}

/** Hashing does not preserve order, so any shard can have matches. */
export const ownersOfRange = (_from: string, _to: string, shards: Shard[]) =>
  shards.map(({ name }) => name)
