const frame = /\b((?:[\w.-]+\/)*[\w.-]+(?:@[\w-]+)?\.ts):(\d+)/

/**
 * Returns the source location from the error's own fields, or from its first stack frame in a lab
 * file.
 */
export function findErrorSourceLocation(error: unknown): { file?: string; line?: number } {
  if (error === null || typeof error !== 'object') return {}
  const { file, line, stack } = error as { file?: unknown; line?: unknown; stack?: unknown }
  if (typeof file === 'string' && typeof line === 'number') return { file, line }
  const match = typeof stack === 'string' ? frame.exec(stack) : null
  return match === null ? {} : { file: match[1]!, line: Number(match[2]) }
}
