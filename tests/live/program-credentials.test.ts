// @module-tag real-time
/** Nothing that Orrery shows or saves has a credential of an outside program or of its lab. */

import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, type TestContext, test, vi } from 'vitest'
import { readRunTexts } from '../../app/analysis/inputs/credential-replacer.ts'
import { decodeReplayDetails } from '../../app/analysis/replay/parse-recording.ts'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { listDecodedTexts } from '../../workers/live/replace-in-live-input.ts'
import { runOrreryCliIn } from '../support/build.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { runCommandIn } from '../support/run-command.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { programsFolder } from './run-program.ts'

const signingSecret = 'whsec-invented-signing-secret'
const variables = {
  MAILER_API_KEY: 'mk-invented-0123456789',
  STRIPE_KEY: 'sk-invented-0123456789',
  SIGNING_SECRET: signingSecret,
}
const [shellToken, givenToken] = ['shell-invented-0123456789', 'given-invented-0123456789']
/** Matches every credential of this test and of the program. */
const credential = /invented|[a-z0]+-pw|c0ffee00/g

const labFiles = {
  'settings.json': JSON.stringify({
    secret: signingSecret,
    authorization: 'Bearer settings-invented-token',
  }),
  'lab.ts': `
    import { constant, lab, scenario } from 'orrery'
    import settings from './settings.json'
    export default lab({
      services: {
        provider: { env: { SECRET: settings.secret, HEADER: settings.authorization } },
        mirror: {},
        receiver: { database: true },
        cache: { component: { kind: 'cache' } },
      },
      topics: { events: { partitions: 1 } },
      scenarios: {
        twice: scenario({
          title: 'Twice',
          about: 'One event is delivered twice.',
          endMs: 500,
          load: [constant({ from: 'shop', to: 'provider', method: 'announce', rate: 10, count: 1, payload: () => ({ id: 'evt-4711' }) })],
        }),
      },
    })`,
  'checks.ts': `
    import { always } from 'orrery'
    export default [
      always('an event takes effect once', (run) => {
        const requests = run.requests().filter(({ outcome }) => outcome === 'ok')
        const rows = run.query('receiver', 'select * from credits')
        if (requests.length > 0 && rows.length > 1) return { subject: 'evt-4711', because: JSON.stringify(rows[1]) }
      }, { id: 'once' }),
    ]`,
  'services/mirror.ts': `
    import { handle } from 'orrery'
    handle('echo', (payload) => payload)`,
  'services/provider.ts': `
    import { createHmac } from 'node:crypto'
    import { handle } from 'orrery'
    handle('announce', async (event) => {
      const body = JSON.stringify(event)
      const signature = createHmac('sha256', process.env.SECRET).update(body).digest('hex')
      const headers = { 'x-signature': signature, authorization: process.env.HEADER }
      for (const _ of [1, 2]) {
        const response = await fetch('http://receiver/hook', { method: 'POST', headers, body })
        if (!response.ok) throw new Error(await response.text())
      }
    })`,
}

async function readDecodedReplay(text: string): Promise<string> {
  const { rows, details, faults = [] } = JSON.parse(text)
  const trace = (await decodeReplayRows(rows)) as TraceReader
  const inputs = faults
    .flatMap((it: { inputs?: object[] }) => it.inputs ?? [])
    .map(listDecodedTexts)
  return JSON.stringify([
    [...readRunTexts(trace, null)],
    await decodeReplayDetails(details),
    inputs,
  ])
}

