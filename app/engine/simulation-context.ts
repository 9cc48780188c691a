/** What the parts of a run know of the whole. `simulation.ts` puts them together. */
import type { Problem } from '../protocol/run.ts'
import type { Deployment } from './instances/deployment.ts'
import type { Instance } from './instances/instance.ts'
import type { Metrics } from './metrics/metrics.ts'
import type { Network } from './network/network.ts'
import type { Decision, Over } from './network/retransmission.ts'
import type { RunRecorder } from './recording/recorder.ts'
import type { Agenda } from './scheduler/scheduler.ts'

/** The trace as it is written: the present, and what happens in it. */
export interface Journal {
  /** Virtual µs. */
  readonly now: number
  /** Row that the running code descends from, and the request it is work for. */
  span: number
  request: number
  /** Writes a row; see `Recorder.row`. */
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
  /** Payload of the row just written; its size in bytes. */
  payload(value: unknown): number
}

/** What was thrown, as plain data. */
export interface PlainError {
  readonly name: string
  readonly message: string
}

/** The run: its time, its trace, its network, and who is in it. */
export interface Run extends Journal {
  readonly seed: number
  readonly agenda: Agenda
  readonly recorder: RunRecorder
  readonly metrics: Metrics
  readonly network: Network
  readonly deployment: Deployment
  /** The realm's own `then`, before it was wrapped. */
  readonly nativeThen: typeof Promise.prototype.then
  /** One message's fate: losses, twins and delays get their row. */
  readonly carry: (
    from: number,
    to: number,
    bytes: number,
    name: number,
    span: number,
    request: number,
    over?: Over,
    isConfirmation?: boolean,
  ) => Decision
  /** The instance whose code runs; null between. */
  current: Instance | null
  /** Says whose code runs next, for events that find that out themselves. */
  enter(instance: Instance, span: number, request: number): void
  /** Tells whoever watches which handler begins, and the line that registered it. */
  begins(name: number, line: number): void
  /** Ends the run early; the first reason stays. */
  end(problem: Problem): void
  /** An error nobody caught: recorded, and the run goes on. */
  uncaught(error: unknown, instance: Instance | null, exitsNode?: boolean): Problem
  /** What a handler threw, as data for its caller. */
  thrown(error: unknown, instance: Instance, handler: string): PlainError
}
