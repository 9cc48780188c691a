/** The frames and scopes of the code that is being recorded. */
import type {
  FileProbes,
  ProbedScope,
  ProbeSite,
  VariablePath,
} from '../../../app/model/protocol/step-probes.ts'
import { missingValue, type ValueReader } from './value-reader.ts'

export interface LoadedFile {
  readonly probes: FileProbes
  /** The number of its first site among those of all files. */
  readonly firstSite: number
  /** The sites that create a function. */
  readonly creators: ReadonlySet<number>
}

export interface LiveFrame {
  /** The frame's number, or -1 until it has a step. */
  id: number
  readonly file: LoadedFile
  readonly instance: { readonly lane: number; readonly alive: boolean }
  readonly request: number
  /** The request, or a negative number that is unique to a handler without one. */
  readonly task: number
  readonly span: number
  readonly caller: number
  readonly creator: number
  /** The number of frames that were on the stack when it was called. */
  readonly depth: number
  readonly isTopLevel: boolean
  isRunning: boolean
  /** The frame that continues when this one returns or waits. */
  outer: LiveFrame | null
  /** The statement that has begun and not ended, unless it is omitted from the recording. */
  open: LiveStatement | null
  /** The statement whose error is leaving a block while its resources are disposed of. */
  interrupted: LiveStatement | null
  lastStep: number
  lastSite: number
  lastScope: LiveScope | null
  /** The error that is passing through the frame. */
  error: unknown
}

export interface LiveScope {
  /** It is the same in every repetition of the run. */
  readonly id: number
  readonly outer: LiveScope | null
  readonly frame: LiveFrame
  readonly definition: ProbedScope | null
  readonly read: ((slot: number) => unknown) | null
  /** The latest step of each site that created a function in this scope. */
  creations: Map<number, number> | null
}

export interface LiveStatement {
  readonly step: number
  readonly site: ProbeSite
  readonly siteId: number
  readonly operands: unknown[]
  hasWaited: boolean
  /** The last of its recorded values, or -1. */
  lastValue: number
}

/** Receives the steps of a run, and keeps what one question needs. */
export interface StepObserver {
  onScope?(scope: LiveScope): void
  /** Called when an object first passes a probe. */
  onObject?(object: object, id: number, step: number): void
  onFrame?(frame: LiveFrame): void
  onBegin?(statement: LiveStatement, scope: LiveScope): void
  onValue?(statement: LiveStatement, operand: number, value: unknown): void
  /** `step` differs from that of the statement if its end is a step of its own. */
  onEnd?(statement: LiveStatement, scope: LiveScope, step: number): void
  onResume?(statement: LiveStatement, frame: LiveFrame, value: unknown): void
  onEvent?(row: number, step: number): void
}

export function readSlot({ read }: LiveScope, slot: number): unknown {
  try {
    return read!(slot)
  } catch {
    // The declaration has not been executed yet.
    return missingValue
  }
}

export function findDeclaringScope(scope: LiveScope, name: string): LiveScope | null {
  let at: LiveScope | null = scope
  while (at !== null && !at.definition?.names.includes(name)) at = at.outer
  return at
}

/** Reads the first `length` parts of a path. */
export function readPath(
  reader: ValueReader,
  scope: LiveScope,
  path: VariablePath,
  length = path.length,
): unknown {
  const holder = findDeclaringScope(scope, path[0]!)
  if (holder === null) return missingValue
  let value = readSlot(holder, holder.definition!.names.indexOf(path[0]!))
  for (let index = 1; index < length; index++) value = reader.readProperty(value, path[index]!)
  return value
}
