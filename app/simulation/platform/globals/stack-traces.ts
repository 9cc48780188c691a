/**
 * Makes stack traces contain only learner code, so they are identical in every Node.js version and
 * build.
 */

/** A V8 call site. */
interface Frame {
  getFileName(): string | null
  getFunctionName(): string | null
}

/** The name of the function that wraps a compiled file. Its frame is omitted from stack traces. */
export const moduleWrapperFunctionName = '$file'

/** The number of frames that V8 captures. */
const maxFrames = 10

/** Sets the number of frames that errors record to the default of Node.js. */
export function resetStackTraceLimit(): void {
  const limits = Error as unknown as { stackTraceLimit: number }
  limits.stackTraceLimit = maxFrames
}

/** Creates an error that does not belong to the running code. */
export function withoutStackTrace<T extends Error>(create: () => T): T {
  const limits = Error as unknown as { stackTraceLimit: number }
  const { stackTraceLimit } = limits
  limits.stackTraceLimit = 0
  const error = create()
  limits.stackTraceLimit = stackTraceLimit
  return error
}

/**
 * Installs a stack trace formatter that omits frames outside the lab's files. It also omits
 * columns, because compilation shifts them. As in Node.js, a service can replace the formatter.
 */
export function installStackTraceFormatter(): void {
  const head = Error.prototype.toString
  const prepare = (error: Error, frames: readonly Frame[]): string => {
    const labFrames = frames.filter(
      (frame) =>
        /^[\w./-]+(@[\w-]+)?\.ts$/.test(frame.getFileName() ?? '') &&
        frame.getFunctionName() !== moduleWrapperFunctionName,
    )
    const lines = labFrames.map((frame) => `\n    at ${String(frame).replace(/:\d+(\)?)$/, '$1')}`)
    return head.call(error) + lines.join('')
  }
  Object.defineProperty(Error, 'prepareStackTrace', {
    value: prepare,
    writable: true,
    configurable: true,
  })
}
