import { describe, expect, test } from 'vitest'
import { parseCliArguments } from './parse.ts'
import { UsageError } from './usage-error.ts'

const parseLine = (line: string) => parseCliArguments(line.split(' ').filter((arg) => arg !== ''))
function getUsageError(args: string | readonly string[]): string {
  try {
    parseCliArguments(typeof args === 'string' ? args.split(' ').filter(Boolean) : args)
  } catch (error) {
    if (error instanceof UsageError) return error.message
    throw error
  }
  throw new Error(`${args} was accepted`)
}

test('parses a run with all its options', () => {
  const fault = { kind: 'drop', from: 'a', to: 'b', nth: 3 }
  expect(
    parseCliArguments([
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
    failOnViolation: true,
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
    '--set cannot be used with --mode comparisons, because the lab defines the runs.',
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
  expect(parseLine('exercise outbox --code d')).toEqual({
    command: 'exercise',
    ...all,
    failOnViolation: true,
  })
  expect(parseLine('exercise outbox tidy --solution')).toMatchObject({
    exercise: 'tidy',
    show: 'solution',
  })
  expect(parseLine('run outbox --watch')).toMatchObject({ output: 'watch' })
  expect(parseLine('run outbox --set low=-5')).toMatchObject({
    run: { knobs: new Map([['low', '-5']]) },
  })
})

test('recognizes a request for the version', () => {
  expect(parseLine('--version')).toEqual({ command: 'version' })
})

test('recognizes a request for help in any position', () => {
  for (const line of ['sweep --help', 'sweep x -h', 'help sweep'])
    expect(parseLine(line)).toEqual({ command: 'help', topic: 'sweep' })
  for (const line of ['help', '--help', '-h']) {
    expect(parseLine(line)).toEqual({ command: 'help' })
  }
})

describe('usage errors', () => {
  const commands =
    'the valid values are list, run, race, sweep, step, serve, trace, compare, replay, sql, exercise, starter, challenge, board, grade, note, verify, merge, postgres, export, new, types and patch.'
  const flags =
    '--variant, --scenario, --seed, --set, --fault, --no-scenario-faults, --send, --no-traffic, --code, --host, --postgres, --amqp, --time-scale, --exercise, --service, --env, --comparisons, --json, --watch, --csv, --save, --report, --fail-on-violation and --no-fail-on-violation'
  test.each([
    ['', `Missing command: ${commands}`],
    ['rnu outbox', `Unknown command "rnu": ${commands} Did you mean run?`],
    ['rehearse f', `Unknown command "rehearse": ${commands}`],
    ['toString a', `Unknown command "toString": ${commands}`],
    ['run a --toString', `Unknown option --toString for run: the valid values are ${flags}.`],
    ['run a --set rate=1 --set rate=2', '--set rate can be specified only once.'],
    ['list outbox', 'Unexpected argument "outbox". list takes no arguments.'],
    ['run', 'Missing lab name. Use run <lab>, or use list to see the labs.'],
    ['run a b', 'Unexpected argument "b". run takes one lab.'],
    [
      'run a --sede 3',
      `Unknown option --sede for run: the valid values are ${flags}. Did you mean --seed?`,
    ],
    ['run a -s x', `Unknown option -s for run: the valid values are ${flags}.`],
    [
      'run a --seeds 3',
      `Unknown option --seeds for run: the valid values are ${flags}. Did you mean --seed?`,
    ],
    ['run a --seed', '--seed requires a value. Use --seed N.'],
    ['run a --seed --json', '--seed requires a value. Use --seed N.'],
    ['run a --seed 1 --seed 2', '--seed can be specified only once.'],
    ['run a --seed -1', '--seed must be an integer from 0 to 9007199254740991, but it is "-1".'],
    ['run a --seed 1e3', '--seed must be an integer from 0 to 9007199254740991, but it is "1e3".'],
    ['run a --set rate', '--set must have the form name=value, but it is "rate".'],
    ['run a --set =3', '--set must have the form name=value, but it is "=3".'],
    [
      'compare a.orrery',
      'compare requires exactly two replay files. Usage: compare A.orrery B.orrery',
    ],
    [
      'compare a.orrery b.orrery --seed 3',
      '--seed cannot be used with replay files, because each file defines its own run.',
    ],
    ['compare a --with-set rate', '--with-set must have the form name=value, but it is "rate".'],
    ['compare a --with-code', '--with-code requires a value. Use --with-code DIR.'],
    ['run a --json --watch', '--json and --watch cannot be used together.'],
    ['run a --json=yes', '--json does not take a value. Remove "=yes".'],
    [
      'run a --host thread',
      'Unknown host "thread": the valid values are simulation, threads and servers. Did you mean threads?',
    ],
    [
      'sweep a --host threads',
      'sweep requires a deterministic run and does not support --host threads. Remove the --host option.',
    ],
    ['sweep a --seeds 0', '--seeds must be an integer from 1 to 1000000, but it is "0".'],
    [
      'sweep a --mode order',
      'Unknown mode "order": the valid values are seeds, crash-points, messages, orders, mix, clocks and comparisons. Did you mean orders?',
    ],
    [
      'sweep a --mode orders --crash-points',
      '--crash-points is short for --mode crash-points and cannot be combined with another mode.',
    ],
    [
      'sweep a --bound 2',
      '--bound cannot be used with --mode seeds. It applies to these modes: messages, orders, mix.',
    ],
    [
      'sweep a --crash-points --delay 5',
      '--delay cannot be used with --mode crash-points. It applies to these modes: messages, orders, mix.',
    ],
    ['sweep a --mode mix --bound 0', '--bound must be an integer from 1 to 8, but it is "0".'],
    [
      'sweep a --mode mix --services ,',
      '--services requires at least one service name, as in --services a,b.',
    ],
    ['sql a', 'Missing query. Use sql <lab> "select …".'],
    ['sql a b c', 'Unexpected argument "c". sql takes one lab.'],
    ['sql a b --json --csv', '--json and --csv cannot be used together.'],
    ['exercise', 'Missing lab name. Use exercise <lab>, or use list to see the labs.'],
    ['exercise a b c', 'Unexpected argument "c". exercise takes one lab and one exercise.'],
    ['exercise a --hint', 'Missing exercise ID. Use exercise a <id> --hint.'],
    ['exercise a b --hint --solution', '--hint and --solution cannot be used together.'],
    [
      'trace a',
      'Missing --format: the valid values are otlp, otlp-metrics, otlp-logs, chrome, json and csv.',
    ],
    [
      'trace a --format jsn',
      'Unknown format "jsn": the valid values are otlp, otlp-metrics, otlp-logs, chrome, json and csv. Did you mean json?',
    ],
    ['trace a --format json', 'Missing output file. Use -o FILE.'],
    [
      'run a --fault crash',
      '--fault must be JSON or have the form stop:target=shop:atMs=500, with each field once, but it is "crash".',
    ],
    [
      'run a --fault {"kind":"crush"}',
      'The fault has no valid "kind": the valid values are crash, restart, start, stop, pause, slow, partition, ' +
        'drop, duplicate, delay, deliver, overtake, overlap, hold and skew. Did you mean crash?',
    ],
    [
      'run a --fault {"kind":"restart","target":"a"}',
      'This restart fault has missing or invalid fields: atMs.',
    ],
  ])('%s', (line, message) => {
    expect(getUsageError(line)).toBe(message)
  })
})

test.each([
  'run retry --revision 3',
  'exercise retry --revision=current',
  'grade class --revision 3',
  'challenge submit bank design --revision current',
])('explains that --revision no longer exists: %s', (command) => {
  expect(() => parseCliArguments(command.split(' '))).toThrow(/one version.*Remove the option/)
})

test.each([
  ['exercise a b --code d', true],
  ['exercise a b --service s=true', true],
  ['challenge submit a d', true],
  ['board test d', true],
  ['sweep a', true],
  ['merge d', true],
  ['sweep a --shard 1/2', false],
  ['challenge run a d', false],
  ['run a', false],
  ['step a --request 1', false],
  ['trace a --format csv -o f', false],
])('the exit code of %s depends on the verdict by default: %s', (line, isDefault) => {
  const isOn = (flag: string) => Boolean(Object(parseLine(line + flag)).failOnViolation)
  const flags = ['', ' --fail-on-violation', ' --no-fail-on-violation']
  expect(flags.map(isOn)).toEqual([isDefault, true, false])
  expect(() => isOn(flags.join(''))).toThrow('cannot be used together')
})
