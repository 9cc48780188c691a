/**
 * Sends the user's inputs into a run. Nothing before the first input may change, so the sender
 * draws no random numbers, and it creates its lane only when that input is due.
 */
import {
  getInputProtocol,
  type InputResponse,
  type InputResult,
  inputLaneName,
} from '../../../model/protocol/user-inputs.ts'
import type { Load, UserInput } from '../../../model/sdk/orrery.d.ts'
import type { HttpResponseMessage } from '../../../model/trace/http-message-payloads.ts'
import { readRpcStatus } from '../../../model/trace/response-status.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import type { ResponseListener } from '../../engine/rpc/call-types.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { type InputContext, InvalidInputError, type SentInput } from './input-context.ts'
import { sendCall, sendHttpRequest, sendRedisCommand } from './send-call.ts'
import { sendMessage } from './send-message.ts'
import { sendSql } from './send-sql.ts'

const senders = {
  http: sendHttpRequest,
  call: sendCall,
  redis: sendRedisCommand,
  message: sendMessage,
  sql: sendSql,
}

const minSettleMs = 3_000
/** A run waits this long for a response, or as long again as it has lasted. */
const minWaitMs = 30_000

/** An input gets as much time to finish as the scenario gives its own last request. */
export function computeExtendedEndMs(
  inputs: readonly UserInput[],
  loads: readonly Load[],
  endMs: number,
): number {
  if (inputs.length === 0) return endMs
  const loadEndsMs = loads.map((load) =>
    load.shape === 'burst' && !(load.everyMs > 0) ? (load.startMs ?? 0) : (load.untilMs ?? endMs),
  )
  const settleMs = Math.max(minSettleMs, loads.length > 0 ? endMs - Math.max(...loadEndsMs) : 0)
  return Math.max(endMs, ...inputs.map(({ atMs }) => Math.ceil(atMs + settleMs)))
}

export class InputSender {
  /** One entry for each copy of an input that has left, in the order of sending. */
  readonly sent: SentInput[] = []
  readonly #planned: readonly SentInput[]
  readonly #sim: Simulation
  readonly #inputs: readonly UserInput[]
  readonly #loads: readonly Load[]
  #next = 0
  #pendingCount = 0
  readonly #latestEndUs: number

  constructor(sim: Simulation, inputs: readonly UserInput[], loads: readonly Load[]) {
    this.#sim = sim
    this.#inputs = inputs
    this.#loads = loads
    this.#planned = inputs
      .flatMap((input) => Array.from({ length: input.count ?? 1 }, () => ({ input, event: 0 })))
      .sort((a, b) => a.input.atMs - b.input.atMs)
    this.#latestEndUs = sim.endUs + Math.max(sim.endUs, msToUs(minWaitMs))
    if (inputs.length === 0) return
    this.#scheduleNext()
    this.#schedule(sim.endUs, this.#waitForResponses)
  }

  #schedule(atUs: number, callback: () => void): void {
    this.#sim.scheduler.add(atUs, ScheduledActionCode.callback, null, callback, null, 0, 0)
  }

  readonly #waitForResponses = (): void => {
    const sim = this.#sim
    if (this.#pendingCount === 0 || sim.endUs >= this.#latestEndUs) return
    sim.endUs += msToUs(minSettleMs)
    this.#schedule(sim.endUs, this.#waitForResponses)
  }

  #scheduleNext(): void {
    const next = this.#planned[this.#next]
    if (next !== undefined) this.#schedule(msToUs(next.input.atMs), this.#onDue)
  }

  readonly #onDue = (): void => {
    if (this.#sim.scheduler.peekTime() > this.#sim.now) this.send(this.#planned[this.#next++]!)
    this.#scheduleNext()
  }

  get lane(): number {
    this.#sim.inputLane ||= this.#sim.recorder.lane({
      name: inputLaneName,
      service: inputLaneName,
      kind: 'load',
      isInput: true,
    })
    return this.#sim.inputLane
  }

  /** Starts the request of an input with the next row. */
  begin(sent: SentInput): void {
    const sim = this.#sim
    sent.event = sim.recorder.count + 1
    sim.request = sent.event
    sim.failures.inputRequests.add(sent.event)
    const index = this.#inputs.indexOf(sent.input)
    if (index >= 0) sim.inputPositions.set(sent.event, index + 1)
    this.sent.push(sent)
  }

  send(
    sent: SentInput,
    onResponse?: (response: InputResponse, http?: HttpResponseMessage) => void,
    responseListener?: ResponseListener,
  ): void {
    const sim = this.#sim
    const startUs = sim.now
    const context: InputContext = {
      sim,
      loads: this.#loads,
      responseListener,
      begin: () => {
        this.begin(sent)
        return this.lane
      },
      respond: (status, body, http) => {
        const { event } = sent
        const headers = Object.entries(http?.headers ?? {}).map(([name, value]) => [
          name,
          [value].flat().join(', '),
        ])
        const rpcStatus = http && readRpcStatus(http)
        this.#pendingCount--
        sent.response = {
          status,
          ...(rpcStatus && { rpcStatus }),
          body,
          event,
          ...(event > 0 && { latencyMs: (sim.now - startUs) / 1000 }),
          ...(http && { headers: Object.fromEntries(headers) }),
        }
        onResponse?.(sent.response, http)
      },
    }
    this.#pendingCount++
    try {
      senders[getInputProtocol(sent.input)](context, sent.input)
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error
      context.respond('invalid', error.message)
    }
  }

  /** Returns the inputs in their given order. Call this after the last event. */
  listResults(): InputResult[] {
    return this.#inputs.map((input) => {
      const responses = this.#planned
        .filter((sent) => sent.input === input)
        .map(
          ({ response, event }): InputResponse =>
            response ?? { status: 'pending', body: '', event },
        )
      return { ...input, response: responses[0]!, ...(responses.length > 1 && { responses }) }
    })
  }
}
