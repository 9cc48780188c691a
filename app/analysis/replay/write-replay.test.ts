import { expect, test } from 'vitest'
import { compressToLines } from './compressed-lines.ts'
import { decodeReplayDetails } from './parse-recording.ts'
import { parseReplay } from './parse-replay.ts'
import type { RecordedOutcome } from './recording.ts'
import { type Replay, serializeReplay } from './replay-format.ts'
import { writeReplay } from './write-replay.ts'

const outcome: RecordedOutcome = {
  virtualMs: 10,
  truncated: false,
  knobs: {},
  error: null,
  uncaught: [],
  remarks: [],
  histories: {},
  checks: [
    {
      name: 'latency is low',
      kind: 'always',
      judged: true,
      held: false,
      count: 1,
      witness: { event: 1, because: 'no request ended', value: Number.POSITIVE_INFINITY },
    },
  ],
}
const replay: Replay = {
  simulation: 10,
  lab: 'shop',
  variant: 'pattern',
  scenario: 'steady',
  seed: 1,
  knobs: {},
  faults: [],
  withoutScenarioFaults: false,
  exercise: null,
  code: {},
  files: { 'lab.ts': 'export {}\n', 'services/shop.ts': '// “quoted”\r\n' },
  shipped: '0'.repeat(16),
  fingerprint: '1'.repeat(64),
  events: 1,
  batches: [],
  outcome,
  rows: [],
}

async function writeAndRead(changes: Partial<Replay>): Promise<Replay | string> {
  const written = await writeReplay({ ...replay, ...changes })
  return typeof written === 'string' ? written : parseReplay(written.text)
}

const createLargeFiles = (prefix: string, character: string): Record<string, string> =>
  Object.fromEntries(['a', 'b', 'c'].map((name) => [`${prefix}${name}.ts`, character.repeat(5e5)]))

test('reads back the files and the verdicts, including a number that JSON lacks', async () => {
  expect(await writeAndRead({})).toEqual(replay)
})

test('omits a part that the reader would reject, and keeps the others', async () => {
  expect(await writeAndRead({ rows: ['AAAA'], details: ['AAAA'] })).toEqual(replay)
  const invalid = { ...outcome, virtualMs: -1 }
  expect(await writeAndRead({ outcome: invalid })).toEqual({ ...replay, outcome: undefined })
})

test('measures a file in bytes, as the window does when it opens it', async () => {
  const ascii = createLargeFiles('services/', 'x')
  expect(await writeAndRead({ files: ascii })).toEqual({ ...replay, files: ascii })
  const wide = createLargeFiles('services/', '語')
  expect(await writeAndRead({ files: wide })).toEqual({ ...replay, files: undefined })
  expect(await writeAndRead({ code: createLargeFiles('', '語') })).toContain('larger than 4 MB')
})

test.each(['../lab.ts', '/etc/lab.ts', 'exercises.ts', 'exercises/a/solution.patch', 'note.md'])(
  'rejects a file that contains %s',
  (name) => {
    const text = serializeReplay({ ...replay, files: { [name]: '' } })
    expect(parseReplay(text)).toContain('expected a path such as "lab.ts"')
  },
)

test('rejects tables that have the wrong shape', async () => {
  const lines = await compressToLines('{"series":[{"name":1}]}', 1_000)
  expect(await decodeReplayDetails(lines)).toBe('The tables and charts in this replay are damaged.')
})
