import { EventKind } from '../../../../model/trace/format.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import type { ConnectionEnd } from '../../../engine/network/connection-types.ts'
import type { CallFailure } from '../../../engine/rpc/call-types.ts'
import type { Simulation } from '../../../engine/simulation.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

/** Sends a handshake or a frame and its answer, and records them as the rows of a call. */
export class TracedExchange {
  readonly row: number
  readonly #sim: Simulation
  readonly #from: number
  readonly #to: number
  readonly #name: number
  readonly #request: number
  readonly #bytes: number

  constructor(
    { sim, instance }: Pick<BuiltinModuleContext, 'sim' | 'instance'>,
    to: number,
    name: string,
    payload: object,
  ) {
    this.#sim = sim
    this.#from = instance.lane
    this.#to = to
    this.#name = sim.recorder.nameOf(name)
    this.#request = sim.request
    const { line } = asyncContext
    const { span, request } = sim
    this.row = sim.record(EventKind.send, this.#from, to, this.#name, line, span, request, 0)
    this.#bytes = sim.payload(payload)
  }

  /** `onArrival` runs in the receiver. */
  send(end: ConnectionEnd, onArrival: () => void): void {
    end.send(this.#bytes, this.#name, this.row, this.#request, () => {
      this.#sim.span = this.#record(EventKind.receive, this.#to, this.#from, this.row, 0)
      if (this.#sim.current!.alive) onArrival()
    })
  }

  /** Only an object is a response. Link faults do not apply to an acknowledgment. */
  answer(end: ConnectionEnd, response: object | string | undefined, onArrival: () => void): void {
    const sim = this.#sim
    const reply = this.#record(EventKind.reply, this.#to, this.#from, sim.span, this.row)
    const bytes = sim.payload(response)
    const deliver = (): void => {
      sim.span = this.#record(EventKind.resume, this.#from, this.#to, reply, this.row)
      if (sim.current!.alive) onArrival()
    }
    if (typeof response !== 'object') end.signal(deliver)
    else end.send(bytes, this.#name, reply, this.#request, deliver)
  }

  /** Records that the sender no longer waits for the answer. */
  fail(code: CallFailure['code'], message: string): void {
    this.#record(EventKind.reject, this.#from, this.#to, this.row, this.row)
    this.#sim.payload({ code, message })
  }

  #record(kind: number, lane: number, peer: number, parent: number, value: number): number {
    return this.#sim.record(kind, lane, peer, this.#name, 0, parent, this.#request, value)
  }
}
