/**
 * Runs the same programs in Orrery and in Node.js to verify that timers and abort signals behave
 * identically.
 */

import { expect, test, vi } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runServicesAndCollectLogs } from './run-services.ts'

const head = `import { handle, log, sleep } from 'orrery'\nhandle('go', () => 1)\n`

/** Bodies of async functions. Their results depend on order only, never on elapsed real time. */
const programs: readonly string[] = [
  // Delays
  "for (const delay of [1, 0, undefined, null, '1', true, 0.5, 1.9, -1, NaN, 'x', 2 ** 31, Infinity]) setTimeout(() => seen.push(String(delay)), delay); await wait(1)",
  'let isReady = false; setTimeout(() => { isReady = true }, 5); while (!isReady) await wait(0); seen.push(isReady)',
  'let isReady = false; setTimeout(() => { isReady = true }, 5); while (!isReady) await new Promise(setImmediate); seen.push(isReady)',
  'setTimeout(() => {}, 1n)',
  'setTimeout(() => {}, Symbol())',
  // Callbacks
  "setTimeout('code')",
  'setInterval()',
  'setImmediate(null)',
  'queueMicrotask(1)',
  'queueMicrotask((...args) => seen.push(args.length)); await wait(1)',
  'const timer = setTimeout(function (...args) { seen.push(this === timer, args) }, 1, 2, 3); await wait(1)',
  'await new Promise((done) => { const timer = setImmediate(function () { done(seen.push(this === timer)) }) })',
  'await new Promise((done) => setInterval(function () { if (seen.push(1) === 2) done(clearInterval(this)) }, 1)); await wait(3)',
  // Order
  "await wait(1); const timeout = wait(0).then(() => seen.push('timeout')); setImmediate(() => seen.push('immediate')); await timeout",
  "setTimeout(() => { seen.push('a'); queueMicrotask(() => seen.push('microtask')) }, 1); setTimeout(() => seen.push('b'), 1); await wait(1)",
  "setImmediate(() => { seen.push('a'); setImmediate(() => seen.push('c')) }); setImmediate(() => seen.push('b')); await new Promise(setImmediate); await new Promise(setImmediate)",
  "await new Promise((done) => { const timer = setInterval(() => { if (seen.push('tick') === 1) setTimeout(() => seen.push('timeout'), 2); else done(clearInterval(timer)) }, 2) })",
  // Handles
  'const timer = setTimeout(() => {}, 1); seen.push(timer.hasRef(), timer.unref().hasRef(), timer.ref().hasRef())',
  'const timer = setImmediate(() => {}); seen.push(timer.hasRef()); await new Promise(setImmediate); seen.push(timer.hasRef())',
  "const timer = setTimeout(() => seen.push('fired'), 1); clearTimeout(timer); timer.refresh(); await wait(1)",
  "const timer = setTimeout(() => seen.push('fired'), 1); await wait(1); timer.refresh(); await wait(1)",
  "setTimeout(() => seen.push('fired'), 1)[Symbol.dispose](); await wait(1)",
  "clearInterval(String(+setTimeout(() => seen.push('fired'), 1))); await wait(1)",
  "clearTimeout(setImmediate(() => seen.push('fired'))); await new Promise(setImmediate)",
  'for (const other of [Symbol(), {}, null, true, 1n]) seen.push(clearTimeout(other))',
  // Abort signals
  ...["'5'", '-3', '1.5', 'NaN', '2 ** 32', ''].map((delay) => `AbortSignal.timeout(${delay})`),
  'const signal = AbortSignal.timeout(0); await wait(1); seen.push(signal.reason.name, signal.reason.code)',
  'seen.push(AbortSignal.abort().reason.code, AbortSignal.abort(null).reason)',
  'AbortSignal.any([1])',
  "const source = new AbortController(); const any = AbortSignal.any([source.signal]); any.onabort = () => seen.push('any'); source.signal.onabort = () => seen.push('source'); source.abort(1); seen.push(any.reason)",
  "const target = new EventTarget(); const second = () => seen.push('removed'); target.addEventListener('a', () => target.removeEventListener('a', second), null); target.addEventListener('a', second); target.dispatchEvent(new Event('a'))",
  "for (const name of ['IndexSizeError', 'AbortError', 'TimeoutError', 'DataCloneError', 'Other']) seen.push(new DOMException('', name).code); seen.push(DOMException.ABORT_ERR, new DOMException().TIMEOUT_ERR)",
]

const script = `
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const report = async (body) => {
  const seen = []
  try { await body(seen) } catch (error) { seen.push(error.name, error.code) }
  log(JSON.stringify(seen))
}
${programs.map((body) => `await report(async (seen) => { ${body} })`).join('\n')}
`

test('produces the same results as Node.js', async () => {
  const onNode: string[] = []
  const AsyncFunction = (async () => {}).constructor as FunctionConstructor
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  await new AsyncFunction('log', `'use strict';${script}`)((line: string) => onNode.push(line))
  emitWarning.mockRestore()
  const { first, error } = await runServicesAndCollectLogs(supervisor, head + script)
  expect(error).toBeNull()
  const label = (lines: readonly string[]) => lines.map((line, i) => `${programs[i]}\n  ${line}`)
  expect(label(first)).toEqual(label(onNode))
  expect(onNode).toHaveLength(programs.length)
})

test('rounds timer delays to whole milliseconds of at least 1, but keeps sleep exact', async () => {
  const { first } = await runServicesAndCollectLogs(
    supervisor,
    `${head}for (const ms of [0, 2.9, 2 ** 31]) setTimeout(() => log(ms, performance.now()), ms)
setImmediate(() => log('immediate', performance.now()))
sleep(0.25).then(() => log('sleep', performance.now()))`,
  )
  expect(first).toEqual(['immediate 0', 'sleep 0.25', '0 1', '2147483648 1', '2.9 2'])
})

test('warns about surprising timer behavior at the line that causes it', async () => {
  const { first, remarks, error } = await runServicesAndCollectLogs(
    supervisor,
    `${head}setTimeout(() => {}, 2 ** 31)
AbortSignal.timeout(2 ** 31)
clearTimeout(setImmediate(() => {}))
for (let i = 0; i < 100_000; i++) await sleep(0)
for (let i = 0; i < 1_099; i++) await new Promise(setImmediate)
log(performance.now())`,
  )
  expect(error).toBeNull()
  expect(first).toEqual(['1'])
  expect(remarks.map(({ line, message }) => `${line} ${message}`)).toEqual([
    expect.stringMatching(/^3 setTimeout\(\): .* overflows a 32-bit signed integer/),
    expect.stringMatching(/^4 AbortSignal.timeout\(\): .* treated as 1 ms/),
    expect.stringMatching(/^5 clearTimeout\(\): .* Use clearImmediate/),
    expect.stringMatching(/^6 sleep\(\): .* stops the clock/),
    expect.stringMatching(/^7 setImmediate\(\): .* each further turn takes 10 µs/),
  ])
})

test('provides RegExp.escape and Error.isError', async () => {
  const { first } = await runServicesAndCollectLogs(
    supervisor,
    `${head}log(RegExp.escape('a b-c.\\n_é\\ud800/\\u2028😀'))
const errors = [new TypeError(), new DOMException(), Object.create(Error.prototype), {}, null]
log(errors.map((one) => Error.isError(one)))`,
  )
  expect(first).toEqual([
    '\\x61\\x20b\\x2dc\\.\\n_é\\ud800\\/\\u2028😀',
    '[true,true,false,false,false]',
  ])
})
