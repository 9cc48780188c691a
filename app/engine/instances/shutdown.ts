/** How instances leave, and how those who asked the platform for something learn of it. */
import { Kind } from '../../trace/format.ts'
import type { CallFailure } from '../rpc/call-types.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import type { Asker, Instance, Replica } from './instance.ts'

/** Whoever waits for this instance is told, because of what a row says. */
export function tellAskers(
  run: Pick<Run, 'agenda' | 'now'>,
  replica: Replica,
  row: number,
  failure: CallFailure | null = null,
): void {
  for (const asker of replica.askers.splice(0)) {
    const told = { asker, replica, failure }
    run.agenda.add(run.now, Act.obeyed, asker.instance, told, null, row, asker.request)
  }
}

/** Event: one of them is told. */
export function onObeyed(run: Run, event: Event): boolean {
  const { asker, replica, failure } = event.subject as {
    asker: Asker
    replica: Replica
    failure: CallFailure | null
  }
  const { lane } = asker.instance
  const { span, request } = event
  run.span = run.record(Kind.obeyed, lane, replica.lane, 0, 0, span, request, asker.row)
  if (failure === null) asker.resolve(replica.name)
  else {
    run.payload({ code: failure.code, message: failure.message })
    asker.reject(failure)
  }
  return true
}

/** An instance has ended that was being stopped. */
export function gone(run: Run, replica: Replica, row: number): void {
  replica.standing = 'gone'
  tellAskers(run, replica, row)
}

/** Has one that is being stopped go as soon as it has nothing in hand. */
export function leaveWhenDone(run: Pick<Run, 'agenda' | 'now' | 'span'>, instance: Instance): void {
  if (instance.callCount > 0 || instance.messageCount > 0) return
  run.agenda.add(run.now, Act.leave, null, instance, null, run.span, 0)
}
