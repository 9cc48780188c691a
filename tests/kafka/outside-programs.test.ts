// @module-tag real-time
/** A Kafka client with default settings replaces a service of partitioned-log. */

import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { ProgramSweepReport } from '../../workers/cli/program/create-sweep-report.ts'
import { replayProgramRun, runProgram } from '../live/run-program.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const run = ['run', 'partitioned-log', '--scenario', 'pause', '--no-scenario-faults']
const node = `'${process.execPath}'`

const options = { tags: ['slow'], timeout: 240_000, concurrent: true }
const folder = createSuiteFolder('orrery-kafka-test-')

const crashAt = (target: string, side: string, point: string): string[] => [
  '--fault',
  JSON.stringify({ kind: 'crash', target, when: { side, point, nth: 1 }, restartAfterMs: 300 }),
]

describe.runIf(requiresPosix())('run --service', options, () => {
  const crashBeforeCommit = ['--set', 'readers=1', ...crashAt('ledger', 'before', 'commitOffset')]

  test('a consumer continues after a crash, and its run replays', async (context) => {
    const file = path.join(folder, 'run.orrery')
    const program = `ledger=${node} kafka-ledger.mjs`
    const flags = [...crashBeforeCommit, '--save', file]
    expect((await runProgram(context, program, ...run, ...flags)).verdict.result).toBe('passed')
    expect(await replayProgramRun(file)).toBe('identical')
  })

  test('a consumer fails if it applies a record again after a lost commit', async (context) => {
    const program = `ledger=${node} kafka-ledger.mjs no-deduplication`
    const { verdict } = await runProgram(context, program, ...run, ...crashBeforeCommit)
    expect(verdict.result).toBe('failed')
    expect(JSON.stringify(verdict)).toMatch(/the balance of \S+ is \d+; expected/)
  })

  test('a producer crashes at a record', async (context) => {
    const flags = crashAt('bank', 'after', 'publish')
    const { verdict } = await runProgram(context, `bank=${node} kafka-bank.mjs`, ...run, ...flags)
    // A fault that never occurs would withhold the verdict.
    expect(verdict.result).toBe('passed')
  })
})

describe.runIf(requiresPosix())('sweep --service', options, () => {
  test.for([
    ['bank', 'publish:movements'],
    ['ledger', 'commitOffset:movements'],
  ])('plans crashes of the %s around %s', async ([service, point], context) => {
    const { runs } = await runProgram<ProgramSweepReport>(
      context,
      `${service}=${node} kafka-${service}.mjs`,
      ...['sweep', 'partitioned-log', '--scenario', 'pause', '--set', 'readers=1', '--max', '1'],
    )
    const moments = runs.flatMap(({ faults }) => faults.map((it) => 'when' in it && it.when))
    for (const side of ['before', 'after']) expect(moments).toContainEqual({ side, point, nth: 1 })
  })
})
