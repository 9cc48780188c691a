/** Violations of a sweep, each reduced to the smallest schedule that breaks the same check. */

import type { Problem, RunSpec } from '../../../app/protocol/run.ts'
import type { Shrunk, SweepSpec, Violation } from '../../../app/protocol/sweep.ts'
import { type Candidate, shrink } from '../../../app/sweep/shrink.ts'
import { isProblem } from '../compile-lab.ts'
import type { ThreadMessage } from '../messages.ts'
import type { Host, Prepared } from '../simulation-runner.ts'
import { one, printed } from './run-schedule.ts'
import { SweepMemory } from './trace-buffer-pool.ts'

type Tell = (message: ThreadMessage) => void

/** Runs spent on one violation at most. */
const maxTries = 300

/** Reduces all of `spec.reduce`, in turn; stops early, with what it has, when it is asked to. */
export async function reduceAll(
  host: Host,
  run: number,
  spec: SweepSpec,
  tell: Tell,
): Promise<{ shrunk: Shrunk[]; problem: Problem | null }> {
  const shrunk: Shrunk[] = []
  const violations = spec.reduce ?? []
  const prepared = await host.prepare(spec.base)
  if (isProblem(prepared)) return { shrunk, problem: prepared }
  for (const [index, violation] of violations.entries()) {
    const progress = (tries: number) => {
      const counts = { done: index * maxTries + tries, total: violations.length * maxTries }
      const report = { type: 'sweep-progress', run, ...counts, violations: index } as const
      tell({ type: 'report', report })
    }
    const one = await reduced(host, run, prepared, spec.base, violation, tell, progress)
    if (one !== null) shrunk.push(one)
    if (host.stopping) return { shrunk, problem: { code: 'stopped', message: stoppedMessage } }
  }
  return { shrunk, problem: null }
}

const stoppedMessage = 'The search was stopped before its findings were reduced.'

async function reduced(
  host: Host,
  run: number,
  prepared: Prepared,
  base: RunSpec,
  violation: Violation,
  tell: Tell,
  progress: (tries: number) => void,
): Promise<Shrunk | null> {
  const memory = new SweepMemory(run, tell)
  let made = 0
  const verdict = async (candidate: Candidate): Promise<Violation | null> => {
    progress(++made)
    if (host.stopping) return null
    const ran = await one(host, prepared, candidate, memory)
    if (isProblem(ran)) return null
    ran.session.release()
    const { error, checks } = ran.outcome
    if (error !== null && error.code !== 'uncaught') return null
    const check = checks.find(({ name, held }) => name === violation.check && !held)
    if (check === undefined) return null
    const { event = 0, because = '' } = check.witness ?? {}
    return { ...candidate, check: check.name, event, because, schedule: violation.schedule }
  }
  const fails = async (candidate: Candidate) => (await verdict(candidate)) !== null
  const { seed, faults } = violation
  const { smallest, tries } = await shrink({ seed, faults }, fails, maxTries)
  const last = await verdict(smallest)
  if (last === null) return null
  const fingerprint = await fingerprintOf(host, run, base, last, tell)
  return { ...last, fingerprint, from: faults.length, tries }
}

/** What a run of its own makes of a schedule; '' when there is none. */
export async function fingerprintOf(
  host: Host,
  run: number,
  base: RunSpec,
  { seed, faults }: Candidate,
  tell: Tell,
): Promise<string> {
  const all = [...(base.faults ?? []), ...faults]
  const ran = await printed(host, { ...base, seed, faults: all }, new SweepMemory(run, tell))
  return isProblem(ran) ? '' : ran.session.sim.recorder.fingerprint()
}
