/** Sends several different requests for one row. */
import type { PlannedCheck } from '../../../app/design/model/plan-types.ts'
import type { SentRequest } from '../judge/history.ts'
import type { Occurrences, Subject } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import type { PreparedRequest, ProbeData } from './probe-data.ts'
import { findStep, readResult, resolve } from './protocol.ts'
import { StepObserver } from './step-observer.ts'

const count = 4

export function createRivals(session: Session, data: ProbeData, check: PlannedCheck): Subject {
  const { operation, step } = findStep(check.step)
  const steps = operation.steps.slice(0, operation.steps.indexOf(step) + 1)
  const first = data.prepare(operation, {}, steps.length)
  const { values } = first.targets.get(step)![0]!
  const shared = steps.flatMap(({ by }) => Object.values(by)).map((name) => [name, values[name]!])
  const prepare = () => data.prepare(operation, Object.fromEntries(shared), steps.length)
  const requests = [first, ...Array.from({ length: count - 1 }, prepare)]
  const targets = requests.flatMap((request) => request.targets.get(step)!)
  const observer = new StepObserver(session, step, targets.slice(-1))
  const [row, findings] = [observer.describeRow(), { 0: '' }]
  const sent: SentRequest[] = []

  async function write(): Promise<boolean> {
    const send = ({ args }: PreparedRequest) => session.send(operation.name, args)
    // Replacements follow each other, so that the last one must remain. The last rival of a claim
    // comes when the winner is known.
    const together = step.verb === 'replace' ? 1 : count - 1
    sent.push(...(await Promise.all(requests.slice(0, together).map(send))))
    for (const request of requests.slice(together)) sent.push(await send(request))
    return sent.every(({ ok }) => ok)
  }

  async function read(): Promise<Occurrences> {
    if (sent.length < count) return undefined
    if (check.aspect === 'winner') {
      const winners = requests.filter((_, i) => readResult(sent[i]!.answer, step)?.length)
      findings[0] = `${count} ${operation.label} requests competed for ${row}, and ${winners.length} of them won it`
      return winners.length
    }
    const [shown] = await observer.count()
    const [stored] = observer.rows
    if (shown === undefined || stored === undefined) return undefined
    if (step.verb === 'replace') {
      findings[0] = `The ${operation.label} request ${requests.at(-1)!.args.request_id} was the last to replace ${row}, but the row kept the older value of ${stored.changed_by ?? stored.request_id}`
      return shown
    }
    const total = targets.reduce((sum, target) => sum + observer.getChange(target), 0)
    const actual = Number(stored[step.counter!])
    findings[0] = `${count} ${operation.label} requests changed ${row} by ${total}, but its counter changed by ${actual}`
    return actual / total >= 1
  }

  const key = String(Object.values(resolve(step.by, values))[0])
  return { key, write, reads: { 0: read }, findings }
}