/** Runs a command in a new folder, and asserts that no output or saved file has a credential. */
async function runWithoutLeak({ skip }: TestContext, files: object, ...args: string[]) {
  const folder = createTestFolder('orrery-credentials-')
  writeFiles(path.join(folder, 'lab'), { ...labFiles, ...files })
  const dotenv = Object.entries(variables).map(([name, value]) => `${name}=${value}\n`)
  writeFiles(folder, { '.env': dotenv.join(''), 'saved/empty': '' })
  vi.stubEnv('SHELL_TOKEN', shellToken)
  const { out, error } = await runOrreryCliIn(folder, ...args, '--report', 'saved/bug.md')
  vi.unstubAllEnvs()
  if (/behind the clock|too slow/.test(out) && !out.includes('failed')) skip(out)
  const read = (name: string): string => readFileSync(path.join(folder, 'saved', name), 'utf8')
  expect(readdirSync(path.join(folder, 'saved')), out + error).toContain('bug.md')
  const replay = read('bug.orrery')
  const shown = args.includes('--service') ? { out, error } : {}
  const texts = { ...shown, decoded: await readDecodedReplay(replay) }
  const saved = readdirSync(path.join(folder, 'saved')).map((name) => [name, read(name)])
  for (const [name, text] of [...Object.entries(texts), ...saved])
    expect(
      text.match(credential),
      `${name}: ${text.match(/.{0,99}(invented|-pw|c0ffee)/)}`,
    ).toBeNull()
  for (const [name] of saved.filter(([name]) => name !== 'empty'))
    expect(statSync(path.join(folder, 'saved', name!)).mode & 0o777, name).toBe(0o600)
  const repeat = async (...flags: string[]): Promise<string> =>
    (await runCommandIn(folder, 'replay', 'saved/bug.orrery', '--approve-code', ...flags)).out
  return { out, error, report: read('bug.md'), replay: JSON.parse(replay), repeat }
}

const selectProgram = (design: string): string[] => [
  '--service',
  `receiver='${process.execPath}' '${programsFolder}/credentials.mjs' ${design} --api-key invented`,
  ...['--env', `GIVEN_TOKEN=${givenToken}`],
]
const save = ['--save', 'saved/bug.orrery']
/** The check fails only if the program has read back its values and accepted both signatures. */
const observed = /Observed: \{"event_id":"evt-4711"/

describe.runIf(requiresPosix())('credentials', { timeout: 120_000 }, () => {
  test('the saved run repeats with placeholders', async (context) => {
    const args = ['run', './lab', ...selectProgram('plain'), ...save, '--watch', '--csv', 'saved']
    const { error, report, replay, repeat } = await runWithoutLeak(context, {}, ...args)
    expect(report).toMatch(observed)
    expect(report).toContain('"idempotency_key":"order-1"')
    expect(error).toMatch(/Starting on \d+ with placeholder-\d+, placeholder-\d+,/)
    expect(report).toContain(replay.outcome.checks[0].witness.because)
    const repeated = await repeat()
    expect(repeated).toContain('replayed: identical')
    expect(repeated).toContain(replay.outcome.checks[0].witness.because.slice(0, 40))
  })

  test('a run that a placeholder would change keeps its events', {
    tags: ['slow'],
  }, async (context) => {
    const args = [
      'sweep',
      './lab',
      ...selectProgram('constraint'),
      '-o',
      'saved/bug.orrery',
      '--json',
    ]
    const { out, report, replay, repeat } = await runWithoutLeak(context, {}, ...args)
    const { verdict, story } = JSON.parse(out)
    expect(report).toMatch(observed)
    expect(replay.outcome.checks[0].witness.because).toBe(verdict.failure.because)
    expect(replay.outcome.histories.once.rows).toHaveLength(story.rows.length)
    expect(await repeat()).toContain('diverged')
  })

  test('a run without a program saves no secret of its settings', async (context) => {
    const receiver = `
      import { db, serve } from 'orrery'
      await db.migrate('create table credits (event_id text, header text)')
      serve(async ({ headers }) => {
        await db.query("insert into credits values ('evt-4711', $1)", [headers.get('authorization')])
        return new Response()
      })`
    const files = { 'services/receiver.ts': receiver }
    const args = ['run', './lab', ...save, '--csv', 'saved']
    const { report, repeat } = await runWithoutLeak(context, files, ...args)
    expect(report).toContain('"header":"Bearer placeholder-2"')
    expect(await repeat('--lab', './lab')).toContain('replayed: identical')
  })
})
