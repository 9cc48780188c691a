/** Runs each probe in the simulation and on Node.js, and compares the results. */

import { createRequire } from 'node:module'
import { afterEach, expect, test, vi } from 'vitest'
import { runEpochMs } from '../../app/model/protocol/run-epoch.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProbeSpec, probeNames } from './probe-specs.ts'
import { runProgram } from './run-program.ts'

const probesWithRealTimers = new Set(['node-async-hooks', 'node-timers-promises', 'opentelemetry'])
/** Vitest would replace their `using` declarations with other code. */
const probesWithNativeSyntax = new Set(['node-async-hooks', 'syntax'])

afterEach(() => vi.useRealTimers())

/** Fake timers make the result independent of the machine's load. */
async function runOnNode(name: string): Promise<unknown> {
  if (!probesWithRealTimers.has(name)) vi.useFakeTimers({ now: runEpochMs })
  // The import comes second, because some libraries capture the clock when they load.
  const { probe } = probesWithNativeSyntax.has(name)
    ? createRequire(import.meta.url)(`./probes/${name}.ts`)
    : await import(`./probes/${name}.ts`)
  let isSettled = false
  const result = probe().finally(() => {
    isSettled = true
  })
  result.catch(() => {})
  while (vi.isFakeTimers() && !isSettled) await vi.advanceTimersByTimeAsync(1)
  return JSON.parse(JSON.stringify(await result))
}

test.each(probeNames)('%s behaves as on Node.js and causes no warnings', async (name) => {
  const { result, texts } = await runProgram(supervisor, createProbeSpec([name]))
  expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
  expect(texts.map((text) => JSON.parse(text))).toEqual([await runOnNode(name)])
})
