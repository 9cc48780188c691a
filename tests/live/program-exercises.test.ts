/** `exercise --service` passes correct programs, fails wrong ones, and otherwise says why not. */

import path from 'node:path'
import { describe, expect, type TestContext, test } from 'vitest'
import { showsLostUpdate } from '../../app/model/protocol/story-types.ts'
import type { ProgramReport } from '../../app/simulation/judging/exercise/program-report.ts'
import { runOrreryCli } from '../support/build.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { exercises, runProgram, type Service, selectProgram } from './run-program.ts'

function grade(context: TestContext, service: Service, design: string, ...flags: string[]) {
  const program = selectProgram(service, design)
  return runProgram<ProgramReport>(context, program, 'exercise', ...exercises[service], ...flags)
}

const options = { timeout: 900_000, tags: ['slow'] }

describe.runIf(requiresPosix())('a program', options, () => {
  test.for<[Service, string]>([
    ['order', 'correct'],
    ['order', 'idle-transaction'],
    ['account', 'correct'],
    ['ledger', 'correct'],
    ['ledger', 'one-statement'],
    ['fulfilment', 'correct'],
    ['billing', 'correct'],
  ])('passes as %s with the design %s', async ([service, design], context) => {
    const { verdict, trials } = await grade(context, service, design)
    expect(verdict).toEqual({ result: 'passed' })
    expect(new Set(trials.map(({ result }) => result))).toEqual(new Set(['passed']))
  })

  // `program-mistakes.test.ts` has the other mistakes.
  test.for<[Service, string, RegExp]>([
    ['order', 'dual-write', /0 events were published/],
    ['account', 'local-lock', /credited twice/],
    ['ledger', 'ack-first', /It was acknowledged/],
    ['billing', 'no-tombstone', /payment is authorized/],
  ])('fails as %s with the design %s', async ([service, design, because], context) => {
    const file = path.join(createTestFolder('orrery-program-test-'), 'failure.orrery')
    const { verdict, story } = await grade(context, service, design, '--save', file)
    expect(verdict).toMatchObject({
      result: 'failed',
      failure: { because: expect.stringMatching(because) },
    })
    // The history links the late command to its commit, and marks that link as a guess.
    if (design === 'no-tombstone') expect(JSON.stringify(story)).toContain('"matched"')
    const replayed = await runOrreryCli('replay', file, '--json', '--approve-code')
    expect(JSON.parse(replayed.out).verdict, replayed.error).toBe('identical')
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
