/** What is known of calls without knowing who makes them: how they fail, and their way. */

/** Whether and how a call may have had its effect: see `CallError` in the SDK. */
export type FailureCode = 'refused' | 'failed' | 'timeout' | 'lost'
/** Why a call failed, before the SDK makes it a CallError. */
export interface CallFailure {
  readonly code: FailureCode
  readonly message: string
  readonly cause?: { name: string; message: string }
}

/** A call's way to its callee while something is in it; a second copy shares it. */
export interface Attempt {
  /** When it gets through, µs; Infinity: its connection is given up before. */
  readonly until: number
  isOver: boolean
}

/** A load, as its calls know it. */
export interface Caller {
  /** The outcome of one request is known. */
  settled(tookUs: number, failure: CallFailure | null): void
}

/** What becomes of the handlers of calls. */
export interface Outcomes<Call> {
  finish(call: Call, value: unknown): void
  fail(call: Call, error: unknown): void
}
