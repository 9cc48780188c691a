import { expect, test, vi } from 'vitest'
import type { MapLayout } from './layout/layout-types.ts'
import type { System } from './layout/system.ts'
import type { LayoutTask } from './layout.worker.ts'
import { knownLayout, layOut } from './layout-cache.ts'

const worker = vi.hoisted(() => ({
  tasks: [] as LayoutTask[],
  answer: (_event: { data: MapLayout }): void => undefined,
}))
vi.mock('./layout.worker.ts?worker', () => ({
  default: class {
    postMessage(task: LayoutTask) {
      worker.tasks.push(task)
    }
    addEventListener(type: string, listener: typeof worker.answer) {
      if (type === 'message') worker.answer = listener
    }
  },
}))

const stage = { width: 880, height: 300 }
const createSystem = (size: number): System => ({
  parties: Array.from({ length: size }, (_, n) => ({ id: `${n}`, name: `${n}`, kind: 'service' })),
  links: [],
})
const map: MapLayout = { scale: 1, width: 880, height: 300, cards: [], lines: [] }

test('skips layout requests that were canceled', () => {
  const completed: number[] = []
  const request = (size: number) =>
    layOut({ system: createSystem(size), stage }, () => {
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
  expect(knownLayout(createSystem(5), stage)).toBe(map)
})
