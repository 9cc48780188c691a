/** Tests saving and replaying runs on the command line. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { requires } from '../support/prerequisites.ts'
import { runCommand } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const folder = createSuiteFolder('orrery-replay-')
const at = (name: string) => path.join(folder, name)

const fault = '{"kind":"crash","target":"order","when":{"side":"after","call":7}}'
const outbox = ['transactional-outbox', '--variant', 'naive', '--scenario', 'crash-between']

/** Saves a run and returns the parsed file. */
async function saveRun(name: string, ...args: string[]): Promise<Record<string, unknown>> {
  const { code, error } = await runCommand('run', ...args, '--json', '--save', at(name))
  expect({ code, error }).toMatchObject({ code: 0, error: expect.stringContaining('saved ') })
  return JSON.parse(readFileSync(at(name), 'utf8'))
}

test('replays a crash-point run with edited code and faults identically', async () => {
  const code = at('code')
  const shipped = readFileSync(`patterns/transactional-outbox/naive/order.ts`, 'utf8')
  const { mkdirSync } = await import('node:fs')
  mkdirSync(code)
  writeFileSync(path.join(code, 'order.ts'), `${shipped}\n// mine, “quoted”\n`)
  const args = ['--seed', '9', '--no-scenario-faults', '--fault', fault, '--code', code]
  const file = await saveRun('crash.orrery', ...outbox, ...args)
  expect(file).toMatchObject({ faults: [JSON.parse(fault)], withoutScenarioFaults: true, seed: 9 })
  expect(file.code).toEqual({ 'order.ts': [...shipped.split('\n'), '// mine, “quoted”', ''] })
  const { code: exit, out } = await runCommand('replay', at('crash.orrery'), '--approve-code')
  expect(exit).toBe(0)
  expect(out).toContain('✓ replayed: identical')
  expect(out).toContain(`fingerprint  ${file.fingerprint}`)
})

test('replay and compare need approval only for a file with unknown code', async () => {
  const file = await saveRun('plain.orrery', 'retry')
  const shipped = readFileSync('patterns/retry/services/shop.ts', 'utf8')
  const code = { 'shop.ts': [...shipped.split('\n'), '// A comment leaves the run unchanged.'] }
  const [plain, edited] = [at('plain.orrery'), at('edited.orrery')]
  writeFileSync(edited, JSON.stringify({ ...file, code }))
  const error = expect.stringMatching(/not approved: shop\.ts\..*add --approve-code/)

  const silent = await runCommand('replay', plain, '--json')
  expect(JSON.parse(silent.out).expected.fingerprint).toBe(file.fingerprint)
  expect(await runCommand('replay', edited, '--json')).toEqual({ code: 2, out: '', error })
  expect(await runCommand('compare', plain, edited)).toEqual({ code: 2, out: '', error })

  const replayed = await runCommand('replay', edited, '--json', '--approve-code')
  expect(JSON.parse(replayed.out).verdict).toBe('identical')
  expect((await runCommand('compare', plain, edited, '--approve-code')).code).toBe(0)
})

/** util-linux's `script` gives a command a pseudo-terminal. */
const hasScript = String(spawnSync('script', ['--version']).stdout).includes('util-linux')

test.runIf(requires(hasScript, 'util-linux'))(
  'asks in a terminal, and runs the code only after a yes',
  async () => {
    const file = await saveRun('asked.orrery', 'retry')
    const shipped = readFileSync('patterns/retry/services/shop.ts', 'utf8')
    const code = { 'shop.ts': [...shipped.split('\n'), '// Another person wrote this.'] }
    writeFileSync(at('asked.orrery'), JSON.stringify({ ...file, code }))
    const command = `"${process.execPath}" out/workers/cli.js replay "${at('asked.orrery')}"`
    // The last two are Ctrl-C and Ctrl-D.
    const exitCodes = { 'y\r': 0, 'no\r': 2, '\r': 2, '\x03': 2, '\x04': 2 }
    for (const [keys, expected] of Object.entries(exitCodes)) {
      const terminal = spawn('script', ['--quiet', '--return', '--command', command, '/dev/null'])
      let screen = ''
      terminal.stdout.on('data', (text) => {
        screen += text
      })
      await expect.poll(() => screen, { timeout: 60_000 }).toMatch(/shop\.ts.*Run it\? \[y\/N\]/s)
      terminal.stdin.write(keys)
      expect((await once(terminal, 'close'))[0], screen).toBe(expected)
      expect(screen).toContain(expected === 0 ? 'replayed: identical' : 'was not run')
    }
  },
  120_000,
)

