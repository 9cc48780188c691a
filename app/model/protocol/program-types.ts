/**
 * Describes a run in which an outside program replaces a service. No type here has a field for the
 * program's command, which only the parent of the lab process knows.
 */
import type { Fault } from '../sdk/orrery.d.ts'
import type { HttpRequestMessage } from '../trace/http-message-payloads.ts'

/** The deadlines of a program, which `docs/reference/own-programs.md` states. */
export const programLimits = {
  startMs: 60_000,
  /** A run continues until the program has done no work for this long. */
  quietMs: 3_000,
  /** Replaces `quietMs` while the program has not replaced a connection that it lost. */
  reconnectMs: 6_000,
  /** The longest time by which a run exceeds its scenario. */
  extensionMs: 12_000,
  /** If Orrery itself runs later than this, the computer is overloaded. */
  lagMs: 250,
  processes: 8,
  /** Migrations can need more than a replay file holds, and a verdict does not need that file. */
  totalCharacters: 16_000_000,
  /** The size of a streamed request to the program. */
  uploadBytes: 8 << 20,
  /** The time limit for a streamed request that the program sends. */
  uploadMs: 1_000,
  /** A program must connect to its database before this many responses and acknowledgments. */
  answersWithoutDatabase: 3,
  /** With `programConnectsFirst`, it must connect within this time after its first success. */
  connectMs: 3_000,
} as const

/** What the parent must do with one process of the program. Each start of an instance is one. */
export type ProcessCommand = { readonly process: number } & (
  | {
      readonly kind: 'start'
      readonly instance: string
      /** The owner of the instance's tables, if it has any. */
      readonly database: string | undefined
      /** The `env` that the lab declares for the service. */
      readonly env: Readonly<Record<string, string>>
      readonly knobs: Readonly<Record<string, number | string>>
    }
  /** `terminate` sends SIGTERM. */
  | { readonly kind: 'kill' | 'terminate' | 'pause' | 'resume' }
  /** Continues a streamed request. `bytes` has one character for each byte. */
  | { readonly kind: 'chunk'; readonly call: number; readonly bytes: string }
  /** Ends a streamed request, or closes a connection whose client has left a stream. */
  | { readonly kind: 'end' | 'hangUp'; readonly call: number }
  | { readonly kind: 'request'; readonly call: number; readonly message: HttpRequestMessage }
)

export interface OmittedCheck {
  readonly id: string
  readonly name: string
  /**
   * A `speed` check measures latency or cost. A `links` check follows a request through the
   * program, and an `internals` check reads what only the SDK records.
   */
  readonly reason: 'speed' | 'links' | 'internals'
}

/** What a run has recorded about its program. A repetition has the same values. */
export interface ProgramResult {
  readonly omittedChecks: readonly OmittedCheck[]
  /** The number of its responses, calls, writes, messages, and acknowledgments. */
  readonly workCount: number
  /** The number of requests whose clients stopped waiting for the program. */
  readonly abandonedRequests: number
  /** Whether a service of the lab sent one of them, and no later copy was answered in time. */
  readonly hasStalledCaller: boolean
  /** How often it reached each kind of crash point, such as `commit`, and each distinct one,
   * such as `commit:insert into orders`. */
  readonly crashPointCounts: Readonly<Record<string, number>>
  /** The first error with which Orrery refused something that a real server supports. */
  readonly refusedFeature?: string
  /** Its last response, such as `404 to POST /orders`, if it has rejected every request. */
  readonly rejection?: string
  /** Present if the service has a database, to which no process has connected. */
  readonly ignoresDatabase?: true
}

/** What was measured with the wall clock. */
export interface ProgramTiming {
  /** The longest time by which the simulation or its sockets ran late. */
  readonly maxLagMs: number
  /** Whether the run ended after a quiet period in which the computer kept up. */
  readonly isSettled: boolean
}

/** Why the parent has ended a run early, or why the run proves nothing. */
export type ProgramInterruption =
  | {
      readonly kind: 'exited'
      /** A clause such as `exited with code 1`. */
      readonly reason: string
      readonly isRestart: boolean
      /** The variables that Orrery took for a server's, although the program may listen there. */
      readonly listeners?: readonly { readonly name: string; readonly hasHost: boolean }[]
      /** The variables for a port without which Orrery could not redirect a host. */
      readonly missingPorts?: readonly string[]
    }
  /** The program has connected to an address that replaced a server of the user. */
  | {
      readonly kind: 'trapped'
      readonly variables: readonly string[]
      /** What else Orrery has refused in this run. */
      readonly refusal: string | undefined
    }
  | { readonly kind: 'notReady'; readonly port: number; readonly needsPort: boolean }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'full' }

export interface ProgramOutputLine {
  /** The approximate time in the run. */
  readonly atMs: number
  readonly instance: string
  /** The text of an `end` is a clause such as `was killed`. */
  readonly kind: 'line' | 'end'
  readonly text: string
}

/** One run that a program must pass. */
export interface ProgramTrial {
  /** The name by which the exercise's requirements refer to the trial. */
  readonly name: string
  readonly scenario: string
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  /** The exercise declares the trial, so its own check must be evaluated. */
  readonly isDeclared: boolean
  readonly invariantsOnly: boolean
}

/** How a program is judged. Without an exercise, there are no trials. */
export interface ProgramPlan {
  readonly ownCheck: string | undefined
  readonly trials: readonly ProgramTrial[]
  /** The exercise's own check comes first. */
  readonly checks: readonly {
    readonly id: string
    readonly isInvariant: boolean
    readonly isSuspended: boolean
    readonly scenarios: readonly string[] | undefined
  }[]
  readonly limitsFailedRequests: boolean
}
