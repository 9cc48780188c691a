/** Where a run is ended rather than allowed to eat the machine; and the levels charts show. */
import type { Limits } from '../protocol/limits.ts'
import { Kind } from '../trace/format.ts'
import { grouped } from '../trace/text/format-value.ts'
import { waitingIn } from './broker/routing.ts'
import type { Messaging } from './broker/simulated-broker.ts'
import type { CallPool } from './rpc/call-pool.ts'
import type { Run } from './simulation-context.ts'

/** A run with all in it that can pile up. */
type QueuedRun = Run & { readonly messaging: Messaging; readonly calls: CallPool }

/** Ends a run that has passed a limit, with a row that says so. `steps`: those it has taken. */
export function endAtLimit(sim: QueuedRun, steps: number, limits: Limits): void {
  // What waits grows slowly: it is looked at now and then.
  if ((steps & 1023) !== 0 && sim.recorder.count < limits.events) return
  const message = brokenLimit(sim, limits)
  if (message === '') return
  sim.record(Kind.limit, 0, 0, 0, 0, 0, 0, 0)
  sim.payload(message)
  sim.end({ code: 'limit', message })
}

/** The limit a run has passed, as a sentence; '' for none. */
function brokenLimit(sim: QueuedRun, { events, queueLength }: Limits): string {
  if (sim.recorder.count >= events) {
    return `The run was ended after ${grouped(events)} events, at ${sim.now / 1000} ms of virtual time.`
  }
  const ended = (what: string) => `The run was ended: more than ${grouped(queueLength)} ${what}.`
  if (sim.agenda.size > queueLength) return ended('messages and timers were waiting')
  if (sim.calls.open > queueLength) {
    for (const { instance } of sim.deployment.replicas.values())
      if (instance.callCount > queueLength) return ended(`calls waited at ${instance.name}`)
  }
  for (const { name, waiting } of sim.messaging.core.queues.values()) {
    if (waiting.length > queueLength) return ended(`messages waited in ${name}`)
  }
  return ''
}

/** Sets the engine's own gauges, at the end of a step of the metrics. */
export function sampleLevels(sim: QueuedRun): void {
  const { metrics } = sim
  for (const { instance, name } of sim.deployment.replicas.values()) {
    metrics.gauge(`${name}.inProgress`, instance.callCount)
    const { processor } = instance
    if (processor.busyUs === 0) continue
    const share = processor.utilisation(metrics.nextStep, metrics.stepUs)
    metrics.gauge(`${name}.utilisation`, share)
  }
  for (const queue of sim.messaging.core.queues.values()) {
    metrics.gauge(`broker.${queue.name}.waiting`, waitingIn(queue))
  }
}
