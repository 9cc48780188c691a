import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeEach, expect, test } from 'vitest'
import type { EmitApiEvent } from '../app/contract/dispatcher.ts'
import { createTestFolder } from '../tests/support/temporary-files.ts'
import { isReplayPath, ReplayOpenQueue, resolveReplayPath } from './replay-open-queue.ts'

let folder: string
beforeEach(() => {
  folder = createTestFolder('orrery-given-')
})

test('delivers each file to one window in order and reports unreadable files', async () => {
  const events: unknown[] = []
  const pending = new ReplayOpenQueue(
    ((event, payload) => void events.push([event, payload])) as EmitApiEvent,
  )
  const file = (name: string, bytes: string | Buffer) => {
    writeFileSync(path.join(folder, name), bytes)
    return path.join(folder, name)
  }
  const missing = path.join(folder, 'gone.orrery')
  const image = file('picture.orrery', Buffer.from([0x89, 0x50, 0xff, 0xfe]))
  await pending.open([file('a.orrery', 'A'), missing, image, file('b.orrery', 'B')])
  expect(events).toEqual([
    [
      'notice',
      { message: expect.stringMatching(/^gone\.orrery could not be read: /), detail: missing },
    ],
    [
      'notice',
      { message: expect.stringMatching(/^picture\.orrery is not valid UTF-8/), detail: image },
    ],
    ['replayGiven', {}],
  ])
  expect(pending.take()).toEqual({ name: 'a.orrery', text: 'A' })
  expect(pending.take()).toEqual({ name: 'b.orrery', text: 'B' })
  expect(pending.take()).toBeNull()
})

test('recognizes a replay path by its extension and ignores options', () => {
  expect(['a.orrery', '/r/B.ORRERY', '--x.orrery', 'outbox'].map(isReplayPath)).toEqual([
    true,
    true,
    false,
    false,
  ])
})

test('resolves relative paths and file URLs, and keeps an invalid URL for the error message', () => {
  const file = path.resolve('my run #1.orrery')
  const args = ['my run #1.orrery', pathToFileURL(file).href, 'file:///a%2Fb.orrery']
  expect(args.map(resolveReplayPath)).toEqual([file, file, 'file:///a%2Fb.orrery'])
})
