/** Parses the arguments of `npm run bench`. */
import { parseArgs } from 'node:util'
import { type Suite, suites } from './suites.ts'

export const usage = `Usage: npm run bench -- [--against COMMIT] [--rounds N] [--write] [SUITE …]
  --against COMMIT  Alternate with a build of this commit, and print the ratios
  --rounds N        Measure each build N times (default: 3)
  --write           Store the results and update bench/README.md
  SUITE             ${suites.map(({ name }) => name).join(', ')} (default: all)`

interface BenchmarkOptions {
  readonly selected: readonly Suite[]
  readonly against: string | undefined
  readonly rounds: number
  readonly writes: boolean
}

/** Throws if an argument is invalid. */
export function parseOptions(args: readonly string[]): BenchmarkOptions {
  const { values, positionals: names } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      against: { type: 'string' },
      rounds: { type: 'string', default: '3' },
      write: { type: 'boolean', default: false },
    },
  })
  if (!/^[1-9]\d*$/.test(values.rounds))
    throw new Error(`--rounds must be a positive integer, not '${values.rounds}'.`)
  const unknown = names.find((name) => !suites.some((suite) => suite.name === name))
  if (unknown !== undefined) throw new Error(`There is no suite named '${unknown}'.`)
  const selected = suites.filter(({ name }) => names.length === 0 || names.includes(name))
  return {
    selected,
    against: values.against,
    rounds: Number(values.rounds),
    writes: values.write,
  }
}
