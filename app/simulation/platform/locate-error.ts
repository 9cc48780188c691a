import { sourceLocationKey } from '../engine/source-locations.ts'

const frame = /\b((?:[\w.-]+\/)*[\w.-]+(?:@[\w-]+)?\.ts):(\d+)/

/**
 * Returns the source location that is attached to an error, or the one in its own fields, or its
 * first stack frame in a lab file.
 */
export function findErrorSourceLocation(error: unknown): { file?: string; line?: number } {
  if (error === null || typeof error !== 'object') return {}
  const fields = error as Record<PropertyKey, unknown>
  const { file, line } = (fields[sourceLocationKey] ?? fields) as Record<string, unknown>
  const { stack } = fields
  if (typeof file === 'string' && typeof line === 'number') return { file, line }
  const match = typeof stack === 'string' ? frame.exec(stack) : null
  return match === null ? {} : { file: match[1]!, line: Number(match[2]) }
}
