import { expect, test } from 'vitest'
import { layOutDiagram } from './layout.ts'
import { type DiagramGraph, parseMermaidDiagram } from './parse.ts'

const outbox = `flowchart LR
  shop -->|placeOrder| order
  subgraph database [one transaction]
    orders[(orders)]
    outbox[(outbox)]
  end
  order --> orders & outbox
  outbox -.->|relay| broker
  broker --- shipping["ships it"]
`
const breaker = `stateDiagram-v2
  [*] --> closed
  closed --> open: 5 failures in a row
  open --> half_open: 1 s later
  half_open --> closed: trial succeeds
  half_open --> open: trial fails
`
const parse = (source: string) => parseMermaidDiagram(source) as DiagramGraph

test('parses node shapes, groups, and labeled edges in a flowchart', () => {
  const { across, nodes, edges, groups } = parse(outbox)
  expect(across).toBe(true)
  expect(nodes.map(({ id, label, shape, group }) => [id, label, shape, group])).toEqual([
    ['shop', 'shop', 'box', null],
    ['order', 'order', 'box', null],
    ['orders', 'orders', 'store', 'database'],
    ['outbox', 'outbox', 'store', 'database'],
    ['broker', 'broker', 'box', null],
    ['shipping', 'ships it', 'box', null],
  ])
  expect(
    edges.map(({ from, to, label, dashed, plain }) => [from, to, label, dashed, plain]),
  ).toEqual([
    ['shop', 'order', 'placeOrder', false, false],
    ['order', 'orders', '', false, false],
    ['order', 'outbox', '', false, false],
    ['outbox', 'broker', 'relay', true, false],
    ['broker', 'shipping', '', false, true],
  ])
  expect(groups).toEqual([{ id: 'database', label: 'one transaction' }])
})

test('parses chained edges and labels between dashes', () => {
  const { edges } = parse('graph TD\n  a --> b --> c\n  c -- asks again --> a')
  expect(edges.map(({ from, to, label }) => `${from} ${to} ${label}`.trim())).toEqual([
    'a b',
    'b c',
    'c a asks again',
  ])
})

test('parses states, the initial state, and transitions', () => {
  const { nodes, edges } = parse(breaker)
  expect(nodes.map(({ label, shape }) => `${label} ${shape}`.trim())).toEqual([
    'point',
    'closed round',
    'open round',
    'half open round',
  ])
  expect(edges.at(-1)).toMatchObject({ from: 'half_open', to: 'open', label: 'trial fails' })
})

test('returns null for an unsupported diagram type', () => {
  expect(parseMermaidDiagram('sequenceDiagram\n a->>b: hi')).toBeNull()
})

/** Returns the node IDs of a vertical layout, row by row and from left to right. */
function listRows(source: string): string[] {
  const nodes = [...layOutDiagram(parse(source)).nodes].sort((a, b) => a.y - b.y || a.x - b.x)
  return [...new Set(nodes.map(({ y }) => y))].map((y) =>
    nodes.flatMap((node) => (node.y === y ? [node.id] : [])).join(' '),
  )
}

test('assigns layers along edges and ignores back edges', () => {
  expect(listRows(breaker)).toEqual(['[*] start', 'closed', 'open', 'half_open'])
  expect(listRows(outbox)).toEqual(['shop', 'order', 'orders outbox', 'broker', 'shipping'])
})

test('keeps sibling nodes in source order', () => {
  expect(listRows('graph TD\n  ring --> s1 & s2 & s3')).toEqual(['ring', 's1 s2 s3'])
  const { nodes } = layOutDiagram(parse('graph LR\n  ring --> s1 & s2'))
  expect(nodes[1]!.y).toBeLessThan(nodes[2]!.y)
})

test.each(['TD', 'LR'])('separates self-loops and parallel edges in direction %s', (direction) => {
  const source = `graph ${direction}
    constructor --> constructor
    constructor -->|one| b
    constructor -->|two| b`
  const { edges, width, height } = layOutDiagram(parse(source))
  expect(new Set(edges.map(({ path }) => path)).size).toBe(3)
  for (const { path } of edges) {
    const points = path.split(/[MLQ]/).slice(1).join(' ').split(' ').map(Number)
    expect(points.slice(0, 2)).not.toEqual(points.slice(-2))
    for (const [index, value] of points.entries()) {
      expect(value).toBeGreaterThanOrEqual(0)
      expect(value).toBeLessThanOrEqual(index % 2 === 0 ? width : height)
    }
  }
})

test.each([outbox, breaker])('places nodes within the bounds and without overlap', (source) => {
  const { nodes, edges, groups, width, height } = layOutDiagram(parse(source))
  for (const a of nodes) {
    expect(a.x - a.width / 2).toBeGreaterThanOrEqual(0)
    expect(a.x + a.width / 2).toBeLessThanOrEqual(width)
    expect(a.y + a.height / 2).toBeLessThanOrEqual(height)
    for (const b of nodes) {
      if (a === b) continue
      const apart =
        Math.abs(a.x - b.x) >= (a.width + b.width) / 2 ||
        Math.abs(a.y - b.y) >= (a.height + b.height) / 2
      expect([a.id, b.id, apart]).toEqual([a.id, b.id, true])
    }
  }
  for (const { path } of edges) expect(path).toMatch(/^M[\d. ]+([LQ][\d. ]+)+$/)
  for (const group of groups) expect(group.x + group.width).toBeLessThanOrEqual(width)
})

test('lays out a diagram vertically if it is too wide for the lesson', () => {
  const steps = [1, 2, 3, 4, 5, 6, 7, 8]
  const lines = steps.map((n) => `  step${n}[a longer label ${n}] --> step${n + 1}`)
  const long = `flowchart LR\n${lines.join('\n')}`
  const { width, height } = layOutDiagram(parse(long))
  expect(width).toBeLessThan(height)
})
