/**
 * Parses the text output of `explain` into a tree. Postgres indents each node further than its
 * parent:
 *
 *   Limit  (cost=0.14..0.22 rows=1 width=4)
 *     ->  Seq Scan on courses  (cost=0.00..4.50 rows=50 width=14) (actual rows=12.00 loops=1)
 *           Filter: (topic = 'art'::text)
 */

export interface QueryPlanNode {
  /** The operation, such as `Seq Scan on courses`. */
  readonly title: string
  /** The number of ancestors. */
  readonly depth: number
  /** The estimated total cost. `ownCost` excludes the cost of the children. */
  readonly cost: number
  ownCost: number
  /** The estimated number of rows per loop. */
  readonly expected: number
  /** The actual number of rows, or null if the query was only planned or the node never ran. */
  readonly rows: number | null
  /** The number of times that the node ran, or null if the query was only planned. */
  readonly loops: number | null
  /** Additional lines, such as filters, keys, and buffer counts. */
  readonly details: string[]
}

/** The nodes in output order, and the summary lines that follow them. */
export interface QueryPlan {
  readonly nodes: readonly QueryPlanNode[]
  readonly summary: readonly string[]
}

const estimatePattern =
  /^(\s*)(->\s+)?(.+?)\s+\(cost=[\d.]+\.\.([\d.]+) rows=(\d+) width=\d+\)(.*)$/
const actualPattern = /\(actual (?:time=\S+ )?rows=([\d.]+) loops=(\d+)\)/

/**
 * Parses a plan. Returns null for unsupported output, such as with `costs off` or a non-text
 * format.
 */
export function parseQueryPlan(lines: readonly string[]): QueryPlan | null {
  const nodes: QueryPlanNode[] = []
  const summary: string[] = []
  /** The possible ancestors of the next node, with their indentation. */
  const ancestors: { indent: number; node: QueryPlanNode }[] = []
  for (const line of lines) {
    const match = estimatePattern.exec(line)
    if (match === null) {
      const isNodeDetail = nodes.length > 0 && /^\s/.test(line) && summary.length === 0
      ;(isNodeDetail ? nodes.at(-1)!.details : summary).push(line.trim())
      continue
    }
    const [, space = '', , title = '', cost, expected, rest = ''] = match
    while (ancestors.length > 0 && ancestors.at(-1)!.indent >= space.length) ancestors.pop()
    const base = { title, depth: ancestors.length, cost: Number(cost), expected: Number(expected) }
    const planNode = { ...base, ownCost: base.cost, ...parseActuals(rest), details: [] }
    const parent = ancestors.at(-1)?.node
    if (parent !== undefined) parent.ownCost = Math.max(0, parent.ownCost - planNode.cost)
    ancestors.push({ indent: space.length, node: planNode })
    nodes.push(planNode)
  }
  return nodes.length === 0 ? null : { nodes, summary }
}

function parseActuals(text: string): Pick<QueryPlanNode, 'rows' | 'loops'> {
  if (text.includes('never executed')) return { rows: null, loops: 0 }
  const [, rows, loops] = actualPattern.exec(text) ?? []
  return { rows: rows === undefined ? null : Number(rows), loops: loops ? Number(loops) : null }
}
