/** Stacks of errors that tell of the learner's code alone, the same from every Node and build. */

/** A frame as V8 hands it out. */
interface Frame {
  getFileName(): string | null
  getFunctionName(): string | null
}

/** Name of the function around a file's code: no frame of the learner's. */
export const aroundFile = '$file'

/** Frames that V8 keeps of a stack. */
const mostFrames = 10

/** Sets the number of frames that errors record to the default of Node.js. */
export function resetStackLimit(): void {
  const limits = Error as unknown as { stackTraceLimit: number }
  limits.stackTraceLimit = mostFrames
}

/**
 * Frames outside a lab's files are left out, and columns, which compiling moves. Set as a value
 * that a service may replace, as it may on Node.
 */
export function installStacks(): void {
  const head = Error.prototype.toString
  const prepare = (error: Error, frames: readonly Frame[]): string => {
    const theirs = frames.filter(
      (frame) =>
        /^[\w-]+(@[\w-]+)?\.ts$/.test(frame.getFileName() ?? '') &&
        frame.getFunctionName() !== aroundFile,
    )
    const lines = theirs.map((frame) => `\n    at ${String(frame).replace(/:\d+(\)?)$/, '$1')}`)
    return head.call(error) + lines.join('')
  }
  Object.defineProperty(Error, 'prepareStackTrace', {
    value: prepare,
    writable: true,
    configurable: true,
  })
}
