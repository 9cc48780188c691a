import { statSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createTestFolder } from '../tests/support/temporary-files.ts'
import { type AcquiredInstanceLock, acquireInstanceLock } from './instance-lock.ts'

let folder: string
const held: AcquiredInstanceLock[] = []
beforeEach(() => {
  folder = createTestFolder('orrery-lock-')
})
afterEach(() => {
  for (const lock of held.splice(0)) lock.release()
})

async function take(where = folder): Promise<AcquiredInstanceLock> {
  const lock = await acquireInstanceLock(where)
  if (!lock.held) throw new Error('the lock is taken')
  held.push(lock)
  return lock
}

test('shows the first instance and gives its URL to a second instance', async () => {
  const first = await take()
  let shown = 0
  const show = () => {
    shown += 1
  }
  first.ready('http://127.0.0.1:1/t/x/', show)
  expect(await acquireInstanceLock(folder)).toEqual({ held: false, url: 'http://127.0.0.1:1/t/x/' })
  expect(await acquireInstanceLock(folder)).toEqual({ held: false, url: 'http://127.0.0.1:1/t/x/' })
  expect(shown).toBe(2)
  // The file contains the token, so other users must not be able to read it.
  expect(statSync(path.join(folder, 'instance.json')).mode & 0o077).toBe(0)
})

test('makes a second instance wait for a first instance that is still starting', async () => {
  const first = await take()
  const second = acquireInstanceLock(folder)
  first.ready(null, () => {})
  expect(await second).toEqual({ held: false, url: null })
})

test('grants the lock to one of ten concurrent instances', async () => {
  const starts = Array.from({ length: 10 }, () => acquireInstanceLock(folder))
  const first = await Promise.any(
    starts.map(async (start) => {
      const lock = await start
      if (!lock.held) throw new Error('taken')
      return lock
    }),
  )
  held.push(first)
  first.ready(null, () => {})
  expect((await Promise.all(starts)).filter((lock) => lock.held)).toHaveLength(1)
})

test('can be taken again after release and is separate for each folder', async () => {
  const first = await take()
  expect((await take(path.join(folder, 'another'))).held).toBe(true)
  first.release()
  expect((await take()).held).toBe(true)
})

test('treats two paths to the same folder as one lock', async () => {
  const first = await take()
  first.ready(null, () => {})
  const other = path.join(folder, '..', path.basename(folder), '.')
  expect((await acquireInstanceLock(other)).held).toBe(false)
})

test('passes the files of a second instance to the first', async () => {
  const first = await take()
  const opened = new Promise((resolve) => {
    first.ready(null, () => {}, resolve)
  })
  await acquireInstanceLock(folder, ['/runs/ä b.orrery'])
  expect(await opened).toEqual(['/runs/ä b.orrery'])
})
