/** Runs the listeners of a socket or a server in order, after their CPU costs have been paid. */
import { asyncContext } from '../../../engine/async-context.ts'
import { chargeCpuCost } from '../../../engine/instances/charge-cpu-cost.ts'
import { ScheduledActionCode } from '../../../engine/scheduler/event-action-codes.ts'
import { callInCurrentRequest } from '../linked-guards.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

interface WaitingEvent {
  readonly task: () => void
  readonly request: number
  /** The events of one turn come from one read, so they also run in one turn. */
  readonly turn: number
  isPaid: boolean
}

export class EventDelivery {
  /** The line that created the socket or the server. */
  readonly line: number
  readonly #context: BuiltinModuleContext
  readonly #waiting: WaitingEvent[] = []

  constructor(context: BuiltinModuleContext, line = asyncContext.line) {
    this.#context = context
    this.line = line
  }

  /** Runs a task that costs nothing, after those that are waiting. */
  deliver(task: () => void): void {
    const { request, events: turn } = this.#context.sim
    this.#waiting.push({ task, request, turn, isPaid: true })
    this.#runPaid()
  }

  /** Runs a task in a later turn of the event loop. */
  defer(task: () => void): void {
    const { sim, instance } = this.#context
    const { now, span, request } = sim
    const run = (): void => this.deliver(task)
    sim.scheduler.add(now, ScheduledActionCode.callback, instance, run, null, span, request)
  }

  /** Charges for a task as for the handler of a call. */
  charge(name: string, payload: object, task: () => void): void {
    const { sim, instance } = this.#context
    const { line } = this
    const event = { task, request: sim.request, turn: sim.events, isPaid: false }
    this.#waiting.push(event)
    const onPaid = (): void => {
      event.isPaid = true
      this.#runPaid()
    }
    const run = instance.meter?.wrapHandler({ name, line, run: onPaid }, 'call') ?? onPaid
    chargeCpuCost(sim, instance, { name, line, run })(payload, undefined)
  }

  #isNextReadPaid(): boolean {
    const [first] = this.#waiting
    for (const { turn, isPaid } of this.#waiting) {
      if (turn !== first!.turn) break
      if (!isPaid) return false
    }
    return first !== undefined
  }

  #runPaid(): void {
    const { sim, instance } = this.#context
    while (instance.alive && this.#isNextReadPaid()) {
      const { task, request } = this.#waiting.shift()!
      sim.request = request
      asyncContext.line = this.line
      try {
        callInCurrentRequest(task)
      } catch (error) {
        sim.uncaught(error, instance, true)
      }
    }
  }
}
