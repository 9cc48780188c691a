/**
 * What `explain` answers, as the tree it is: Postgres writes it as lines, each node further in than
 * the one it works for.
 *
 *   Limit  (cost=0.14..0.22 rows=1 width=4)
 *     ->  Seq Scan on courses  (cost=0.00..4.50 rows=50 width=14) (actual rows=12.00 loops=1)
 *           Filter: (topic = 'art'::text)
 */

/** A node of a plan. */
export interface PlanNode {
  /** `Seq Scan on courses` */
  readonly title: string
  /** In how many others it stands. */
  readonly depth: number
  /** Postgres' measure of effort up to its last row, and the part of it that is this node's own. */
  readonly cost: number
  ownCost: number
  /** Rows it was expected to give, each time it runs. */
  readonly expected: number
  /** Rows it gave; null where the query was only planned, or it never ran. */
  readonly rows: number | null
  /** How often it ran; 0 for never, null where the query was only planned. */
  readonly loops: number | null
  /** Its filter, its keys, the pages it read. */
  readonly details: string[]
}

/** A whole plan: its nodes as they are listed, and what was said of all of it. */
export interface Plan {
  readonly nodes: readonly PlanNode[]
  readonly summary: readonly string[]
}

const estimate = /^(\s*)(->\s+)?(.+?)\s+\(cost=[\d.]+\.\.([\d.]+) rows=(\d+) width=\d+\)(.*)$/
const measure = /\(actual (?:time=\S+ )?rows=([\d.]+) loops=(\d+)\)/

/** Reads a plan; null for what is none, as with `costs off` or another format. */
export function planOf(lines: readonly string[]): Plan | null {
  const nodes: PlanNode[] = []
  const summary: string[] = []
  /** The nodes that the next may stand in, with how far in each is written. */
  const above: { indent: number; node: PlanNode }[] = []
  for (const line of lines) {
    const found = estimate.exec(line)
    if (found === null) {
      const isOfNode = nodes.length > 0 && /^\s/.test(line) && summary.length === 0
      ;(isOfNode ? nodes.at(-1)!.details : summary).push(line.trim())
      continue
    }
    const [, space = '', , title = '', cost, expected, rest = ''] = found
    while (above.length > 0 && above.at(-1)!.indent >= space.length) above.pop()
    const node = { title, depth: above.length, cost: Number(cost), expected: Number(expected) }
    const made = { ...node, ownCost: node.cost, ...measured(rest), details: [] }
    const parent = above.at(-1)?.node
    if (parent !== undefined) parent.ownCost = Math.max(0, parent.ownCost - made.cost)
    above.push({ indent: space.length, node: made })
    nodes.push(made)
  }
  return nodes.length === 0 ? null : { nodes, summary }
}

function measured(text: string): Pick<PlanNode, 'rows' | 'loops'> {
  if (text.includes('never executed')) return { rows: null, loops: 0 }
  const [, rows, loops] = measure.exec(text) ?? []
  return { rows: rows === undefined ? null : Number(rows), loops: loops ? Number(loops) : null }
}
