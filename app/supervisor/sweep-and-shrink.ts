/** A search for what breaks: a sweep over several processes, then its findings reduced. */
import type { Report } from '../protocol/messages.ts'
import type { SweepDone, SweepSpec } from '../protocol/sweep.ts'
import { joinCoverage } from '../sweep/coverage.ts'
import { spreadSweep } from './parallel-sweep.ts'
import type { Supervisor, Work } from './supervisor.ts'

/**
 * Sweeps in `parts` processes, then reduces the example of each broken check in one of them. Like
 * the sweep's, the answer does not depend on `parts`. Stopped, it keeps what it has found so far.
 */
export function search(
  supervisor: Supervisor,
  spec: SweepSpec,
  parts: number,
  listener: (report: Report) => void = () => {},
): Work<SweepDone> {
  let stopped = false
  const swept = spreadSweep(supervisor, spec, parts, (report) => {
    if (report.type !== 'sweep-done') listener(report)
  })
  let current = swept
  const { id } = swept
  const reduced = async (): Promise<SweepDone> => {
    const { result: found } = await swept.done
    const result = { ...found, coverage: found.coverage ?? joinCoverage(spec, [found], found) }
    const over = (done: SweepDone) => {
      listener(done)
      return done
    }
    const hasNothing = result.examples.length === 0 || spec.mode === 'comparisons'
    if (stopped || result.error !== null || hasNothing) {
      return over({ type: 'sweep-done', run: id, result })
    }
    current = supervisor.sweep({ ...spec, reduce: result.examples }, (report) => {
      if (report.type === 'sweep-progress') listener({ ...report, run: id, reducing: true })
      else if (report.type !== 'sweep-done') listener(report)
    })
    const { shrunk, error } = (await current.done).result
    return over({ type: 'sweep-done', run: id, result: { ...result, shrunk, error } })
  }
  const stop = () => {
    stopped = true
    current.stop()
  }
  return { id, stop, done: reduced() }
}
