import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Emit } from '../app/contract/dispatcher.ts'
import { Given, isReplayWord } from './pending-replays.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-given-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

test('given: each file goes to one window, in order; what can’t be read is said', async () => {
  const said: unknown[] = []
  const given = new Given(((event, payload) => void said.push([event, payload])) as Emit)
  const file = (name: string, bytes: string | Buffer) => {
    writeFileSync(path.join(folder, name), bytes)
    return path.join(folder, name)
  }
  const gone = path.join(folder, 'gone.orrery')
  const picture = file('picture.orrery', Buffer.from([0x89, 0x50, 0xff, 0xfe]))
  await given.open([file('a.orrery', 'A'), gone, picture, file('b.orrery', 'B')])
  expect(said).toEqual([
    [
      'notice',
      { message: expect.stringMatching(/^gone\.orrery could not be read: /), detail: gone },
    ],
    ['notice', { message: 'picture.orrery is no replay file.', detail: picture }],
    ['replayGiven', {}],
  ])
  expect(given.take()).toEqual({ name: 'a.orrery', text: 'A' })
  expect(given.take()).toEqual({ name: 'b.orrery', text: 'B' })
  expect(given.take()).toBeNull()
})

test('given: a word is a replay by its ending, and an option is none', () => {
  expect(['a.orrery', '/r/B.ORRERY', '--x.orrery', 'outbox'].map(isReplayWord)).toEqual([
    true,
    true,
    false,
    false,
  ])
})
