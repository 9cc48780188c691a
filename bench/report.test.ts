import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { benchmarksBySuite, suiteNames } from './benchmark-list.ts'
import { attachReferences, readMeasurements, type SuiteMeasurements } from './measurements.ts'
import { benchmarksPage, updatePage } from './report.ts'

const root = path.dirname(import.meta.dirname)
const page = readFileSync(path.join(root, benchmarksPage), 'utf8').replaceAll('\r\n', '\n')
const stored = readMeasurements(root)

test.each(suiteNames)('every benchmark of the suite %s has a measurement and a row', (suite) => {
  const advice = `Run npm run bench -- --write ${suite}`
  const benchmarks = benchmarksBySuite[suite]
  expect(Object.keys(stored[suite]?.results ?? {}), advice).toEqual(benchmarks.map(({ id }) => id))
  for (const { title } of benchmarks) expect(page, advice).toContain(`| ${title} |`)
})

test('the page shows the stored measurements', () => {
  expect(page, 'Run npm run bench -- --write SUITE').toBe(updatePage(page, stored))
})

function measureOutbox(ratio: number, earlier: SuiteMeasurements['results']) {
  const result = { id: 'outbox-runs', value: 'a', baseline: 'b', ratio } as const
  return attachReferences('outbox', [result], earlier)
}

test('a slower result keeps the earlier budget and is shown as a miss', () => {
  const reference = measureOutbox(0.65, {})
  const render = (ratio: number) => {
    const results = measureOutbox(ratio, reference)
    return updatePage(page, { outbox: { environment: 'Here', wasBusy: false, results } })
  }
  expect(render(0.5)).toContain('| 0.5 | ≥ 0.5 | ≥ 0.3 |')
  expect(render(0.49)).toContain('| 0.49 | ≥ 0.5 **(missed)** | ≥ 0.3 |')
})

test('a suite must measure the benchmarks that it declares', () => {
  expect(() => attachReferences('outbox', [], {})).toThrow('it declares outbox-runs')
})
