import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { FakeWriterClock } from '../../tests/fixtures/fake-writer-clock.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { AtomicWriter } from './atomic-writer.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = createTestFolder('orrery-durable-')
  file = path.join(folder, 'deep', 'order.ts')
})

const content = () => readFileSync(file, 'utf8')

test('writes once, 250 ms after the last change', async () => {
  const clock = new FakeWriterClock()
  const writer = new AtomicWriter(clock)
  const saves = ['a', 'ab', 'abc'].map((text) => {
    const save = writer.save(file, text)
    clock.advance(100)
    return save
  })
  clock.advance(149)
  expect(readdirSync(folder)).toEqual([])
  expect(writer.unsaved(file)).toBe('abc')
  clock.advance(1)
  await Promise.all(saves)
  expect(content()).toBe('abc')
  expect(writer.unsaved(file)).toBeUndefined()
  expect(readdirSync(path.dirname(file))).toEqual(['order.ts'])
})

test('writes within 500 ms of the first change during continuous typing', async () => {
  const clock = new FakeWriterClock()
  const writer = new AtomicWriter(clock)
  const first = writer.save(file, '0')
  for (let i = 1; i <= 5; i++) {
    clock.advance(100)
    void writer.save(file, String(i)).catch(() => {})
  }
  await first
  // The fifth change arrived at 500 ms, after the write that was due then.
  expect(content()).toBe('4')
  expect(writer.unsaved(file)).toBe('5')
})

test('keeps a change that is made during a write', async () => {
  const clock = new FakeWriterClock()
  const writer = new AtomicWriter(clock)
  const first = writer.save(file, 'first')
  clock.advance(300)
  const second = writer.save(file, 'second')
  expect(writer.unsaved(file)).toBe('second')
  await first
  expect(writer.unsaved(file)).toBe('second')
  clock.advance(300)
  await second
  expect(content()).toBe('second')
})

test('deletes a file for null, and writes immediately on flush and flushNow', async () => {
  const writer = new AtomicWriter(new FakeWriterClock())
  const saved = writer.save(file, 'text')
  await writer.flush()
  await saved
  expect(content()).toBe('text')
  const removed = writer.save(file, null)
  await writer.flush()
  await removed
  expect(readdirSync(path.dirname(file))).toEqual([])
  void writer.save(file, 'at the end')
  writer.flushNow()
  expect(content()).toBe('at the end')
})

test('reports a failed write and keeps the text for a retry', async () => {
  const writer = new AtomicWriter(new FakeWriterClock())
  // A file in place of the folder makes the write fail for every user, including root.
  writeFileSync(path.dirname(file), '')
  const failedSave = writer.save(file, 'precious')
  await Promise.all([expect(failedSave).rejects.toMatchObject({ code: 'storage' }), writer.flush()])
  expect(writer.unsaved(file)).toBe('precious')
  rmSync(path.dirname(file))
  await writer.flush()
  expect(content()).toBe('precious')
})
