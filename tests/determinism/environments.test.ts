/**
 * A run has the same fingerprint with a new or restored database, in a new or reused realm, and in
 * this process or through the CLI in another time zone and locale.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import { defaultRunLimits } from '../../app/model/protocol/run-limits.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { TraceRecordingSetup } from '../../app/simulation/session/run-inputs.ts'
import { EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { isRunProblem, loadLabDefinition } from '../../workers/simulation/compile-lab.ts'
import { createTraceHash, SimulationRunner } from '../../workers/simulation/simulation-runner.ts'
import { repositoryRoot } from '../support/source-files.ts'

const patterns = path.join(repositoryRoot, 'patterns')
/** The labs are read once, so that edits during the test cannot affect it. */
const labs = new Map(listLabIds(patterns).map((id) => [id, readLabFiles(patterns, id)]))
const out = (...parts: string[]) => path.join(repositoryRoot, 'out', ...parts)
const timeout = 240_000

let host: SimulationRunner
beforeAll(() => {
  host = openHost()
})
afterEach(() => vi.restoreAllMocks())

const openHost = () =>
  new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
  })

/** The command-line arguments that identify a run. */
interface RunArgs {
  readonly id: string
  readonly seed: number
}
const formatCommand = ({ id, seed }: RunArgs) => `npm run orrery -- run ${id} --seed ${seed}`

function createSpec({ id, seed }: RunArgs): RunSpec {
  const lab = labs.get(id)!
  const definition = loadLabDefinition(host.realm, lab)
  if (isRunProblem(definition)) throw new Error(definition.message)
  const [scenario] = Object.keys(definition.spec.scenarios)
  return { lab, variant: 'pattern', scenario: scenario!, seed, knobs: {} }
}

function recording(): TraceRecordingSetup {
  return {
    options: { rows: 0, payloadBytes: defaultRunLimits.payloadBytes, hash: createTraceHash() },
    ports: {
      allocate: (_kind, size) => new ArrayBuffer(size),
      onNameAdded: () => {},
      onLaneAdded: () => {},
    },
    header: new Float64Array(8),
    history: false,
  }
}

/** Returns the fingerprint of a run in this process. */
async function fingerprint(run: RunArgs, runner: SimulationRunner = host): Promise<string> {
  const prepared = await runner.prepare(createSpec(run))
  if (isRunProblem(prepared)) throw new Error(`${formatCommand(run)}: ${prepared.message}`)
  const ready = await runner.begin(prepared, recording())
  if (isRunProblem(ready)) throw new Error(`${formatCommand(run)}: ${ready.message}`)
  await runner.advance(ready.session)
  return ready.session.sim.recorder.fingerprint()
}

test('produces the same fingerprint with a new database as with a restored one', {
  timeout,
}, async () => {
  const run = { id: 'transactional-outbox', seed: 1 }
  const restored = await fingerprint(run)
  const rebuild = vi.spyOn(EmbeddedDatabase.prototype, 'rebuild')
  vi.spyOn(EmbeddedDatabase.prototype, 'restore').mockReturnValue(false)
  expect(await fingerprint(run)).toBe(restored)
  expect(rebuild).toHaveBeenCalled()
})

test('produces the same fingerprint in a new realm with nothing compiled', {
  timeout,
}, async () => {
  const other = openHost()
  for (const id of ['load-balancer', 'circuit-breaker']) {
    const run = { id, seed: 1 }
    expect(await fingerprint(run, other)).toBe(await fingerprint(run))
  }
})

test('produces different fingerprints for different seeds', { timeout }, async () => {
  const prints = new Set<string>()
  for (let seed = 1; seed <= 10; seed++)
    prints.add(await fingerprint({ id: 'load-balancer', seed }))
  expect(prints.size).toBe(10)
  const first = await fingerprint({ id: 'transactional-outbox', seed: 1 })
  expect(await fingerprint({ id: 'transactional-outbox', seed: 2 })).not.toBe(first)
})

/** The labs to run through the CLI, each in a different time zone and locale. */
const environments = [
  { id: 'load-balancer', TZ: 'Asia/Kolkata', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
  { id: 'transactional-outbox', TZ: 'America/St_Johns', LANG: 'de_DE.UTF-8', LC_ALL: 'C' },
  { id: 'circuit-breaker', TZ: 'Pacific/Apia', LANG: 'ar_EG.UTF-8', LC_ALL: '' },
]

/** Service code that tries to observe the machine's time zone and locale. */
const localeProbe = `
console.log(String(new Date(2026, 6, 1, 12)), new Date(0).getHours(), Date.parse('2026-07-01T12:00'))
console.log(['ä', 'z', 'I', 'i', 'Z'].sort((a, b) => a.localeCompare(b)).join(''))
console.log('TITLE'.toLocaleLowerCase(), 'title'.toLocaleUpperCase('tr'))
try { console.log((1234.5).toLocaleString('de')) } catch (error) { console.log(String(error)) }
try { console.log(new Date(0).toLocaleDateString()) } catch (error) { console.log(String(error)) }
`

test("hides the machine's time zone and locale from services", { timeout }, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-place-'))
  const id = 'circuit-breaker'
  const service = labs.get(id)!.files['services/payments.ts']!
  writeFileSync(path.join(folder, 'payments.ts'), `${service}\n${localeProbe}`)
  const args = [out('workers', 'cli.js'), 'run', id, '--code', folder]
  const runIn = async (variables: NodeJS.ProcessEnv, ...extraArgs: string[]) => {
    const options = { env: { ...process.env, ...variables }, maxBuffer: 256 << 20 }
    const { stdout } = await promisify(execFile)(process.execPath, [...args, ...extraArgs], options)
    return stdout
  }
  const [turkish, american] = [
    { TZ: 'Asia/Kolkata', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
    { TZ: 'America/St_Johns', LANG: 'en_US.UTF-8', LC_ALL: 'en_US.UTF-8' },
  ]
  const extractLogs = (text: string) =>
    text
      .split('\n')
      .filter((line) => / log +/.test(line))
      .slice(0, 5)
  const here = await runIn(turkish, '--watch')
  expect(extractLogs(here).join('\n')).toMatch(/2026 12:00:00 GMT\+0000 .*\b0 1782907200000/)
  expect(extractLogs(here).join('\n')).toMatch(
    /äiIzZ.*title TİTLE.*locale 'de' is not available.*1\/1\/1970/s,
  )
  expect(extractLogs(await runIn(american, '--watch'))).toEqual(extractLogs(here))
  rmSync(folder, { recursive: true, force: true })
})

test.each(environments)(
  'produces the same fingerprint for $id through the CLI in $TZ',
  { timeout },
  async ({ id, ...variables }) => {
    const run = { id, seed: 1 }
    const args = [out('workers', 'cli.js'), 'run', id, '--seed', '1', '--json']
    const options = { env: { ...process.env, ...variables }, maxBuffer: 256 << 20 }
    const { stdout } = await promisify(execFile)(process.execPath, args, options)
    const { fingerprint: printed, scenario } = JSON.parse(stdout)
    expect(scenario).toBe(createSpec(run).scenario)
    expect(printed).toBe(await fingerprint(run))
  },
)
