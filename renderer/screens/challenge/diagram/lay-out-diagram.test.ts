import { expect, test } from 'vitest'
import type { ChallengeSpec, SystemDeclaration } from '../../../../app/challenge/challenge-types.ts'
import { resolveSystem } from '../../../../app/challenge/resolve-system.ts'
import { buildDesignGraph } from './design-graph.ts'
import { layOutDiagram } from './lay-out-diagram.ts'

const spec = { externalServices: ['payments'] } as unknown as ChallengeSpec
const declared: SystemDeclaration = {
  entry: 'api',
  services: {
    api: { replicas: 3, database: 'catalog' },
    orders: { shards: 2, replicas: 2, database: 'main' },
    worker: { replicas: 2 },
  },
  databases: { main: { zone: 'a', standby: 'b' }, catalog: { zone: 'a', readReplicas: ['b'] } },
  caches: { cache: { zone: 'a' } },
  broker: { zone: 'a' },
  logs: { clicks: { partitions: 4 } },
  objectStore: { cdn: true },
}
const calls = [
  ...['users api', 'users payments', 'api orders-0', 'api orders-1', 'orders-0 orders-1'],
  ...['api database/catalog', 'api database/catalog-replica-1', 'api broker/clicks'],
  ...['orders-0 broker/placed', 'orders-0 broker/paid', 'broker/placed worker'],
  ...['worker payments', 'worker api', 'worker removed'],
].map((ends) => ({ from: ends.split(' ')[0]!, to: ends.split(' ')[1]!, perSecond: 10 }))
const design = { declared, machines: resolveSystem(declared, spec).machines }

test('calls are summed by box, pass the load balancer, and omit those of the judge', () => {
  const { links } = buildDesignGraph(design, spec, calls)
  const listFrom = (source: string) =>
    links.filter(({ from }) => from === source).map(({ to, perSecond }) => `${to} ${perSecond}`)
  expect(listFrom('users')).toEqual([':balancer 10', 'cdn null'])
  expect(listFrom('api')).toEqual([
    'database/catalog 20',
    'orders-0 10',
    'orders-1 10',
    'broker/clicks 10',
  ])
  expect(listFrom('orders-0')).toEqual(['database/main-0 null', 'orders-1 10', 'broker 20'])
  expect(listFrom('worker')).toEqual(['payments 10', 'api 10'])
})

test.each([
  ['before a run', [], 440],
  ['after a run', calls, 440],
  ['downward', calls, undefined],
] as const)('no boxes overlap or leave the diagram: %s', (_, measured, maxHeight) => {
  const graph = buildDesignGraph(design, spec, measured)
  const { nodes, links, width, height } = layOutDiagram(graph, 790, maxHeight)
  expect(nodes).toHaveLength(graph.nodes.length)
  expect(height * Math.min(1, 790 / width)).toBeLessThanOrEqual(maxHeight ?? height)
  for (const a of nodes) {
    expect(Math.min(a.x, a.y, width - a.x - a.width, height - a.y - a.height)).toBeGreaterThan(0)
    const overlapping = nodes.filter(
      (b) =>
        a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
    )
    expect(overlapping).toEqual([a])
  }
  const backward = links.filter(({ isForward }) => !isForward).map(({ link }) => link.to)
  expect(backward).toEqual(measured.length === 0 ? [] : ['orders-1', 'api'])
})
