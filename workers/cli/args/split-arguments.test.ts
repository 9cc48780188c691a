import { expect, test } from 'vitest'
import { splitCliArguments } from './split-arguments.ts'

const split = (line: string) => splitCliArguments('sweep', line.split(' '))

test.each([
  ['-o a', 'a'],
  ['-o=a=b', 'a=b'],
  ['--output==a', '=a'],
  ['--output=', ''],
  ['--output=--json', '--json'],
  ['-o=-a', '-a'],
  ['-o -', '-'],
  ['-o -5', '-5'],
  ['--output -.5', '-.5'],
])('%s has the value "%s"', (line, value) => {
  expect(split(`${line} lab`)).toEqual({
    positionals: ['lab'],
    flagValues: new Map([['output', [value]]]),
  })
})

test.each([
  ['-output a', 'Unknown option -output for sweep'],
  ['-json', 'Unknown option -json for sweep'],
  ['-- lab', 'Unknown option -- for sweep'],
  ['--constructor', 'Unknown option --constructor for sweep'],
  ['-o --json', '--output requires a value.'],
  ['--json=', '--json does not take a value.'],
])('rejects %s', (line, message) => {
  expect(() => split(line)).toThrow(message)
})
