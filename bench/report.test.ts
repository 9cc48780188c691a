import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { alternate } from './command.ts'
import { parseOptions } from './options.ts'
import {
  formatTerminalRow,
  readResults,
  resultPage,
  type SuiteResult,
  updatePage,
} from './report.ts'

const root = path.dirname(import.meta.dirname)
const readPage = (file: string): string =>
  readFileSync(path.join(root, file), 'utf8').replaceAll('\r\n', '\n')

const toSamples = (values: number[]) => values.map((sweep) => ({ sweep }))

function createResult(values: number[], wasBusy = false): SuiteResult {
  return { environment: 'two cores', wasBusy, samples: toSamples(values) }
}

test('the page shows the stored results', () => {
  const page = readPage(resultPage)
  expect(page, 'Run npm run bench -- --write SUITE').toBe(updatePage(page, readResults(root)))
})

test('divides by the other build round by round', () => {
  const other = { commit: 'main', samples: toSamples([100, 200]) }
  const text = formatTerminalRow({ id: 'sweep', title: 'Sweep' }, toSamples([40, 100]), other)
  expect(text).toContain('70 ms (40 to 100); ratio to main: 0.45 (0.40 to 0.50)')
})

test('the page omits an elapsed time from a busy machine', () => {
  const page = readPage('bench/README.md')
  expect(updatePage(page, { sweeps: createResult([1_234]) })).toContain('| 1,234 ms |')
  expect(updatePage(page, { sweeps: createResult([1_234], true) })).not.toContain('1,234')
})

test('the builds take turns at going first', () => {
  let position = 0
  const takeSample = () => ({ position: position++ })
  const [own] = alternate([takeSample, takeSample], 3)
  expect(own).toEqual([{ position: 0 }, { position: 3 }, { position: 4 }])
})

test('accepts valid arguments and explains invalid ones', () => {
  const options = parseOptions(['--write', 'sweeps'])
  expect(options).toMatchObject({ writes: true, selected: [{ name: 'sweeps' }] })
  expect(() => parseOptions(['--rounds', '0'])).toThrow("a positive integer, not '0'")
  expect(() => parseOptions(['engin'])).toThrow("no suite named 'engin'")
})
