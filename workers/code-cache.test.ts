import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { createTestFolder } from '../tests/support/temporary-files.ts'
import { compileWithCache } from './code-cache.ts'

let out: string
beforeEach(() => {
  out = createTestFolder('orrery-code-cache-')
})

function evaluate(source: string, folder = 'workers'): [value: unknown, wasCached: boolean] {
  const { script, saveCodeCache } = compileWithCache(path.join(out, folder, 'a.js'), source, 'a.js')
  const value: unknown = script.runInNewContext()
  saveCodeCache()
  return [value, script.cachedDataRejected === false]
}

test('uses a cache only for the same source, even if another has the same length', () => {
  expect(evaluate('1 + 1')).toEqual([2, false])
  expect(evaluate('1 + 1')).toEqual([2, true])
  expect(evaluate('1 + 2')).toEqual([3, false])
  expect(evaluate('1 + 2')).toEqual([3, true])
})

test('replaces a damaged cache', () => {
  evaluate('1 + 1')
  const folder = path.join(out, '.code-cache')
  const file = path.join(folder, readdirSync(folder)[0]!)
  for (const damaged of [readFileSync(file).fill(0, 40, 80), '']) {
    writeFileSync(file, damaged)
    expect(evaluate('1 + 1')).toEqual([2, false])
    expect(evaluate('1 + 1')).toEqual([2, true])
  }
})

test('works if the cache cannot be written', () => {
  writeFileSync(path.join(out, '.code-cache'), '')
  expect(evaluate('1 + 1')).toEqual([2, false])
})

test('adds no file to an installed desktop app', () => {
  evaluate('1 + 1', 'app.asar.unpacked/out/workers')
  expect(readdirSync(out)).toEqual([])
})
