import { expect, test } from 'vitest'
import { noInputs } from '../../model/protocol/input-settings.ts'
import type { RunSpec } from '../../model/protocol/run-types.ts'
import { parseReplay } from './parse-replay.ts'
import {
  createReplay,
  labHasChanged,
  type Replay,
  replayToRunSpec,
  serializeReplay,
} from './replay-format.ts'

const lab = {
  id: 'outbox',
  files: {
    'lab.ts': 'export default lab()',
    'services/order.ts': 'publish first\n',
    'services/stock.ts': 'reserve\n',
    'naive/order.ts': 'commit first\n',
  },
}
const spec: RunSpec = { lab, variant: 'naive', scenario: 'crash', seed: 7, knobs: {} }
const outcome = { fingerprint: 'ab'.repeat(32), events: 118 }
const fullSpec: RunSpec = {
  ...spec,
  knobs: { rate: 150, algorithm: 'round-robin' },
  faults: [{ kind: 'crash', target: 'order', when: { side: 'after', call: 3 } }],
  withoutScenarioFaults: true,
  exercise: 'announce-once',
  code: { 'stock.ts': 'reserve\n', 'order.ts': 'mine “ü”\r\n\n  two\n' },
}
const makeReplay = (of: RunSpec = spec) => createReplay(of, outcome) as Replay
const read = (text: string) => parseReplay(text)

test('omits fields that have their default value', () => {
  expect(serializeReplay(makeReplay())).toMatchInlineSnapshot(`
    "{
      "orrery": 1,
      "simulation": 11,
      "lab": "outbox",
      "variant": "naive",
      "scenario": "crash",
      "seed": 7,
      "shipped": "978ebd8a0f92c6fe",
      "fingerprint": "abababababababababababababababababababababababababababababababab",
      "events": 118
    }
    "
  `)
  expect(serializeReplay(makeReplay()).length).toBeLessThan(280)
})

