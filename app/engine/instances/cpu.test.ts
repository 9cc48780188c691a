import { expect, test } from 'vitest'
import { Processor } from './cpu.ts'

test('processor: of three cores, what is still to be done is not counted as used', () => {
  // Jobs end at 300, 100 and 200 µs; the core that is free at 100 is busy again until 400.
  const processor = new Processor<never>(3)
  for (const us of [300, 100, 200]) processor.begin(us, us)
  expect(processor.utilisation(100, 100)).toBe(1)
  processor.finish()
  processor.begin(300, 400)
  expect(processor.utilisation(200, 100)).toBe(1)
  processor.finish()
  expect(processor.utilisation(300, 100)).toBeCloseTo(2 / 3)
  processor.finish()
  processor.stop(350)
  expect(processor.busyUs).toBe(850)
})

test('processor: jobs are taken up in the order they were put off, also after none was left', () => {
  const processor = new Processor<string>(1)
  const putOff = (waiter: string) =>
    processor.putOff({ us: 1, waiter, row: 0, request: 0, next: null })
  const takeUp = () => processor.takeUp()?.waiter
  putOff('a')
  putOff('b')
  expect([takeUp(), takeUp(), takeUp()]).toEqual(['a', 'b', undefined])
  putOff('c')
  expect([takeUp(), takeUp()]).toEqual(['c', undefined])
})
