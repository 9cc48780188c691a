/**
 * Who stands above whom in a column, so that few lines cross: by the middle of one's neighbours,
 * then by trying swaps.
 */
import type { Graph, Stand, Tie } from './graph.ts'

/** Something in a column: a card, or room for a line that passes. */
export interface Item {
  readonly stand: Stand | null
  /** Lines to the next column. */
  readonly next: Hop[]
  /** Lines to others of its own column. */
  readonly beside: Hop[]
}
/** A line, or the part of it that lies between two columns. */
export interface Hop {
  readonly to: Item
  readonly tie: Tie
}

/** Columns from left to right, each from top to bottom. */
export type Layers = readonly (readonly Item[])[]

/** Fills columns with cards and the lines between them. */
export function layersOf({ stands, ties }: Graph, rankOf: (stand: Stand) => number): Layers {
  const layers: Item[][] = []
  const itemOf = new Map<Stand, Item>()
  const put = (rank: number, stand: Stand | null): Item => {
    const item: Item = { stand, next: [], beside: [] }
    while (layers.length <= rank) layers.push([])
    layers[rank]!.push(item)
    return item
  }
  for (const stand of stands) itemOf.set(stand, put(rankOf(stand), stand))
  for (const tie of ties) {
    const [a, b] = rankOf(tie.a) > rankOf(tie.b) ? [tie.b, tie.a] : [tie.a, tie.b]
    let left = itemOf.get(a)!
    const right = itemOf.get(b)!
    if (rankOf(a) === rankOf(b)) {
      left.beside.push({ to: right, tie })
      continue
    }
    for (let rank = rankOf(a) + 1; rank < rankOf(b); rank++) {
      const slot = put(rank, null)
      left.next.push({ to: slot, tie })
      left = slot
    }
    left.next.push({ to: right, tie })
  }
  return layers
}

/** How tangled a layout is. */
export interface Tangle {
  readonly crossings: number
  /** What stands apart though it belongs together. */
  readonly apart: number
}

/** The tangle of all columns. */
export function tangleOf(layers: Layers): Tangle {
  let [crossings, apart] = [0, 0]
  for (let n = 0; n < layers.length; n++) {
    const own = tangleAt(layers, n)
    crossings += own.crossings
    apart += own.apart
  }
  return { crossings, apart }
}

/** What crosses between a column and the next, and what stands apart within it. */
function tangleAt(layers: Layers, n: number): Tangle {
  const layer = layers[n]
  if (layer === undefined) return { crossings: 0, apart: 0 }
  const places = new Map<Item, number>()
  layers[n + 1]?.forEach((item, i) => {
    places.set(item, i)
  })
  // Asked for thousands of orders: lines are compared as they are met.
  const [froms, tos]: [number[], number[]] = [[], []]
  let crossings = 0
  layer.forEach(({ next }, from) => {
    for (const hop of next) {
      const to = places.get(hop.to)!
      for (let i = 0; i < froms.length; i++)
        if ((from - froms[i]!) * (to - tos[i]!) < 0) crossings++
      froms.push(from)
      tos.push(to)
    }
  })
  return { crossings, apart: apartIn(layer) }
}

function apartIn(layer: readonly Item[]): number {
  let apart = 0
  const seen = new Set<string>()
  layer.forEach(({ stand, beside }, i) => {
    for (const { to } of beside) {
      const other = layer.indexOf(to)
      const lower = layer[Math.max(i, other)]!.stand!
      const isFar = Math.abs(i - other) !== 1
      if (isFar || lower.riders.length > 0 || stand!.stacked * to.stand!.stacked > 1) apart += 3
    }
    if (stand === null) return
    const group = stand.party
    const before = layer[i - 1]?.stand
    if (before?.party !== group && seen.has(group.id)) apart++
    // Replicas in the order of their numbers, if it costs nothing.
    if (before?.party === group && stand.replica < before.replica) apart += 0.02
    seen.add(group.id)
  })
  return apart
}

const sumOf = ({ crossings, apart }: Tangle): number => crossings + apart
const copyOf = (layers: Layers): Item[][] => layers.map((layer) => [...layer])

/** The same columns in a better order. */
export function untangled(layers: Layers): Layers {
  let best = copyOf(layers)
  let least = sumOf(tangleOf(layers))
  const current = copyOf(layers)
  for (let sweep = 0; sweep < 6 && least > 0; sweep++) {
    combed(current, sweep % 2 === 0)
    const sum = sumOf(tangleOf(current))
    if (sum < least) [best, least] = [copyOf(current), sum]
  }
  if (least > 0) swapped(best)
  return best
}

/** Puts every item at the middle of those it is joined to, from the left or from the right. */
function combed(layers: Item[][], isForwards: boolean): void {
  for (let step = 1; step < layers.length; step++) {
    const n = isForwards ? step : layers.length - 1 - step
    const fixed = layers[isForwards ? n - 1 : n + 1]!
    const own = layers[n]!
    const keys = new Map(
      own.map((item, i) => {
        const met = isForwards
          ? fixed.flatMap((other, j) => (other.next.some(({ to }) => to === item) ? [j] : []))
          : item.next.map(({ to }) => fixed.indexOf(to))
        return [item, met.length === 0 ? i : met.reduce((a, b) => a + b) / met.length]
      }),
    )
    layers[n] = [...own].sort((a, b) => keys.get(a)! - keys.get(b)!)
  }
}

/** Exchanges pairs as long as that helps. */
function swapped(layers: Item[][]): void {
  const around = (n: number) => sumOf(tangleAt(layers, n - 1)) + sumOf(tangleAt(layers, n))
  for (let improved = true, rounds = 0; improved && rounds < 8; rounds++) {
    improved = false
    layers.forEach((layer, n) => {
      let now = around(n)
      for (let i = 0; i < layer.length && now > 0; i++) {
        for (let j = i + 1; j < layer.length; j++) {
          exchange(layer, i, j)
          const next = around(n)
          if (next < now - 1e-9) [now, improved] = [next, true]
          else exchange(layer, i, j)
        }
      }
    })
  }
}

function exchange(layer: Item[], i: number, j: number): void {
  ;[layer[i], layer[j]] = [layer[j]!, layer[i]!]
}
