/** The state that the modules of an instance thread share. `instance-runtime.ts` implements it. */
import type { Instance } from '../engine/instances/instance.ts'
import type { CrashCalls } from './crash-points.ts'
import type { Outbox } from './message-batcher.ts'
import type { WallSimulation } from './real-time-simulation.ts'

/** A handler in service code, and the line that registered it. */
export interface Handler {
  readonly name: string
  readonly line: number
  readonly run: (payload: unknown, about: unknown) => unknown
}
/** The functions that settle a promise that service code is awaiting. */
export interface Waiting {
  readonly resolve: (value: unknown) => void
  readonly reject: (failure: unknown) => void
}

/** The engine state of one instance, which reaches other instances through messages. */
export interface InstanceContext extends WallSimulation {
  readonly crashPoints: CrashCalls
  readonly outbox: Outbox
  readonly instance: Instance
  readonly methods: Map<string, Handler>
  readonly takers: Handler[]
  readonly waiting: Map<number, Waiting>
  /** Returns a new ID for a request to the coordinator. */
  nextId(): number
  /** Runs service code that `span` triggered for `request`, and then drains the microtask queue. */
  event(span: number, request: number, run: () => void): void
  /** Sends the buffered messages when the instance becomes idle. */
  rest(): void
}