test('needs no approval for the starting code of an exercise', async () => {
  const file = await saveRun(
    'start.orrery',
    'transactional-outbox',
    '--exercise',
    'repair-the-relay',
  )
  expect(file.code).toBeDefined()
  expect((await runCommand('replay', at('start.orrery'))).code).toBe(0)
})

test('shows both sides of a divergence', async () => {
  const file = await saveRun('seed.orrery', 'retry')
  writeFileSync(at('other.orrery'), JSON.stringify({ ...file, seed: 2, shipped: '0'.repeat(16) }))
  const { code, out } = await runCommand('replay', at('other.orrery'))
  expect(code).toBe(1)
  expect(out).toMatch(/✗ diverged at event \d+: /)
  expect(out).toContain('have changed since this replay was recorded')
  expect(out).toContain('The original run, as recorded')
  const compared = await runCommand('compare', at('seed.orrery'), at('other.orrery'))
  expect(compared.out).toContain('new run of other.orrery')
  expect(compared.out).not.toContain('new run of seed.orrery')
  const sides = out.split('\n').filter((line) => /^[−+] /.test(line))
  expect(sides.map((line) => line[0]).join('')).toBe('−−−−++++')
  const json = JSON.parse((await runCommand('replay', at('other.orrery'), '--json')).out)
  expect(json).toMatchObject({ verdict: 'diverged', labChanged: true, seed: 2 })
  expect(json.event).toBe(json.until)
  expect(sides[0]).toContain(json.expected.row.slice(20))
  expect(sides[4]).toContain(json.actual.row.slice(20))
})

test('reports the diverging batch for a file without rows', async () => {
  const { rows, ...file } = await saveRun(
    'long.orrery',
    'load-balancer',
    '--scenario',
    'server-dies',
    '--set',
    'rate=180',
  )
  expect((file.batches as string[]).length).toBeGreaterThan(3)
  const wrong = (file.batches as string[]).map((batch, i) =>
    i < 2 ? batch : batch.replace(/./, (first) => (first === '0' ? '1' : '0')),
  )
  const changed = { ...file, batches: wrong, fingerprint: 'f'.repeat(64) }
  writeFileSync(at('batches.orrery'), JSON.stringify(changed))
  const { code, out } = await runCommand('replay', at('batches.orrery'))
  expect(code).toBe(1)
  expect(out).toContain('diverged between events 2,049 and 3,072')
  writeFileSync(at('bare.orrery'), JSON.stringify(file))
  expect((await runCommand('replay', at('bare.orrery'), '--json')).out).toContain('"identical"')
  expect((rows as string[]).length).toBeGreaterThan(10)
})

test('reports an error for an invalid replay file', async () => {
  const expectRejected = async (args: string[], message: RegExp | string) => {
    const { code, out, error } = await runCommand('replay', ...args, '--json')
    expect({ code, out, error }).toMatchObject({ code: 2, out: '' })
    expect(error).toMatch(message)
  }
  const file = await saveRun('small.orrery', 'retry')
  const written = (name: string, change: object) => {
    writeFileSync(at(name), JSON.stringify({ ...file, ...change }))
    return [at(name)]
  }
  await expectRejected([], 'Missing file name. Use replay FILE.orrery.')
  await expectRejected([at('nowhere')], /^The file .*nowhere does not exist\.$/m)
  await expectRejected([folder], /is a folder\. Specify a replay file/)
  await expectRejected(['package.json'], 'This is not a replay file')
  await expectRejected(written('format', { orrery: 9 }), 'This replay uses format 9')
  await expectRejected(written('key', { speed: 1 }), 'contains "speed"')
  await expectRejected(
    written('lab', { lab: 'transactional-inbox' }),
    'Unknown lab "transactional-inbox". The file does not contain it.',
  )
  await expectRejected(written('variant', { variant: 'naiv' }), 'has no variant naiv')
  await expectRejected(
    written('rows', { rows: ['AAAA'] }),
    'The events in this replay are damaged.',
  )
  const scenario = await runCommand('replay', ...written('scenario', { scenario: 'nothing' }))
  expect(scenario).toMatchObject({ code: 1, error: expect.stringContaining("'nothing'") })
})
