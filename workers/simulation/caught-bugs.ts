/** Recognizes bugs among the errors that a `catch` block or a web framework handles. */
import type { FailureContext } from '../../app/model/protocol/exercise-types.ts'
import { findErrorSourceLocation } from '../../app/simulation/platform/locate-error.ts'

/** `fetch` and `JSON.parse` also throw built-in errors, which correct code expects and catches. */
const bugPattern =
  /^ReferenceError|^TypeError: .*(Cannot (read|set|destructure)|is not (a function|iterable)|constant variable)/

/** Returns undefined unless the error is a bug in one of `files`. */
export function describeCaughtBug(
  error: unknown,
  files: readonly string[],
): FailureContext['caught'] {
  if (Object.prototype.toString.call(error) !== '[object Error]') return undefined
  const { name, message, code = '' } = error as Error & { code?: string }
  const text = `${name}: ${message}`
  // SQLSTATE class 42 covers syntax errors and unknown names.
  if (!bugPattern.test(text) && !(name === 'DatabaseError' && /^42/.test(code))) return undefined
  const { file = '', line } = findErrorSourceLocation(error)
  return line && files.includes(file) ? { message: `${text} (caught)`, file, line } : undefined
}
