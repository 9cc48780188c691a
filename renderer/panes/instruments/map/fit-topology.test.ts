import { expect, test } from 'vitest'
import { omitAbsentInstances } from './fit-topology.ts'
import type { MapNode, SystemTopology } from './layout/topology.ts'

const service = (id: string, replicas: number): MapNode => ({
  id,
  name: id,
  kind: 'service',
  replicas,
})
const customers: MapNode = { id: 'customers', name: 'customers', kind: 'load' }

test('a live run keeps no line to an instance that only the earlier run had', () => {
  const earlier: SystemTopology = {
    parties: [customers, service('shop', 1), service('bank', 2), service('audit', 1)],
    links: [
      { from: 'customers', to: 'shop', between: [[1, 1]] },
      {
        from: 'shop',
        to: 'bank',
        between: [
          [1, 1],
          [1, 2],
        ],
      },
      { from: 'bank', to: 'audit', between: [[1, 1]] },
    ],
  }
  const live = { parties: [service('shop', 1), service('bank', 1)], links: [] }
  expect(omitAbsentInstances(earlier, live)).toEqual({
    parties: [customers, ...live.parties],
    links: [earlier.links[0], { from: 'shop', to: 'bank', between: [[1, 1]] }],
  })
})
