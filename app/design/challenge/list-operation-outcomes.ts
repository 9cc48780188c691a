/** Finds out which operations of a design have succeeded in a run. */
import { EventKind } from '../../model/trace/format.ts'
import { usersService } from './count-calls.ts'
import { type DesignRun, readTrace } from './design-run.ts'

/** Whether any request has succeeded, for each operation that the users have called. */
export type OperationOutcomes = ReadonlyMap<string, boolean>

/** A response that refuses a request is a success, because the operation has run. */
export function listOperationOutcomes(run: DesignRun): OperationOutcomes {
  const trace = readTrace(run)
  const outcomes = new Map<string, boolean>()
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind !== EventKind.resume && kind !== EventKind.reject) continue
    const [caller, callee] = [trace.lane(trace.instance(row)), trace.lane(trace.peer(row))]
    if (caller.service !== usersService || callee.service !== run.design.system.entry) continue
    const name = trace.name(row)
    outcomes.set(name, kind === EventKind.resume || outcomes.get(name) === true)
  }
  return outcomes
}

/** Returns the operations that were called in these runs, but have succeeded in none. */
export function listFailingOperations(runs: readonly OperationOutcomes[]): string[] {
  const called = new Set(runs.flatMap((outcomes) => [...outcomes.keys()]))
  return [...called].filter((name) => !runs.some((outcomes) => outcomes.get(name)))
}

export const describeFailingOperation = (name: string): string =>
  `No \`${name}\` request succeeded.`
