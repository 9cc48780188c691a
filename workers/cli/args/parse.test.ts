import { describe, expect, test } from 'vitest'
import { parseArguments } from './parse.ts'
import { UsageError } from './usage-error.ts'

const parseLine = (line: string) => parseArguments(line.split(' ').filter((arg) => arg !== ''))
function getUsageError(args: string | readonly string[]): string {
  try {
    parseArguments(typeof args === 'string' ? args.split(' ').filter(Boolean) : args)
  } catch (error) {
    if (error instanceof UsageError) return error.message
    throw error
  }
  throw new Error(`${args} was accepted`)
}

test('parses a run with all its options', () => {
  const fault = { kind: 'drop', from: 'a', to: 'b', nth: 3 }
  expect(
    parseArguments([
      ...'run outbox --variant naive --scenario=crash --seed 42 --set rate=20'.split(' '),
      ...['--set', 'mode=a=b', '--fault', JSON.stringify(fault), '--code', './mine', '--json'],
    ]),
  ).toEqual({
    command: 'run',
    output: 'json',
    run: {
      lab: 'outbox',
      variant: 'naive',
      scenario: 'crash',
      seed: 42,
      knobs: new Map([
        ['rate', '20'],
        ['mode', 'a=b'],
      ]),
      faults: [fault],
      withoutScenarioFaults: false,
      code: './mine',
      host: 'simulation',
    },
  })
})

test('uses defaults for omitted options', () => {
  const run = {
    lab: 'outbox',
    variant: '',
    scenario: null,
    seed: null,
    knobs: new Map(),
    faults: [],
    withoutScenarioFaults: false,
    code: null,
    host: 'simulation',
  }
  expect(parseLine('run outbox')).toEqual({ command: 'run', output: 'text', run })
  expect(parseLine('sweep outbox')).toEqual({
    command: 'sweep',
    sweep: { mode: 'seeds', seeds: 200 },
    json: false,
    run,
  })
  expect(parseLine('sweep outbox --crash-points')).toMatchObject({
    sweep: { mode: 'crash-points', seeds: 1 },
  })
  const orders =
    'sweep outbox --mode orders --bound 2 --services a,b --max 50 --seeds 3 -o f.orrery'
  expect(parseLine(orders)).toMatchObject({
    sweep: {
      mode: 'orders',
      bound: 2,
      services: ['a', 'b'],
      max: 50,
      seeds: 3,
      file: 'f.orrery',
    },
  })
  expect(parseLine('sweep outbox --mode comparisons')).toMatchObject({
    sweep: { mode: 'comparisons', seeds: 1 },
  })
  expect(() => parseLine('sweep outbox --mode comparisons --set a=1')).toThrow(
    '--set means nothing in --mode comparisons: the lab says which runs.',
  )
  expect(parseLine('run outbox --comparisons')).toMatchObject({ comparisons: true })
  expect(parseLine('sweep outbox --mode messages --delay 20')).toMatchObject({
    sweep: { mode: 'messages', delayMs: 20, seeds: 1 },
  })
  expect(parseLine('trace outbox --format chrome -o f.json')).toEqual({
    command: 'trace',
    format: 'chrome',
    file: 'f.json',
    run,
  })
  expect(parseLine('compare outbox --variant naive')).toEqual({
    command: 'compare',
    run: { ...run, variant: 'naive' },
    with: { variant: null, code: null, knobs: new Map() },
    json: false,
  })
  expect(parseLine('compare a.orrery b.orrery --json')).toEqual({
    command: 'compare',
    files: ['a.orrery', 'b.orrery'],
    json: true,
  })
  expect(
    parseLine('compare outbox --with-variant b --with-code d --with-set rate=2'),
  ).toMatchObject({
    with: { variant: 'b', code: 'd', knobs: new Map([['rate', '2']]) },
  })
  expect(parseLine('list')).toEqual({ command: 'list', json: false })
  expect(parseLine('note outbox --write --seeds 20')).toEqual({
    command: 'note',
    lab: 'outbox',
    json: false,
    write: true,
    seeds: 20,
  })
  const all = { lab: 'outbox', exercise: null, code: 'd', show: 'task', json: false }
  expect(parseLine('exercise outbox --code d')).toEqual({ command: 'exercise', ...all })
  expect(parseLine('exercise outbox tidy --solution')).toMatchObject({
    exercise: 'tidy',
    show: 'solution',
  })
  expect(parseLine('run outbox --watch')).toMatchObject({ output: 'watch' })
  expect(parseLine('run outbox --set low=-5')).toMatchObject({
    run: { knobs: new Map([['low', '-5']]) },
  })
})

test('recognizes a request for help in any position', () => {
  for (const line of ['help', '--help', '-h', 'run --help', 'sweep x -h']) {
    expect(parseLine(line)).toEqual({ command: 'help' })
  }
})

