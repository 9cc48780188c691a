/** What the parts of an instance's thread know of its run. `station.ts` puts them together. */
import type { Instance } from '../engine/instances/instance.ts'
import type { CrashCalls } from './crash-points.ts'
import type { Outbox } from './message-batcher.ts'
import type { WallSimulation } from './real-time-simulation.ts'

/** A handler of the service's code, and where it was registered. */
export interface Handler {
  readonly name: string
  readonly line: number
  readonly run: (payload: unknown, about: unknown) => unknown
}
/** What settles a promise of the service's code. */
export interface Waiting {
  readonly resolve: (value: unknown) => void
  readonly reject: (failure: unknown) => void
}

/** The engine around one instance, whose others are reached by message. */
export interface StationRun extends WallSimulation {
  readonly crashPoints: CrashCalls
  readonly outbox: Outbox
  readonly instance: Instance
  readonly methods: Map<string, Handler>
  readonly takers: Handler[]
  readonly waiting: Map<number, Waiting>
  /** A number for what the hub is asked. */
  nextId(): number
  /** Runs code of the service: woken by `span`, work for `request`; then all that it woke. */
  event(span: number, request: number, run: () => void): void
  /** Nothing is left to do for now: what was gathered goes out. */
  rest(): void
}
