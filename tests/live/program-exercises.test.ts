// @module-tag real-time
/** `exercise --service` passes correct programs, fails wrong ones, and otherwise says why not. */

import path from 'node:path'
import { describe, expect, type TestContext, test } from 'vitest'
import { showsLostUpdate } from '../../app/model/protocol/story-types.ts'
import type { ProgramReport } from '../../app/simulation/judging/exercise/program-report.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import {
  exercises,
  replayProgramRun,
  runProgram,
  type Service,
  selectProgram,
} from './run-program.ts'

function grade(context: TestContext, service: Service, design: string, ...flags: string[]) {
  const program = selectProgram(service, design)
  return runProgram<ProgramReport>(context, program, 'exercise', ...exercises[service], ...flags)
}

const options = { timeout: 900_000, tags: ['slow'] }

describe.runIf(requiresPosix())('a program', options, () => {
  // `starter-programs.test.ts` passes the usual designs of order, ledger, and billing.
  test.for<[Service, string]>([
    ['order', 'idle-transaction'],
    ['account', 'correct'],
    ['ledger', 'one-statement'],
    ['fulfilment', 'correct'],
  ])('passes as %s with the design %s', async ([service, design], context) => {
    const { verdict, trials } = await grade(context, service, design)
    expect(verdict).toEqual({ result: 'passed' })
    expect(new Set(trials.map(({ result }) => result))).toEqual(new Set(['passed']))
  })

  // `program-mistakes.test.ts` has the other mistakes.
  test('fails without a tombstone, and its saved run replays', async (context) => {
    const file = path.join(createTestFolder('orrery-program-test-'), 'failure.orrery')
    const { verdict, story } = await grade(context, 'billing', 'no-tombstone', '--save', file)
    expect(verdict).toMatchObject({
      result: 'failed',
      failure: { because: expect.stringMatching(/payment is authorized/) },
    })
    // The history links the late command to its commit, and marks that link as a guess.
    expect(JSON.stringify(story)).toContain('"matched"')
    expect(await replayProgramRun(file)).toBe('identical')
  })

  test('sees both requests of its lost update', async (context) => {
    const { story } = await grade(context, 'account', 'read-then-write')
    const listRequests = (sql: RegExp) =>
      new Set(story!.rows.filter(({ detail }) => sql.test(detail)).map(({ activity }) => activity))
    expect(listRequests(/^select balance/).size).toBeGreaterThan(1)
    expect(listRequests(/^update accounts/).size).toBeGreaterThan(1)
    expect(showsLostUpdate(story!)).toBe(true)
  })
})

describe.runIf(requiresPosix())('a program gets no verdict', options, () => {
  test('if it does not start again after a crash', async (context) => {
    const { verdict, output } = await grade(context, 'order', 'create-once')
    expect(verdict).toMatchObject({ cause: 'start', reason: expect.stringContaining('again') })
    expect(JSON.stringify(output)).toContain('already exists')
  })
})