describe('usage errors', () => {
  const commands = 'there are list, run, sweep, trace, compare, replay, sql, exercise and note.'
  const flags =
    '--variant, --scenario, --seed, --set, --fault, --no-scenario-faults, --code, --host, --exercise, --comparisons, --json, --watch, --csv and --save'
  test.each([
    ['', `Say what to do: ${commands}`],
    ['rnu outbox', `No command is called "rnu": ${commands} Did you mean run?`],
    ['rehearse f', `No command is called "rehearse": ${commands}`],
    ['toString a', `No command is called "toString": ${commands}`],
    ['run a --toString', `run has no flag --toString: there are ${flags}.`],
    ['run a --set rate=1 --set rate=2', '--set rate is there twice.'],
    ['list outbox', 'list takes no name, found "outbox".'],
    ['run', 'Say which lab: run <lab>; list shows them.'],
    ['run a b', 'run takes one lab, found "b" as well.'],
    ['run a --sede 3', `run has no flag --sede: there are ${flags}. Did you mean --seed?`],
    ['run a -s x', `run has no flag -s: there are ${flags}.`],
    ['run a --seeds 3', `run has no flag --seeds: there are ${flags}. Did you mean --seed?`],
    ['run a --seed', '--seed needs a value: --seed n.'],
    ['run a --seed --json', '--seed needs a value: --seed n.'],
    ['run a --seed 1 --seed 2', '--seed is there twice.'],
    ['run a --seed -1', '--seed is a whole number from 0 to 9007199254740991, not "-1".'],
    ['run a --seed 1e3', '--seed is a whole number from 0 to 9007199254740991, not "1e3".'],
    ['run a --set rate', '--set takes knob=value, found "rate".'],
    ['run a --set =3', '--set takes knob=value, found "=3".'],
    ['compare a.orrery', 'compare takes two replay files: compare A.orrery B.orrery.'],
    [
      'compare a.orrery b.orrery --seed 3',
      'A replay file says itself what is run: leave out --seed.',
    ],
    ['compare a --with-set rate', '--with-set takes knob=value, found "rate".'],
    ['compare a --with-code', '--with-code needs a value: --with-code DIR.'],
    ['run a --json --watch', 'Choose one of --json and --watch.'],
    ['run a --json=yes', '--json takes no value, found "yes".'],
    [
      'run a --host thread',
      'No host is called "thread": there are simulation and threads. Did you mean threads?',
    ],
    [
      'sweep a --host threads',
      'sweep repeats a run, which real threads cannot: leave --host away.',
    ],
    ['sweep a --seeds 0', '--seeds is a whole number from 1 to 1000000, not "0".'],
    [
      'sweep a --mode order',
      'No mode is called "order": there are seeds, crash-points, messages, orders, mix and comparisons. Did you mean orders?',
    ],
    [
      'sweep a --mode orders --crash-points',
      '--crash-points is short for --mode crash-points: choose one mode.',
    ],
    ['sweep a --bound 2', '--bound means nothing in --mode seeds, only in messages, orders, mix.'],
    [
      'sweep a --crash-points --delay 5',
      '--delay means nothing in --mode crash-points, only in messages, orders, mix.',
    ],
    ['sweep a --mode mix --bound 0', '--bound is a whole number from 1 to 8, not "0".'],
    ['sweep a --mode mix --services ,', '--services takes names: --services a,b.'],
    ['sql a', 'Say what to ask: sql <lab> "select …".'],
    ['sql a b c', 'sql takes one lab, found "c" as well.'],
    ['sql a b --json --csv', 'Choose one of --json and --csv.'],
    ['exercise', 'Say which lab: exercise <lab>; list shows them.'],
    ['exercise a b c', 'exercise takes a lab and an exercise, found "c" as well.'],
    ['exercise a --hint', 'Say which exercise: exercise a <id> --hint.'],
    ['exercise a b --hint --solution', 'Choose one of --hint and --solution.'],
    ['trace a', 'Say --format: there are otlp, otlp-metrics, otlp-logs, chrome, json and csv.'],
    [
      'trace a --format jsn',
      'No format is called "jsn": there are otlp, otlp-metrics, otlp-logs, chrome, json and csv. Did you mean json?',
    ],
    ['trace a --format json', 'Say where to write the trace: -o FILE.'],
    ['run a --fault crash', '--fault takes a fault as JSON, as sweep prints it, found "crash".'],
    [
      'run a --fault {"kind":"crush"}',
      'A fault has a kind: there are crash, restart, start, stop, pause, slow, partition, ' +
        'drop, duplicate, delay, deliver and overtake. Did you mean crash?',
    ],
    [
      'run a --fault {"kind":"restart","target":"a"}',
      'This restart is not complete or not right; look at atMs.',
    ],
  ])('%s', (line, message) => {
    expect(getUsageError(line)).toBe(message)
  })
})
