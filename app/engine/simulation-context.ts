/**
 * The interfaces through which the engine's modules use the simulation that `simulation.ts` builds.
 */
import type { Problem } from '../protocol/run.ts'
import type { Deployment } from './instances/deployment.ts'
import type { Instance } from './instances/instance.ts'
import type { Metrics } from './metrics/metrics.ts'
import type { Network } from './network/network.ts'
import type { Over, SendOutcome } from './network/retransmission.ts'
import type { RunRecorder } from './recording/recorder.ts'
import type { Agenda } from './scheduler/scheduler.ts'

/** Records trace events at the current time. */
export interface Journal {
  /** The current virtual time in µs. */
  readonly now: number
  /**
   * The trace row that caused the running code. `request` is the request that the code is serving.
   */
  span: number
  request: number
  /** Appends a row and returns its number. See `TraceRecorder.row`. */
  record(
    kind: number,
    lane: number,
    peer: number,
    name: number,
    line: number,
    parent: number,
    request: number,
    value: number,
  ): number
  /** Attaches a payload to the latest row and returns its size in bytes. */
  payload(value: unknown): number
}

/** A thrown value as plain data. */
export interface PlainError {
  readonly name: string
  readonly message: string
}

/** The clock, trace, network, and deployment of a run. */
export interface SimulationContext extends Journal {
  readonly seed: number
  readonly agenda: Agenda
  readonly recorder: RunRecorder
  readonly metrics: Metrics
  readonly network: Network
  readonly deployment: Deployment
  /** The realm's original `Promise.prototype.then`, before it was wrapped. */
  readonly nativeThen: typeof Promise.prototype.then
  /** Sends a message over the network and records any drop, duplicate, or delay in the trace. */
  readonly carry: (
    from: number,
    to: number,
    bytes: number,
    name: number,
    span: number,
    request: number,
    over?: Over,
    isConfirmation?: boolean,
  ) => SendOutcome
  /** The instance whose code is running, or null. */
  current: Instance | null
  /** Sets the current instance, for events that have no owner when they are scheduled. */
  enter(instance: Instance, span: number, request: number): void
  /** Publishes the starting handler's name and source line in the progress header. */
  begins(name: number, line: number): void
  /** Ends the run early. Only the first problem is kept. */
  end(problem: Problem): void
  /** Records an uncaught error. The run continues. */
  uncaught(error: unknown, instance: Instance | null, exitsNode?: boolean): Problem
  /** Converts a handler's exception to plain data for its caller. */
  thrown(error: unknown, instance: Instance, handler: string): PlainError
}
