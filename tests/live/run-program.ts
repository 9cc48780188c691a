/** Runs the command line with one of the programs in `programs` in the place of a service. */

import path from 'node:path'
import type { TestContext } from 'vitest'
import { timingCauses } from '../../app/judge/plan-program.ts'
import type { ProgramVerdict } from '../../app/simulation/judging/exercise/program-report.ts'
import { countConcurrentTrials } from '../../workers/cli/program/run-program-trials.ts'
import { type CliTestOutput, createRealSupervisor } from '../support/build.ts'
import { runCommandWith } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'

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

/** The runs of a program need several lab processes at a time, which stay warm for later tests. */
export const programSupervisor = createRealSupervisor(0, countConcurrentTrials(), 2_000)
let runningCommands = 0

/** Commands can overlap, but only in one folder, because they share the working directory. */
export async function runProgramCommand(
  folder: string,
  ...args: readonly string[]
): Promise<CliTestOutput> {
  if (runningCommands > 0 && folder !== process.cwd())
    throw new Error(`A command is still running in ${process.cwd()}.`)
  process.chdir(folder)
  runningCommands++
  try {
    return await runCommandWith(programSupervisor, args)
  } finally {
    if (--runningCommands === 0) process.chdir(repositoryRoot)
  }
}

type ProgramTestContext = Pick<TestContext, 'expect' | 'skip'>

/** A busy computer can withhold any verdict, so only a file with the tag `real-time` calls this. */
export function skipIfBusy({ skip }: ProgramTestContext, verdict: ProgramVerdict): void {
  if (verdict.result === 'withheld' && timingCauses.includes(verdict.cause)) skip(verdict.reason)
}

const exitCodes = { passed: 0, failed: 3, withheld: 4 }

/** Returns the JSON output of a command that has `--service`, and checks its exit code. */
export async function judgeProgramIn<Output extends { verdict: ProgramVerdict }>(
  context: ProgramTestContext,
  folder: string,
  ...args: readonly string[]
): Promise<Output> {
  const flags = ['--json', '--fail-on-violation']
  const { code, out, error } = await runProgramCommand(folder, ...args, ...flags)
  context.expect(out, error).toMatch(/^\{/)
  const output: Output = JSON.parse(out)
  context.expect(code, error).toBe(exitCodes[output.verdict.result])
  skipIfBusy(context, output.verdict)
  return output
}

export const runProgram = <Output extends { verdict: ProgramVerdict }>(
  context: ProgramTestContext,
  service: string,
  ...args: readonly string[]
): Promise<Output> => judgeProgramIn(context, programsFolder, ...args, '--service', service)

/** Returns the verdict on the replay of a saved run, or the command's error. */
export async function replayProgramRun(file: string): Promise<string> {
  const args = ['replay', file, '--approve-code', '--json']
  const { out, error } = await runProgramCommand(programsFolder, ...args)
  return out === '' ? error : JSON.parse(out).verdict
}
