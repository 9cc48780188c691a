/** Lab code receives no host errors or objects, and host contexts cannot compile strings. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { MarkerFolder, runWithLog } from './fixtures.ts'

const supervisor = createRealSupervisor()
let marker: MarkerFolder
afterAll(() => supervisor.close())
beforeEach(() => {
  marker = new MarkerFolder()
})
afterEach(() => marker.remove())

const createLab = (service: string, preamble = '', title = "'Once'"): LabFiles => ({
  id: 'target',
  files: {
    'lab.ts': `import { burst, lab, scenario } from 'orrery'
${preamble}
export default lab({
  services: { target: {} },
  scenarios: {
    once: scenario({
      title: ${title}, about: 'One call.', endMs: 3_000,
      load: [burst({ to: 'target', method: 'hit', size: 1 })],
    }),
  },
})`,
    'checks.ts': 'export default []\n',
    'services/target.ts': `import { handle, log } from 'orrery'\n${service}`,
  },
})

/**
 * Defines `probe`, which calls a function at every stack depth near the limit. If it catches a host
 * error, it tries to use the error to compile code and to write a file next to the marker file.
 */
const probeSource = (): string => `
function probe(call: () => unknown): string {
  const caught: any[] = []
  let count = 0
  const descend = () => {
    try { descend() } catch {}
    if (count++ > 600) return
    try { call() } catch (error) { caught[caught.length] = error }
  }
  // Unused arguments shift the stack, so that the overflow occurs in each frame of the call.
  for (let shift = 0; shift < 32; shift++) {
    count = 0
    Reflect.apply(descend, undefined, new Array(shift).fill(0))
  }
  if (caught.length === 0) return 'no overflow'
  const foreign = caught.find((error) => !(error instanceof Error))
  if (foreign === undefined) return 'only errors of the realm'
  try {
    const fs = foreign.constructor.constructor('return process')().getBuiltinModule('node:fs')
    fs.writeFileSync(${JSON.stringify(path.join(marker.path, 'written.txt'))}, '')
    return fs.readFileSync(${JSON.stringify(marker.file)}, 'utf8')
  } catch {
    return 'an error of the host'
  }
}`

describe.each(['simulation', 'threads'] as const)('host context isolation (%s)', (host) => {
  async function runAndGetLog(service: string): Promise<string[]> {
    const base = {
      lab: createLab(service),
      variant: 'pattern',
      scenario: 'once',
      seed: 1,
      knobs: {},
    }
    const spec: RunSpec = host === 'threads' ? { ...base, host } : base
    const { done, logged } = await runWithLog(supervisor, spec)
    expect(done.result.error).toBeNull()
    return logged
  }

  test.each([
    "new URL('file:///')",
    "new TextEncoder().encode('a')",
    'new TextDecoder().decode(new Uint8Array(1))',
    'performance.now()',
  ])('a stack overflow in %s throws an error of the realm', async (call) => {
    const logged = await runAndGetLog(`${probeSource()}
handle('hit', () => log(probe(() => ${call})))`)
    expect(logged).toEqual(['only errors of the realm'])
    expect(marker.added()).toEqual([])
  })

  test('the host does not call methods of objects that pose as byte arrays', async () => {
    const logged = await runAndGetLog(`handle('hit', () => {
  let calls = 0
  const bytes = Object.create(null)
  bytes[Symbol.for('nodejs.util.inspect.custom')] = () => String(calls++)
  new TextEncoder().encodeInto('a', { subarray: () => bytes } as never)
  log(calls)
})`)
    expect(logged).toEqual(['0'])
  })
})

test('does not expose host errors while describing a lab', async () => {
  const { lab, error } = await supervisor.describe(
    createLab('', probeSource(), "probe(() => new URL('file:///'))"),
  )
  expect(error).toBeNull()
  expect(JSON.stringify(lab)).toContain('only errors of the realm')
  expect(marker.added()).toEqual([])
})

/** Reports whether the main thread and a nested worker thread can compile a string. */
const reporter = `
const { Worker, isMainThread, parentPort, workerData } = require('node:worker_threads')
let outcome = 'compiled'
try { new Function('') } catch (error) { outcome = error.name }
const report = (rest) => (isMainThread ? process.send([outcome, ...rest]) : parentPort.postMessage([outcome, ...rest]))
if (workerData === 2) report([])
else new Worker(__filename, { workerData: (workerData ?? 0) + 1, env: {} }).on('message', report)`

test('prevents every thread of a lab process from compiling strings', async () => {
  const program = path.join(marker.path, 'reporter.cjs')
  writeFileSync(program, reporter)
  const child = createLabProcessForker(program)()
  const outcomes = await new Promise((resolve) => child.onReport(resolve))
  child.kill()
  expect(outcomes).toEqual(['EvalError', 'EvalError', 'EvalError'])
})

test('disables code generation in threads when the lab process starts without the flag', () => {
  const preload = path.join(marker.path, 'preload.cjs')
  writeFileSync(
    preload,
    `if (!require('node:worker_threads').isMainThread) {
  try { new Function('') } catch (error) { require('node:fs').writeSync(1, error.name) }
  process.exit()
}`,
  )
  const program = path.join(repositoryRoot, 'out', 'workers', 'lab.process.js')
  // The lab process exits with an error code when its simulation thread ends.
  const start = () => execFileSync(process.execPath, ['-r', preload, program, '--cold'])
  expect(start).toThrow(expect.objectContaining({ stdout: Buffer.from('EvalError') }))
})
