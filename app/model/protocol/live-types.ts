/** The messages between a live run in a lab process and the parent that owns its sockets. */
import type { ProtoFile } from '../protobuf/proto-types.ts'
import type { LiveInput, LiveRecording, ReplacedService, UserInput } from '../sdk/orrery.d.ts'
import type { TableDefinition, TableRowChange } from '../trace/format.ts'
import type { HttpResponseMessage } from '../trace/http-message-payloads.ts'
import type { LabView } from './lab-views.ts'
import type { ProcessCommand, ProgramResult, ProgramTiming } from './program-types.ts'

/** Together, the inputs of a run fit in a replay file. */
export const liveLimits = {
  durationMs: 30 * 60_000,
  inputs: 20_000,
  totalCharacters: 2_500_000,
  /** The size of one SQL request as JSON, in which 1 MB of binary data is hexadecimal. */
  sqlCharacters: 2_200_000,
  inputsPerSecond: 1_000,
  inputsAtOnce: 5_000,
  connections: 100,
  /** The output that a client of a database, a cache, or the broker may leave unread. */
  unreadBytes: 8 << 20,
  /** The run learns in steps of this size how much of a streamed response has been read. */
  readReportBytes: 1 << 20,
} as const

export interface LiveOptions extends Pick<LiveRecording, 'checks' | 'views' | 'routes'> {
  readonly hasFixedDate: boolean
  /** Whether a program must connect to its database when it first reports a success. */
  readonly connectsFirst?: boolean
  /** The service that an outside program replaces. */
  readonly program?: ReplacedService
}

/** The lab process gives an input its time. */
export type UntimedInput<Input = LiveInput> = Input extends unknown ? Omit<Input, 'atMs'> : never

export interface LiveCommand {
  readonly type: 'live'
  readonly run: number
  readonly action:
    | UntimedInput
    | { readonly kind: 'pause' }
    | { readonly kind: 'resume' }
    | { readonly kind: 'lag'; readonly lagMs: number }
    /** The client has gone. Only the lab process knows the index of its request. */
    | { readonly kind: 'hangUp' }
  /** Identifies the receiver of the response to a request. A connection has its own number. */
  readonly client?: number | undefined
}

export const isInput = (action: LiveCommand['action']): action is UntimedInput =>
  !['pause', 'resume', 'lag', 'hangUp'].includes(action.kind)

/** The parts of a system to which outside programs can connect. */
export interface LiveSystem {
  readonly services: readonly string[]
  /** The `.proto` files of each service that serves them with `node:http`. */
  readonly protoFiles: Readonly<Record<string, readonly LiveProtoFile[]>>
  /** The services or instances that own tables. */
  readonly databases: readonly string[]
  readonly caches: readonly string[]
  readonly queues: readonly string[]
  /** The first request to each route that the scenario uses. */
  readonly examples: readonly Omit<UserInput, 'kind' | 'atMs'>[]
}

export interface LiveProtoFile {
  readonly name: string
  readonly file: ProtoFile
}

/** The URLs of a live run. Those of the databases, the caches, and the broker have its password. */
export interface LiveAddresses {
  readonly http: Readonly<Record<string, string>>
  readonly postgres: Readonly<Record<string, string>>
  readonly redis: Readonly<Record<string, string>>
  readonly amqp: string
  /** The same broker for Kafka clients, which log in with SASL/PLAIN. */
  readonly kafka: string
  /** The lab's page for a browser, if it has one. */
  readonly page?: string
}

/** One step of a walk-through. It has one of `input`, `crash`, and `restart`. */
export interface LiveStep {
  readonly title: string
  /** What to look for afterward. */
  readonly text?: string | undefined
  readonly input?: Omit<UserInput, 'kind' | 'atMs'> | undefined
  readonly crash?: string | undefined
  readonly restart?: string | undefined
}

/** What a person needs to use a live run. */
export interface LiveAccess {
  readonly addresses: LiveAddresses
  readonly password: string
  readonly system: LiveSystem
  /** The lab's walk-through, or else examples from its scenario. */
  readonly steps: readonly LiveStep[]
}

/** One line of the list of what has happened. A later entry with the same ID replaces it. */
export interface LiveActivity {
  readonly id: number
  readonly atMs: number
  readonly kind:
    | 'http'
    | 'call'
    | 'message'
    | 'sql'
    | 'redis'
    | 'crash'
    | 'restart'
    | 'traffic'
    | 'notice'
  readonly to: string
  readonly title: string
  /** The row at which it began, or 0. */
  readonly event: number
  /** An HTTP status, a command tag, or an outcome. Absent until the response. */
  readonly status?: string
  /** The status of an RPC whose HTTP status is 200, such as `NOT_FOUND`. */
  readonly rpcStatus?: string
  /** The beginning of the response. */
  readonly body?: string
}

/** Precedes the last message of a response that is streamed. */
export interface ResponsePart {
  /** The index of the request among the inputs. */
  readonly partOf: number
  readonly head?: HttpResponseMessage
  /** A chunk, with one character for each byte. */
  readonly bytes?: string
}

export interface LiveOutput {
  /** What to send to each client. Its form depends on the client's protocol. */
  readonly messages: [client: number, message: unknown][]
  readonly answers: [input: number, hash: number][]
  readonly activity: LiveActivity[]
  readonly commands: ProcessCommand[]
}

export interface LiveReport extends LiveOutput {
  readonly type: 'live'
  readonly run: number
  /** Every event up to this time has finished. */
  readonly atMs: number
  /** The real time, from which the parent computes how late the report arrives. */
  readonly sentAtMs: number
  readonly inputs: readonly LiveInput[]
  readonly ready?: {
    readonly epochMs: number
    readonly system: LiveSystem
    readonly program?: ReplacedService | undefined
  }
  /** Present in the last report of a run with an outside program. */
  readonly timing?: ProgramTiming
  /** Says which limit has ended the run. */
  readonly limit?: string
}

/** What the panes show while a run is live. An absent field has not changed. */
export interface LiveSnapshot {
  readonly views: readonly LabView[]
  readonly shapes?: readonly TableDefinition[]
  readonly changes?: readonly TableRowChange[]
  readonly stores?: string
  /** Whether each machine that the user can crash is running. */
  readonly machines: Readonly<Record<string, boolean>>
}

/** What a repeated live run adds to its result. */
export interface LiveResult {
  readonly activity: readonly LiveActivity[]
  /** Where a recorded client first gets another answer than it got live. */
  readonly divergence?: Pick<LiveActivity, 'atMs' | 'event' | 'title'>
  /** The reason why work may have been in progress at the end, as a clause. */
  readonly unfinished?: string
  readonly program?: ProgramResult
  /** The hashes of what the clients have received. Present only if the recording has none. */
  readonly answers?: readonly number[]
}
