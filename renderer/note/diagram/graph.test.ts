import { expect, test } from 'vitest'
import { assignDiagramLayers, layOutDiagram } from './layout.ts'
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

test('assigns layers along edges and ignores back edges', () => {
  expect(assignDiagramLayers(parse(breaker))).toEqual([
    ['[*] start'],
    ['closed'],
    ['open'],
    ['half_open'],
  ])
  expect(assignDiagramLayers(parse(outbox))).toEqual([
    ['shop'],
    ['order'],
    ['orders', 'outbox'],
    ['broker'],
    ['shipping'],
  ])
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
  for (const { path } of edges)
    expect(path).toMatch(/^M[\d.]+ [\d.]+Q-?[\d.]+ -?[\d.]+ [\d.]+ [\d.]+$/)
  for (const group of groups) expect(group.x + group.width).toBeLessThanOrEqual(width)
})

test('lays out a diagram vertically if it is too wide for the lesson', () => {
  const steps = [1, 2, 3, 4, 5, 6, 7, 8]
  const lines = steps.map((n) => `  step${n}[a longer label ${n}] --> step${n + 1}`)
  const long = `flowchart LR\n${lines.join('\n')}`
  const { width, height } = layOutDiagram(parse(long))
  expect(width).toBeLessThan(height)
})
