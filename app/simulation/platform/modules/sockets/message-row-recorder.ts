/** What the tracers of all protocols do alike, for the connections of one instance. */
import { EventKind } from '../../../../model/trace/format.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import type { MessageHeaders } from '../../../engine/broker/binding-match.ts'
import type { MeteredHandler } from '../../../engine/metering/meter-interface.ts'
import type { SocketCloseCode } from '../../../engine/sockets/socket-types.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

const closeDescriptions: Readonly<Record<SocketCloseCode, string>> = {
  EOF: 'the broker closed the connection',
  ECONNREFUSED: 'the broker refused the connection',
  ECONNRESET: 'the broker reset the connection',
  ETIMEDOUT: 'the connection timed out',
}

export const describeSocketClose = (code: SocketCloseCode): string => closeDescriptions[code]

/** The row that sent or delivered a message. */
export interface MessageRow {
  readonly name: string
  readonly row: number
  readonly request: number
}

export class MessageRowRecorder {
  readonly #context: BuiltinModuleContext
  readonly #brokerLane: number
  /** The `disconnect` row of the last lost connection, or 0 after the instance has reconnected. */
  #lostAt = 0

  constructor(context: BuiltinModuleContext) {
    this.#context = context
    this.#brokerLane = context.sim.recorder.lanes.findIndex(({ kind }) => kind === 'broker')
  }

  get isDisconnected(): boolean {
    return this.#lostAt !== 0
  }

  /** Records an event between the instance and the broker. */
  record(kind: number, name: string, line: number, parent: number, request: number, value = 0) {
    const { sim, instance } = this.#context
    const nameId = sim.recorder.nameOf(name)
    return sim.record(kind, instance.lane, this.#brokerLane, nameId, line, parent, request, value)
  }

  /** Records the confirmation of a published message, or its failure. */
  recordOutcome({ name, row, request }: MessageRow, cause: number, failure: object | null): void {
    const { sim } = this.#context
    const kind = failure === null ? EventKind.confirm : EventKind.reject
    sim.span = this.record(kind, name, 0, cause, request, row)
    if (failure !== null) sim.payload(failure)
  }

  recordDisconnection(reason: string): void {
    const { sim } = this.#context
    sim.span = this.record(EventKind.disconnect, '', 0, sim.span, 0)
    sim.payload(reason)
    this.#lostAt = sim.span
  }

  /** Only a connection that replaces a lost one gets a row. */
  recordConnection(line: number): void {
    if (this.isDisconnected) this.record(EventKind.connect, '', line, this.#lostAt, 0)
    this.#lostAt = 0
  }

  /** Counts a crash point for each name, and sends a command unless the instance crashes first. */
  sendAtCrashPoints(point: string, names: readonly string[], send: () => void): void {
    const { sim, instance } = this.#context
    let crashesAfterward = false
    for (const name of names) {
      const side = sim.crashPoints.countCall(instance, point, name, asyncContext.line)
      if (side === 1) return
      crashesAfterward ||= side === 2
    }
    send()
    if (crashesAfterward) sim.crashPoints.crashAfterCall(instance)
  }

  /** Runs a consumer after the CPU time that the lab and the meter charge for its message. */
  runConsumer(
    handler: MeteredHandler<object>,
    cpuCostMs: number,
    payload: unknown,
    headers: MessageHeaders | undefined,
  ): unknown {
    const { sim, instance, getBinding } = this.#context
    const metered = instance.meter?.wrapHandler(handler, 'message') ?? handler.run
    const start = (): unknown => metered(payload, { headers })
    if (cpuCostMs === 0) return start()
    const work = getBinding('$work') as (line: number, ms: number) => Promise<void>
    return sim.nativeThen.call(work(handler.line, cpuCostMs), start)
  }
}
