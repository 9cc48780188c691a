/** Recognizes bugs among the errors that a `catch` block or a web framework handles. */

import type { CaughtBug } from '../../app/model/protocol/run-types.ts'
import type { Simulation } from '../../app/simulation/engine/simulation.ts'
import { findErrorSourceLocation } from '../../app/simulation/platform/locate-error.ts'

/** `fetch` and `JSON.parse` also throw built-in errors, which correct code expects and catches. */
const bugPattern =
  /^ReferenceError|^TypeError: .*(Cannot (read|set|destructure)|is not (a function|iterable)|constant variable)/

/** Returns a list that receives the first such bug of each file while the run advances. */
export function collectCaughtBugs(sim: Simulation): readonly CaughtBug[] {
  const bugs: CaughtBug[] = []
  sim.observeError = (error) => {
    const bug = describeCaughtBug(error)
    if (bug && !bugs.some(({ file }) => file === bug.file)) bugs.push(bug)
  }
  return bugs
}

function describeCaughtBug(error: unknown): CaughtBug | undefined {
  if (Object.prototype.toString.call(error) !== '[object Error]') return undefined
  const { name, message, code = '' } = error as Error & { code?: string }
  const text = `${name}: ${message}`
  // SQLSTATE class 42 covers syntax errors and unknown names.
  if (!bugPattern.test(text) && !(name === 'DatabaseError' && /^42/.test(code))) return undefined
  const { file = '', line } = findErrorSourceLocation(error)
  return line ? { message: `${text} (caught)`, file, line } : undefined
}
