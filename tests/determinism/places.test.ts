/**
 * Every way to make a run gives the same fingerprint: over a new database or a restored one, in a
 * used realm or a new one, in this process or as a command in another part of the world.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import { defaultLimits } from '../../app/protocol/limits.ts'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { Recording } from '../../app/runtime/run-inputs.ts'
import { Database } from '../../workers/postgres/embedded/database.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { definitionOf, isProblem } from '../../workers/simulation/compile-lab.ts'
import { Host, sha256 } from '../../workers/simulation/simulation-runner.ts'
import { serversOver } from '../fixtures/server.ts'
import { build } from '../support/build.ts'
import { root } from '../support/source-files.ts'

const patterns = path.join(root, 'patterns')
/** Read once: somebody may be writing at one while this runs. */
const labs = new Map(labIds(patterns).map((id) => [id, readLabFiles(patterns, id)]))
const out = (...parts: string[]) => path.join(root, 'out', ...parts)
const timeout = 240_000

let host: Host
beforeAll(() => {
  build()
  host = openHost()
})
afterEach(() => vi.restoreAllMocks())

const openHost = () =>
  new Host({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
    servers: serversOver(out()),
  })

/** What a run is asked with on the command line. */
interface Asked {
  readonly id: string
  readonly seed: number
}
const nameOf = ({ id, seed }: Asked) => `npm run orrery -- run ${id} --seed ${seed}`

function specOf({ id, seed }: Asked): RunSpec {
  const lab = labs.get(id)!
  const definition = definitionOf(host.realm, lab)
  if (isProblem(definition)) throw new Error(definition.message)
  const [scenario] = Object.keys(definition.spec.scenarios)
  return { lab, variant: 'pattern', scenario: scenario!, seed, knobs: {} }
}

function recording(): Recording {
  return {
    options: { rows: 0, payloadBytes: defaultLimits.payloadBytes, hash: sha256() },
    ports: { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    header: new Float64Array(8),
    history: false,
  }
}

/** Fingerprint of a run in this process. */
async function fingerprint(asked: Asked, on: Host = host): Promise<string> {
  const prepared = await on.prepare(specOf(asked))
  if (isProblem(prepared)) throw new Error(`${nameOf(asked)}: ${prepared.message}`)
  const ready = await on.begin(prepared, recording())
  if (isProblem(ready)) throw new Error(`${nameOf(asked)}: ${ready.message}`)
  await on.advance(ready.session)
  return ready.session.sim.recorder.fingerprint()
}

test('determinism: a new database instead of a restored one', { timeout }, async () => {
  const asked = { id: 'transactional-outbox', seed: 1 }
  const restored = await fingerprint(asked)
  const rebuild = vi.spyOn(Database.prototype, 'rebuild')
  vi.spyOn(Database.prototype, 'restore').mockReturnValue(false)
  expect(await fingerprint(asked)).toBe(restored)
  expect(rebuild).toHaveBeenCalled()
})

test('determinism: another realm, with nothing compiled yet', { timeout }, async () => {
  const other = openHost()
  for (const id of ['load-balancer', 'circuit-breaker']) {
    const asked = { id, seed: 1 }
    expect(await fingerprint(asked, other)).toBe(await fingerprint(asked))
  }
})

test('determinism: another seed is another run', { timeout }, async () => {
  const prints = new Set<string>()
  for (let seed = 1; seed <= 10; seed++)
    prints.add(await fingerprint({ id: 'load-balancer', seed }))
  expect(prints.size).toBe(10)
  const first = await fingerprint({ id: 'transactional-outbox', seed: 1 })
  expect(await fingerprint({ id: 'transactional-outbox', seed: 2 })).not.toBe(first)
})

/** The same on the command line, in another part of the world. */
const places = [
  { id: 'load-balancer', TZ: 'Asia/Kolkata', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
  { id: 'transactional-outbox', TZ: 'America/St_Johns', LANG: 'de_DE.UTF-8', LC_ALL: 'C' },
  { id: 'circuit-breaker', TZ: 'Pacific/Apia', LANG: 'ar_EG.UTF-8', LC_ALL: '' },
]

/** What code of a learner's may ask of the machine's time and language. */
const asksOfPlace = `
console.log(String(new Date(2026, 6, 1, 12)), new Date(0).getHours(), Date.parse('2026-07-01T12:00'))
console.log(['ä', 'z', 'I', 'i', 'Z'].sort((a, b) => a.localeCompare(b)).join(''))
console.log('TITLE'.toLocaleLowerCase(), 'title'.toLocaleUpperCase('tr'))
try { console.log((1234.5).toLocaleString('de')) } catch (error) { console.log(String(error)) }
try { console.log(new Date(0).toLocaleDateString()) } catch (error) { console.log(String(error)) }
`

test('determinism: local time and language reach no service', { timeout }, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-place-'))
  const id = 'circuit-breaker'
  const service = labs.get(id)!.files['services/payments.ts']!
  writeFileSync(path.join(folder, 'payments.ts'), `${service}\n${asksOfPlace}`)
  const words = [out('workers', 'cli.js'), 'run', id, '--code', folder]
  const runIn = async (world: NodeJS.ProcessEnv, ...more: string[]) => {
    const options = { env: { ...process.env, ...world }, maxBuffer: 256 << 20 }
    const { stdout } = await promisify(execFile)(process.execPath, [...words, ...more], options)
    return stdout
  }
  const [turkish, american] = [
    { TZ: 'Asia/Kolkata', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
    { TZ: 'America/St_Johns', LANG: 'en_US.UTF-8', LC_ALL: 'en_US.UTF-8' },
  ]
  const told = (text: string) =>
    text
      .split('\n')
      .filter((line) => / log +/.test(line))
      .slice(0, 5)
  const here = await runIn(turkish, '--watch')
  expect(told(here).join('\n')).toMatch(/2026 12:00:00 GMT\+0000 .*\b0 1782907200000/)
  expect(told(here).join('\n')).toMatch(/äiIzZ.*title TİTLE.*use toFixed.*use toFixed/s)
  expect(told(await runIn(american, '--watch'))).toEqual(told(here))
  rmSync(folder, { recursive: true, force: true })
})

test.each(places)('determinism: $id as a command in $TZ', { timeout }, async ({ id, ...world }) => {
  const asked = { id, seed: 1 }
  const words = [out('workers', 'cli.js'), 'run', id, '--seed', '1', '--json']
  const options = { env: { ...process.env, ...world }, maxBuffer: 256 << 20 }
  const { stdout } = await promisify(execFile)(process.execPath, words, options)
  const { fingerprint: printed, scenario } = JSON.parse(stdout)
  expect(scenario).toBe(specOf(asked).scenario)
  expect(printed).toBe(await fingerprint(asked))
})
