import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { alternate } from './command.ts'
import { parseOptions } from './options.ts'
import {
  benchmarksPage,
  formatTerminalRow,
  readResults,
  type SuiteResult,
  updatePage,
} from './report.ts'
import { goalCommit } from './suites.ts'

const root = path.dirname(import.meta.dirname)
const page = readFileSync(path.join(root, benchmarksPage), 'utf8').replaceAll('\r\n', '\n')

function createResult(own: number[], others: number[], wasBusy = false): SuiteResult {
  const toSamples = (values: number[]) => values.map((sweep) => ({ sweep }))
  const against = { commit: goalCommit, samples: toSamples(others) }
  return { environment: 'two cores', wasBusy, samples: toSamples(own), against }
}

test('the page shows the stored results', () => {
  expect(page, 'Run npm run bench -- --write SUITE').toBe(updatePage(page, readResults(root)))
})

test.each([
  [[40, 100], [100, 200], '0.45 (0.40 to 0.50); goal: 0.5, met'],
  [[40, 120], [100, 200], '0.50 (0.40 to 0.60); goal: 0.5, inconclusive'],
  [[80, 120], [100, 200], '0.70 (0.60 to 0.80); goal: 0.5, missed'],
  [[40], [100], '0.40; goal: 0.5, inconclusive'],
])('divides %j by %j round by round', (own, others, expected) => {
  const row = { id: 'sweep', title: 'Sweep', goal: 0.5 }
  expect(formatTerminalRow(row, createResult(own, others))).toContain(expected)
})

test('the page omits an elapsed time from a busy machine', () => {
  expect(updatePage(page, { sweeps: createResult([1_234], [1]) })).toContain('| 1,234 ms |')
  expect(updatePage(page, { sweeps: createResult([1_234], [1], true) })).not.toContain('1,234')
})

test('the builds take turns at going first', () => {
  let position = 0
  const takeSample = () => ({ position: position++ })
  const [own] = alternate([takeSample, takeSample], 3)
  expect(own).toEqual([{ position: 0 }, { position: 3 }, { position: 4 }])
})

test('accepts earlier arguments and explains invalid ones', () => {
  const options = parseOptions(['--write', '--reset-budgets', 'outbox'])
  expect(options).toMatchObject({ writes: true, selected: [{ name: 'sweeps' }] })
  expect(() => parseOptions(['--rounds', '0'])).toThrow("a positive integer, not '0'")
  expect(() => parseOptions(['engin'])).toThrow("no suite named 'engin'")
})