test('preserves every input of a run through serialization', () => {
  const replay = { ...makeReplay(fullSpec), batches: ['0123456789abcdef'], rows: ['AAAA', 'BB=='] }
  const text = serializeReplay(replay)
  expect(read(text)).toEqual(replay)
  expect(read(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual(replay)
  // A file that equals the shipped one is omitted, and an edited file is stored line by line.
  expect(text).toContain('"order.ts": [\n      "mine “ü”\\r",\n      "",\n      "  two",\n      ""')
  const { limits: _, ...again } = replayToRunSpec(replay, lab) as RunSpec
  expect(again).toEqual({
    ...fullSpec,
    ...noInputs,
    code: { 'order.ts': fullSpec.code!['order.ts'] },
  })
})

test('rejects a run that did not complete', () => {
  const stopped = { code: 'stopped', message: 'The run was stopped.' } as const
  expect(createReplay(spec, { ...outcome, error: stopped })).toBe(
    'Only a completed run can be replayed. The run was stopped.',
  )
  expect(createReplay(spec, { fingerprint: '', events: 0 })).toMatch(/^Only a completed run/)
  expect(createReplay({ ...spec, host: 'threads' }, outcome)).toMatch(/^A run on threads/)
  const thrown = { code: 'uncaught', message: 'order.ts:3 threw' } as const
  expect(createReplay(spec, { ...outcome, error: thrown })).toMatchObject(outcome)
})

test('reports a lab, variant, or file that does not match', () => {
  expect(replayToRunSpec({ ...makeReplay(), lab: 'retry' }, lab)).toBe(
    'This replay belongs to the lab retry, not to outbox.',
  )
  expect(replayToRunSpec({ ...makeReplay(), variant: 'naives' }, lab)).toBe(
    'outbox has no variant naives: the valid values are pattern and naive. Did you mean naive?',
  )
  expect(replayToRunSpec({ ...makeReplay(), code: { 'email.ts': '' } }, lab)).toBe(
    'outbox has no service file email.ts. Its service files are order.ts and stock.ts.',
  )
})

test('detects a lab change only in the files that the run uses', () => {
  const replay = makeReplay({ ...spec, code: { 'order.ts': 'mine' } })
  const changed = (file: string) =>
    labHasChanged(replay, { ...lab, files: { ...lab.files, [file]: 'changed' } })
  expect(labHasChanged(replay, lab)).toBe(false)
  expect(
    labHasChanged(replay, {
      ...lab,
      files: { ...lab.files, 'lab.ts': 'export default lab()\r\n' },
    }),
  ).toBe(true)
  expect(changed('lab.ts')).toBe(true)
  expect(changed('services/stock.ts')).toBe(true)
  // The replay overrides this file, so its shipped version does not matter.
  expect(changed('naive/order.ts')).toBe(false)
  expect(changed('note.md')).toBe(false)
  const windows = Object.entries(lab.files).map(([file, text]) => [
    file,
    text.replaceAll('\n', '\r\n'),
  ])
  expect(labHasChanged(replay, { ...lab, files: Object.fromEntries(windows) })).toBe(false)
})

test('accepts a hand-edited file and identifies the damage in a broken one', () => {
  const text = serializeReplay(makeReplay(fullSpec))
  const byHand = text.replace('"seed": 7,', '"seed": 7, // again').replace(/\n}\s*$/, ',\n}\n')
  expect(byHand.length).toBeGreaterThan(text.length + 9)
  expect(read(byHand)).toEqual(makeReplay(fullSpec))
  expect(read(text.replace('"seed": 7', '"seed": seven'))).toBe(
    'This replay is damaged: “"seed": seven,” cannot be parsed.',
  )
  expect(read(text.slice(0, -20))).toBe('This replay is damaged: its end cannot be parsed.')
})

const edited = (change: object) =>
  JSON.stringify({ ...JSON.parse(serializeReplay(makeReplay())), ...change })

test.each([
  ['an empty file', '', /^This is not a replay file .* valid JSON/],
  ['another JSON file', '{ "name": "orrery" }', /^This is not a replay file\. .*an "orrery" field/],
  ['a list', '[1]', /^This is not a replay file/],
  ['null', 'null', /^This is not a replay file/],
  [
    'a later format',
    edited({ orrery: 2 }),
    'This replay uses format 2, but this version of Orrery supports only format 1.',
  ],
  [
    'an object as the format',
    edited({ orrery: { a: 1 } }),
    /must be a format number .* it is {"a":1}\.$/,
  ],
  ['a quoted format', edited({ orrery: '1' }), /without quotes, such as 1, but it is "1"\.$/],
  [
    'a title in place of the lab ID',
    edited({ lab: 'My Lab' }),
    /at "lab": expected a lab's ID of .* hyphens, such as "pagination", but found "My Lab"\.$/,
  ],
  ['an uppercase variant', edited({ variant: 'Naive' }), /expected a name .* found "Naive"\.$/],
  ['a short digest', edited({ shipped: 'abc' }), /expected 16 lowercase hexadecimal digits/],
  [
    'a service file with its folder',
    edited({ code: { 'services/order.ts': ['x'] } }),
    /a module such as "lib\/retry.ts", but found "services\/order.ts"\.$/,
  ],
  [
    'an unknown field',
    edited({ speed: 2 }),
    'This replay contains "speed", which format 1 does not support.',
  ],
  [
    'path traversal in the lab ID',
    edited({ lab: '../../etc' }),
    /^This replay has an invalid value at "lab"/,
  ],
  [
    'path traversal in a file name',
    edited({ code: { '../order.ts': ['x'] } }),
    /^This replay has an invalid value at "code/,
  ],
  ['a __proto__ field', edited({}).replace('{', '{"__proto__":{"a":1},'), /__proto__/],
  [
    'a string instead of an array of lines',
    edited({ code: { 'order.ts': 'x' } }),
    /^This replay has an invalid value at "code.order.ts"/,
  ],
  [
    'an oversized source file',
    edited({ code: { 'order.ts': ['x'.repeat(600_000)] } }),
    /^This replay has an invalid value at "code.order.ts"/,
  ],
  [
    'an unknown fault',
    edited({ faults: [{ kind: 'meteor' }] }),
    /^This replay has an invalid value at "faults.0/,
  ],
  [
    'an unknown field in a fault',
    edited({ faults: [{ kind: 'start', service: 'a', atMs: 1, x: 1 }] }),
    /"faults.0.x"/,
  ],
  [
    'a missing field',
    edited({ seed: undefined }),
    'This replay is missing the required field "seed".',
  ],
  [
    'an invalid fingerprint',
    edited({ fingerprint: 'abc' }),
    /^This replay has an invalid value at "fingerprint"/,
  ],
  [
    'a fractional event count',
    edited({ events: 1.5 }),
    /^This replay has an invalid value at "events"/,
  ],
  [
    'rows that are not Base64',
    edited({ rows: ['<script>'] }),
    /^This replay has an invalid value at "rows.0"/,
  ],
  [
    'deeply nested JSON',
    `{"orrery":1,"knobs":${'['.repeat(100_000)}${']'.repeat(100_000)}}`,
    /^This replay/,
  ],
  [
    'an oversized file',
    `${serializeReplay(makeReplay())}${' '.repeat(3_000_000)}`,
    /^This file is too long for a replay/,
  ],
])('rejects %s', (_what, text, message) => {
  expect(read(text)).toMatch(message)
})

test('stores added modules and detects a change to a shipped module', () => {
  const withModule = (text: string) => ({
    ...lab,
    files: { ...lab.files, 'services/lib/a.ts': text },
  })
  const code = { 'lib/a.ts': 'shipped', 'lib/b.ts': 'added\n' }
  const replay = read(
    serializeReplay(makeReplay({ ...spec, lab: withModule('shipped'), code })),
  ) as Replay
  expect(replayToRunSpec(replay, withModule('shipped'))).toHaveProperty('code', {
    'lib/b.ts': 'added\n',
  })
  expect(labHasChanged(replay, withModule('shipped'))).toBe(false)
  expect(labHasChanged(replay, withModule('changed'))).toBe(true)
})

test('opens a file that an earlier release marked as not exactly repeatable', () => {
  const text = serializeReplay(createReplay(spec, outcome) as Replay)
  expect(read(JSON.stringify({ ...JSON.parse(text), unrepeatable: true }))).toMatchObject(
    read(text) as Replay,
  )
})
