/** Evaluates the probes in the built realm, in this version of Node.js and in Chromium. */

import { execFileSync } from 'node:child_process'
import vm from 'node:vm'
import { chromium } from '@playwright/test'
import { rolldown } from 'rolldown'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { labProcessFlags, listWasmFlags, windowFlags } from '../../workers/v8-flags.ts'
import { chromiumFlags, findBrowser } from '../e2e/browser.ts'
import { launchSheetBrowser } from '../figures/figure-sheet.ts'
import { runServicesAndCollectLogs } from '../globals/run-services.ts'
import { createRealSupervisor } from '../support/build.ts'
import { requires, requiresLinux } from '../support/prerequisites.ts'
import { readRepositoryFile, repositoryRoot } from '../support/source-files.ts'
import expected from './engine-results.json' with { type: 'json' }

let probes: string
beforeAll(async () => {
  const bundle = await rolldown({ input: `${repositoryRoot}/tests/determinism/engine-probes.ts` })
  probes = (await bundle.generate({ format: 'iife', name: 'probes' })).output[0].code
  await bundle.close()
})

/** Returns an expression that resolves to the results as JSON. The probes use no host function. */
function createProgram(isInRealm: boolean): string {
  const realm = `${readRepositoryFile('out/workers/realm.js')}\norreryRealm.installRealm({})`
  return `(async () => { 'use strict'\n${isInRealm ? realm : ''}\n${probes}
    const [math, language] = [probes.probeMath(), probes.probeLanguage()]
    return JSON.stringify({ math, language, microtasks: await probes.probeMicrotasks() }) })()`
}

async function evaluateInNode(program: string): Promise<typeof expected> {
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY as unknown as vm.Context)
  return JSON.parse(await vm.runInContext(program, context))
}

test(`gives the expected results in Node.js ${process.versions.node}`, async () => {
  expect(await evaluateInNode(createProgram(true))).toEqual(expected)
})

// On other computers, the compiler of Node.js can fuse a multiplication with an addition.
test.runIf(requiresLinux() && requires(process.arch === 'x64', 'an x64 CPU'))(
  'expects the results of Node.js without the realm',
  async () => {
    const { math, language, microtasks } = await evaluateInNode(createProgram(false))
    // `power.test.ts` compares the powers, and the others depend on the computer's locale.
    const isPortable = ([name]: [string, unknown]) =>
      !/^(pow|localized numbers|collation)$/.test(name)
    const select = (results: object) => Object.entries(results).filter(isPortable)
    expect(select(math)).toEqual(select(expected.math))
    expect(select(language)).toEqual(select(expected.language))
    expect(microtasks).toEqual(expected.microtasks)
  },
)

test('gives the expected results in Chromium', async () => {
  const browser = await launchSheetBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  // The realm removes globals that Playwright needs, so it gets its own thread. A blank page has no
  // shared memory, which the realm mentions but the probes do not use.
  const source = `self.SharedArrayBuffer = ArrayBuffer
    const callbacks = [postMessage, reportError]; ${createProgram(true)}.then(...callbacks)`
  const results = await page.evaluate<string>(`new Promise((resolve, reject) => {
    const worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(source)}])))
    worker.onmessage = ({ data }) => resolve(data)
    worker.onerror = ({ message }) => reject(new Error(message))
  })`)
  expect(JSON.parse(results)).toEqual(expected)
})

// The tests' Chromium is closer to the pinned Electron than any version of Node.js is.
test.runIf(requiresLinux())('sets only V8 flags that Chromium has', async () => {
  const { executablePath, environment } = await findBrowser()
  const env = { ...process.env, ...environment }
  const version = execFileSync(executablePath, ['--version'], { env, encoding: 'utf8' })
  const milestone = Number(/(\d+)\.\d+\.\d+/.exec(version)![1])
  const flags = [
    ...labProcessFlags,
    ...windowFlags,
    ...listWasmFlags(`${Math.floor(milestone / 10)}.${milestone % 10}`),
    ...['--expose-gc', '--no-such-flag'],
  ]
  const args = [...chromiumFlags, `--js-flags=${flags.join(' ')}`]
  const server = await chromium.launchServer({ executablePath, env, args, host: '127.0.0.1' })
  onTestFinished(() => server.kill())
  let stderr = ''
  server.process().stderr!.on('data', (text) => (stderr += text))
  await (await chromium.connect(server.wsEndpoint())).newPage()
  await expect.poll(() => stderr, { timeout: 60_000 }).toContain('--no-such-flag')
  expect(new Set(stderr.match(/(?<=unrecognized flag )\S+/g))).toEqual(new Set(['--no-such-flag']))
})

test('gives services the portable functions and operators', async () => {
  const supervisor = createRealSupervisor()
  onTestFinished(() => supervisor.close())
  const { first } = await runServicesAndCollectLogs(
    supervisor,
    `import { handle, log } from 'orrery'
const rate = { value: 1.02 }
rate.value **= 12
log(String([1.02 ** 12, rate.value, Math.pow(1.02, 12), Math.sin(18), Math.cos('6')]))
log(String([10 ** -4, Math.floor(0.0003 / 10 ** -4)]))
handle('go', () => 1)`,
  )
  expect(first).toEqual([
    `${'1.2682417945625455,'.repeat(3)}-0.7509872467716762,0.9601702866503661`,
    '0.0001,2',
  ])
})
