/** The kinds of messages between an instance's thread and the hub, and what each carries. */

/** From an instance to the hub: the first item says which; the rest is beside it. */
export const toHub = {
  /** Its code is there and may begin. */
  loaded: 0,
  /** The top level has finished. */
  ready: 1,
  /** The top level threw: error, span. */
  failed: 2,
  /** method, concurrency, line. */
  handle: 3,
  /** word, name, options, key of the handler, line. */
  take: 4,
  /** id, target, method, payload, line, time-out in µs (−1: none), span, request, row, time. */
  call: 5,
  /** id, what is sent, span, request, row, time. */
  send: 6,
  /** invocation, result, span. */
  done: 7,
  /** invocation, error, span. */
  threw: 8,
  /** why, restart after µs, line, span, request. */
  crash: 9,
  /** kind, name, number. */
  metric: 10,
  /** problem, whether a handler threw it. */
  problem: 11,
  /** problem that ends the run. */
  end: 12,
  /** id, declaration, line, span, request. */
  declare: 13,
  /** id, service, wish, line, span, request, row, time: the platform is to start one. */
  start: 14,
  /** id, instance, µs to finish, line, span, request, row, time: it is to stop one. */
  stop: 15,
  /** key, remark: a warning about the service's code. */
  warning: 16,
} as const

/** From the hub to an instance. */
export const toInstance = {
  /** The run, or this life, begins. span. */
  go: 0,
  /** invocation, method, payload, who calls, span, request. */
  handle: 1,
  /** invocation, key, payload, what is known of the message, span, request. */
  take: 2,
  /** id, result, span, request. */
  settled: 3,
  /** id, failure, span, request. */
  refused: 4,
  /** service, instance, its place: a replica joined. */
  joined: 5,
  /** service, instance: one is being stopped. */
  left: 6,
} as const

/** An error on its way to another thread: where it comes from is only known where it was thrown. */
export interface ThrownError {
  readonly name: string
  readonly message: string
  readonly fields: Readonly<Record<string, unknown>>
  readonly file: string | undefined
  readonly line: number | undefined
}

/** What was thrown, as it crosses; `locate` finds its place. */
export function thrownError(
  error: unknown,
  locate: (error: unknown) => { file?: string; line?: number },
): ThrownError {
  const { file, line } = locate(error)
  const place = { file, line }
  if (error === null || typeof error !== 'object')
    return { name: 'Error', message: String(error), fields: {}, ...place }
  const { name, message } = error as Error
  const fields: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(error)) {
    if (value === null || ['string', 'number', 'boolean'].includes(typeof value))
      fields[key] = value
  }
  return { name: String(name ?? 'Error'), message: String(message ?? ''), fields, ...place }
}

/** The error again, with its place where `locate` looks first and no one else does. */
export function errorAgain({ name, message, fields, file, line }: ThrownError): object {
  const error = { ...fields, name, message }
  if (file !== undefined && line !== undefined) {
    Object.defineProperty(error, 'file', { value: file, enumerable: false })
    Object.defineProperty(error, 'line', { value: line, enumerable: false })
  }
  return error
}
