/** A Kafka client with default settings replaces a service of partitioned-log. */
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { canRunPrograms, runProgram } from '../live/run-program.ts'
import { runOrreryCli } from '../support/build.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const run = ['run', 'partitioned-log', '--scenario', 'pause', '--no-scenario-faults']
const node = `'${process.execPath}'`

const crashAt = (target: string, side: string, point: string): string[] => [
  '--fault',
  JSON.stringify({ kind: 'crash', target, when: { side, point, nth: 1 }, restartAfterMs: 300 }),
]

describe.skipIf(!canRunPrograms)('run --service', { tags: ['slow'], timeout: 240_000 }, () => {
  const crashBeforeCommit = ['--set', 'readers=1', ...crashAt('ledger', 'before', 'commitOffset')]

  test('a consumer continues after a crash, and its run replays', async (context) => {
    const file = path.join(createTestFolder('orrery-kafka-test-'), 'run.orrery')
    const program = `ledger=${node} kafka-ledger.mjs`
    const flags = [...crashBeforeCommit, '--save', file]
    expect((await runProgram(context, program, ...run, ...flags)).verdict.result).toBe('passed')
    const { out, error } = await runOrreryCli('replay', file, '--approve-code', '--json')
    expect(JSON.parse(out).verdict, error).toBe('identical')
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
