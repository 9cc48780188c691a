/** What is kept of a test's findings, and when it counts. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { build } from './build.ts'
import { newlyWrong } from './result-cache.ts'

const caches = mkdtempSync(path.join(tmpdir(), 'orrery-verdicts-'))
beforeAll(build)
afterEach(() => vi.unstubAllEnvs())
afterAll(() => rmSync(caches, { recursive: true }))

test('verdicts: what held is not tried again until something changes, or with CI set', async () => {
  vi.stubEnv('XDG_CACHE_HOME', caches)
  vi.stubEnv('CI', '')
  const tried: string[] = []
  const find = (...of: readonly string[]) =>
    newlyWrong(of, async () => {
      tried.push(of.join(' '))
      return of.includes('bad') ? ['it is bad'] : []
    })
  expect(await find('order.ts', 'good')).toEqual([])
  expect(await find('order.ts', 'good')).toEqual([])
  expect(await find('order.ts', 'better')).toEqual([])
  expect(tried.splice(0)).toEqual(['order.ts good', 'order.ts better'])
  // What is wrong is found each time.
  for (let i = 0; i < 2; i++) expect(await find('order.ts', 'bad')).toEqual(['it is bad'])
  vi.stubEnv('CI', 'true')
  expect(await find('order.ts', 'good')).toEqual([])
  expect(tried).toEqual(['order.ts bad', 'order.ts bad', 'order.ts good'])
})
