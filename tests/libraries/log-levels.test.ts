/** Verifies that the level of a log line is recorded, and that the fingerprint omits it. */

import { expect, test } from 'vitest'
import { findFirstDivergence } from '../../app/analysis/compare/divergence.ts'
import { packTrace, unpackTrace } from '../../app/analysis/replay/trace-codec.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { getLogLevel } from '../../app/model/trace/log-levels.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

function run(code: string, host: 'simulation' | 'threads' = 'simulation') {
  const app = `import { handle, log } from 'orrery'\n${code}\nhandle('go', () => 1)`
  return runProgram(supervisor, { ...createProgramSpec({ 'app.ts': app }), host })
}

const listLevels = (trace: TraceReader): string[] =>
  Array.from({ length: trace.count }, (_, index) => index + 1)
    .filter((row) => trace.kind(row) === EventKind.log)
    .map((row) => getLogLevel(trace, row))

test.each(['simulation', 'threads'] as const)('records the levels on %s', async (host) => {
  const { trace } = await run(
    `console.error('a'); console.warn('a'); console.info('a'); console.debug('a')
    console.assert(false); console.log('Error: a'); log('WARN a')`,
    host,
  )
  const levels = ['error', 'warning', 'info', 'debug', 'warning', 'info', 'info']
  expect(listLevels(trace)).toEqual(levels)
  expect(listLevels(unpackTrace(packTrace(trace)!, new TraceReader()))).toEqual(levels)
})

test.each(['', 'pino.destination(1)'])('records the levels of pino(%s)', async (destination) => {
  const { trace } = await run(`import pino from 'pino'
    const logger = pino({ level: 'trace' }, ${destination})
    logger.trace('a'); logger.info('a'); logger.child({}).warn('a'); logger.fatal('a')
    process.stdout.write('{"level":50}')`)
  expect(listLevels(trace)).toEqual(['debug', 'info', 'warning', 'error', 'info'])
})

test('gives the same fingerprint at every level', async () => {
  // The lines fill several of the batches in which rows are hashed.
  const print = (method: string) => run(`for (let n = 0; n < 2500; n++) console.${method}(n)`)
  const [info, error] = [await print('log'), await print('error')]
  expect(error.result.fingerprint).toBe(info.result.fingerprint)
  expect(findFirstDivergence(info.trace, error.trace)).toBeNull()
  expect(new Set(listLevels(error.trace))).toEqual(new Set(['error']))
})
