/** Converts errors to and from the plain data that crosses the process boundary. */

export interface ApiFailure {
  /**
   * - `invalid`: The call is malformed.
   * - `not-found`: The lab, variant, file, or run does not exist.
   * - `storage`: A disk operation failed, and nothing was changed.
   * - `lost`: The main process is unreachable. The call may have taken effect.
   * - `internal`: Orrery has a bug.
   * - `consent`: The call would run code that the user has not approved. See `reviewCode`.
   */
  readonly code: 'invalid' | 'not-found' | 'storage' | 'lost' | 'internal' | 'consent'
  /** A complete sentence for the user. */
  readonly message: string
  /** Details for a bug report. It may be empty. */
  readonly detail: string
}

/** The error that handlers throw for expected failures and that client calls reject with. */
export class OrreryError extends Error {
  override readonly name = 'OrreryError'
  readonly code: ApiFailure['code']
  readonly detail: string

  constructor(failure: ApiFailure) {
    super(failure.message)
    this.code = failure.code
    this.detail = failure.detail
  }
}

export function createOrreryError(
  code: ApiFailure['code'],
  message: string,
  detail = '',
): OrreryError {
  return new OrreryError({ code, message, detail })
}

/** Converts any thrown value to plain data. Unexpected errors get the code `internal`. */
export function toApiFailure(error: unknown): ApiFailure {
  if (error instanceof OrreryError) {
    return { code: error.code, message: error.message, detail: error.detail }
  }
  const detail = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return { code: 'internal', message: 'An internal error occurred in Orrery.', detail }
}
