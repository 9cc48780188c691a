import { expect, test, vi } from 'vitest'
import type { MapLayout } from './layout/layout-types.ts'
import type { SystemTopology } from './layout/topology.ts'
import type { MapLayoutTask } from './layout.worker.ts'
import { getCachedMapLayout, requestMapLayout } from './layout-cache.ts'

const worker = vi.hoisted(() => ({
  tasks: [] as MapLayoutTask[],
  answer: (_event: { data: MapLayout }): void => undefined,
}))
vi.mock('./layout.worker.ts?worker', () => ({
  default: class {
    postMessage(task: MapLayoutTask) {
      worker.tasks.push(task)
    }
    addEventListener(type: string, listener: typeof worker.answer) {
      if (type === 'message') worker.answer = listener
    }
  },
}))

const stage = { width: 880, height: 300 }
const createSystem = (size: number): SystemTopology => ({
  parties: Array.from({ length: size }, (_, n) => ({ id: `${n}`, name: `${n}`, kind: 'service' })),
  links: [],
})
const map: MapLayout = { scale: 1, width: 880, height: 300, cards: [], lines: [] }

test('skips layout requests that were canceled', () => {
  const completed: number[] = []
  const request = (size: number) =>
    requestMapLayout({ system: createSystem(size), stage }, () => {
      completed.push(size)
    })
  request(1)
  const cancels = [2, 3, 4].map(request)
  for (const cancel of cancels) cancel()
  request(5)
  worker.answer({ data: map })
  worker.answer({ data: map })
  expect(worker.tasks.map(({ system }) => system.parties.length)).toEqual([1, 5])
  expect(completed).toEqual([1, 5])
  expect(getCachedMapLayout({ system: createSystem(5), stage })).toBe(map)
})
