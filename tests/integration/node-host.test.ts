/** Tests startup, a second launch, and shutdown of the Node.js host as a real process. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type BundledProgram, bundleTestProgram } from '../fixtures/bundle-program.ts'
import { connectToNodeHost } from '../fixtures/connect-to-node-host.ts'

let program: BundledProgram
let data: string
const started: ChildProcess[] = []

beforeAll(async () => {
  program = await bundleTestProgram('main/web/node-entry-point.ts')
  data = path.join(program.root, 'data')
  mkdirSync(path.join(program.root, 'out/renderer'), { recursive: true })
  writeFileSync(path.join(program.root, 'out/renderer/index.html'), '<!doctype html>')
  cpSync('patterns/load-balancer', path.join(program.root, 'patterns/load-balancer'), {
    recursive: true,
  })
})
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL')
  rmSync(data, { recursive: true, force: true })
})
afterAll(() => program.remove())

interface Started {
  readonly child: ChildProcess
  /** The first line of output. */
  readonly line: string
  readonly ended: Promise<{ code: number | null; output: string }>
}

function start(...parameters: string[]): Promise<Started> {
  const args = [program.file, '--data', data, '--no-open', ...parameters]
  const child = spawn(process.execPath, args, { stdio: 'pipe' })
  started.push(child)
  let output = ''
  const ended = new Promise<{ code: number | null; output: string }>((resolve) =>
    child.once('close', (code) => resolve({ code, output })),
  )
  return new Promise((resolve) => {
    const onData = (bytes: Buffer) => {
      output += bytes
      if (output.includes('\n')) resolve({ child, line: output.split('\n')[0]!, ended })
    }
    child.stdout.on('data', onData)
    child.stderr.on('data', onData)
  })
}

const parseUrl = (line: string) => new URL(line.replace(/^Orrery is at /, ''))

test('serves the page and gives its URL to a second instance', async () => {
  const first = await start()
  expect(first.line).toMatch(/^Orrery is at http:\/\/127\.0\.0\.1:\d+\/t\/[\w-]{43}\/$/)
  const response = await fetch(parseUrl(first.line))
  expect([response.status, await response.text()]).toEqual([200, '<!doctype html>'])
  const second = await start()
  expect(second.line).toBe(first.line)
  expect((await second.ended).code).toBe(0)
  first.child.kill('SIGTERM')
  expect((await first.ended).code).toBe(0)
})

test('the first Ctrl+C warns about an unsaved change, and the second quits', async () => {
  mkdirSync(data)
  writeFileSync(path.join(data, 'notes'), 'not a folder')
  const { child, line, ended } = await start()
  const { client, close } = connectToNodeHost(parseUrl(line))
  await expect(client.saveNote({ lab: 'load-balancer', text: 'Mine' })).rejects.toThrow('saved')
  child.kill('SIGINT')
  expect(String(await once(child.stderr!, 'data'))).toContain('still running')
  expect(await client.readDataFile({ file: 'notes/load-balancer.md' })).toEqual({ text: 'Mine' })
  close()
  child.kill('SIGINT')
  const output = expect.stringMatching(/quit without saving.*\n {2}notes\/load-balancer\.md/)
  expect(await ended).toEqual({ code: 1, output })
})

test('saves the last edit when it receives SIGTERM', async () => {
  const { child, line, ended } = await start()
  const { client, close } = connectToNodeHost(parseUrl(line))
  const { edited } = (await client.catalogue()).labs[0]!
  expect(edited).toBe(false)
  await client.openLab({ lab: 'load-balancer' }).catch(() => {})
  const acknowledged = client.saveFile({ lab: 'load-balancer', file: 'balancer.ts', text: '// ✓' })
  // The response to a later call proves that the save request has arrived.
  await client.about()
  child.kill('SIGTERM')
  await acknowledged
  expect((await ended).code).toBe(0)
  close()
  const file = path.join(data, 'workspace/load-balancer/balancer.ts')
  expect(readFileSync(file, 'utf8')).toBe('// ✓')
  expect(existsSync(path.join(data, 'instance.json'))).toBe(false)
})

test('starts again after being killed (5 times)', async () => {
  const addresses = new Set<string>()
  for (let i = 0; i < 5; i++) {
    const { child, line, ended } = await start()
    addresses.add(parseUrl(line).pathname)
    child.kill('SIGKILL')
    await ended
  }
  expect(addresses.size).toBe(5)
})

test('uses the requested port or reports why it cannot', async () => {
  const first = await start()
  const { port } = parseUrl(first.line)
  const elsewhere = path.join(data, 'elsewhere')
  const second = await start('--port', port, '--data', elsewhere)
  expect(second.line).toMatch(/^Orrery could not start: .*EADDRINUSE/)
  expect((await second.ended).code).toBe(1)
  first.child.kill('SIGTERM')
  await first.ended
  const third = await start('--port', port)
  expect(parseUrl(third.line).port).toBe(port)
})

test.each([['--port', 'abc'], ['--port', '70000'], ['--colour', 'blue'], ['outbox']])(
  'reports a usage error for %s %s',
  async (...args) => {
    const { code, output } = await (await start(...args)).ended
    expect(code).toBe(2)
    expect(output).toContain('Usage: npm start')
  },
)
