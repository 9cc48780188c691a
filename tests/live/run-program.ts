/** Runs the command line with one of the programs in `programs` in the place of a service. */

import path from 'node:path'
import { expect, type TestContext } from 'vitest'
import type { ProgramVerdict } from '../../app/simulation/judging/exercise/program-report.ts'
import { runOrreryCliIn } from '../support/build.ts'

export const programsFolder = path.join(import.meta.dirname, 'programs')

export const exercises = {
  order: ['transactional-outbox', 'build-the-outbox'],
  account: ['idempotency', 'store-key-atomically'],
  ledger: ['delivery-semantics', 'count-votes-once'],
  fulfilment: ['dead-letter-queue', 'one-label-per-order'],
  billing: ['saga-orchestrated', 'reject-late-authorization'],
} as const
export type Service = keyof typeof exercises

export const selectProgram = (service: string, design = 'correct'): string =>
  `${service}='${process.execPath}' ${service}.mjs ${design}`

const exitCodes = { passed: 0, failed: 3, withheld: 4 }

/** Returns the JSON output. A busy computer skips the test, because it can withhold any verdict. */
export async function runProgram<Output extends { verdict: ProgramVerdict }>(
  { skip }: Pick<TestContext, 'skip'>,
  service: string,
  ...args: readonly string[]
): Promise<Output> {
  const flags = ['--service', service, '--json', '--fail-on-violation']
  const { code, out, error } = await runOrreryCliIn(programsFolder, ...args, ...flags)
  expect(out, error).toMatch(/^\{/)
  const output: Output = JSON.parse(out)
  const { verdict } = output
  expect(code, error).toBe(exitCodes[verdict.result])
  if (verdict.result === 'withheld' && ['overload', 'latency'].includes(verdict.cause))
    skip(verdict.reason)
  return output
}
