/**
 * Runs the trials of a program concurrently. Most of a trial is waiting, and most of its work is
 * starting, so the next trial starts when the program of the previous one is ready.
 */
import os from 'node:os'
import type { ProgramTrial } from '../../../app/model/protocol/program-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type { WithheldVerdict } from '../../../app/simulation/judging/exercise/decide-program-verdict.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'

export interface TrialResults {
  /** In the order of the plan. A trial that was not needed or was stopped has no result. */
  readonly results: readonly (JudgedTrial | undefined)[]
  readonly isStopped: boolean
}

/** A trial needs a lab process and the program. */
const bytesPerTrial = 800 << 20
const trialsPerCore = 3
/** Another program can take the processors for a moment. */
const maxOverloadedAttempts = 4
/** These can be the effect of the other trials. */
export const timingCauses: readonly WithheldVerdict['cause'][] = ['overload', 'latency']

export interface TrialOptions {
  readonly trials: readonly ProgramTrial[]
  /** A trial without a verdict for one of these causes is repeated alone. */
  readonly retriedCauses: readonly WithheldVerdict['cause'][]
  /** By default, the trials after a failure are not run. */
  readonly continuesAfterFailure?: boolean
  onResult?(result: JudgedTrial, index: number): void
}

export const countConcurrentTrials = (): number =>
  Math.max(
    1,
    Math.min(
      trialsPerCore * os.availableParallelism(),
      Math.floor(os.totalmem() / 2 / bytesPerTrial),
    ),
  )

/** A program with fewer steps than the lab's solution crashes at an earlier step of that kind. */
function aimAgain({ trial, ended }: JudgedTrial): ProgramTrial {
  const { idleFaults = [], live } = ended?.done.result ?? {}
  const isIdle = (fault: Fault): boolean =>
    idleFaults.some((idle) => JSON.stringify(idle) === JSON.stringify(fault))
  const faults = trial.faults.map((fault): Fault => {
    if (fault.kind !== 'crash' || !('point' in fault.when) || !isIdle(fault)) return fault
    const count = live?.program?.crashPointCounts[fault.when.point] ?? 0
    if (count === 0) return fault
    return { ...fault, when: { ...fault.when, nth: ((fault.when.nth - 1) % count) + 1 } }
  })
  return { ...trial, faults }
}

/** No later trial can change the verdict after a failure, or if the program does not start. */
export const isFinal = ({ verdict }: JudgedTrial): boolean =>
  verdict.result === 'failed' || (verdict.result === 'withheld' && verdict.cause === 'start')

export function runProgramTrials(
  judge: ProgramJudge,
  { trials, retriedCauses, continuesAfterFailure, onResult }: TrialOptions,
): { stop(): void; done: Promise<TrialResults> } {
  const results: (JudgedTrial | undefined)[] = trials.map(() => undefined)
  const running = new Map<number, { stop(): void; finished: Promise<void> }>()
  /** The trials from this index on are not needed. */
  let endIndex = trials.length
  let isStopped = false

  function endAt(index: number): void {
    endIndex = Math.min(endIndex, index)
    for (const [other, { stop }] of running) if (other >= endIndex) stop()
  }

  function start(index: number, trial?: ProgramTrial) {
    let onReady = (): void => {}
    const ready = new Promise<void>((resolve) => {
      onReady = resolve
    })
    const { stop, done } = judge.runTrial(trials[index]!, { onReady }, trial)
    const finished = done.then((result) => {
      running.delete(index)
      if (index >= endIndex) return
      results[index] = result
      onResult?.(result, index)
      if (isFinal(result) && !continuesAfterFailure) endAt(index + 1)
    })
    running.set(index, { stop, finished })
    return { ready: Promise.race([ready, finished]), finished }
  }

  function isOverloaded(index: number): boolean {
    const verdict = results[index]?.verdict
    return !isStopped && verdict?.result === 'withheld' && verdict.cause === 'overload'
  }

  const listRunning = (): Promise<void>[] => [...running.values()].map(({ finished }) => finished)

  async function runAll(): Promise<TrialResults> {
    const limit = countConcurrentTrials()
    for (let index = 0; index < endIndex; index++) {
      await start(index).ready
      if (running.size >= limit) await Promise.race(listRunning())
    }
    await Promise.all(listRunning())
    // A doubtful trial gets further attempts, with the computer to itself.
    for (const [index, first] of results.entries()) {
      if (isStopped || results.some((result) => result !== undefined && isFinal(result))) break
      if (first?.verdict.result !== 'withheld' || !retriedCauses.includes(first.verdict.cause))
        continue
      await start(index, aimAgain(first)).finished
      for (let attempt = 2; attempt < maxOverloadedAttempts && isOverloaded(index); attempt++)
        await start(index, aimAgain(first)).finished
      if (results[index]?.verdict.result === 'withheld') break
    }
    return { results, isStopped }
  }

  function stop(): void {
    isStopped = true
    endAt(0)
  }
  return { stop, done: runAll() }
}
