import { expect, test } from 'vitest'
import { chunkBytes, createPatch, TrackedMemory } from './tracked-memory.ts'

test('a small patch turns one image into another, which can have more chunks', () => {
  const all = { from: 0, to: 3 * chunkBytes }
  const memory = new TrackedMemory({ buffer: new ArrayBuffer(all.to) })
  memory.bytes.fill(7, 0, 2 * chunkBytes)
  memory.touch(all)
  const before = memory.save([{ from: 0, to: 2 * chunkBytes }])
  for (const address of [0, 255, 256, chunkBytes - 1, all.to - 1]) memory.bytes[address] = 9
  memory.touch(all)
  const patch = createPatch(before, memory.save([all]))
  const expected = Buffer.from(memory.bytes)
  memory.restore(before, [all])
  expect(memory.bytes.equals(expected)).toBe(false)
  memory.applyPatch(patch)
  expect(memory.bytes.equals(expected)).toBe(true)
  expect(patch.blocks.length).toBe(4 * 256)
})
