import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { printMatrix } from '../../tests/challenges/print-matrix.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '0' } },
})
const [challenge, ...names] = positionals

/** @type {import('../../tests/challenges/print-matrix.ts').MatrixOptions['loadCases']} */
const loadCases = (id) => import(`../../tests/challenges/designs/${id}.ts`)
const options = { root, challenge, names, seeds: Number(values.seeds), loadCases }
process.exitCode = (await printMatrix(options)) ? 0 : 1
