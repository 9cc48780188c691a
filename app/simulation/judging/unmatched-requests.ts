/** Warns about a check that selects requests by a misspelled name, and so can never fail. */
import { findClosestName } from '../../model/lab/name-suggestions.ts'
import type { RunWarning } from '../../model/protocol/run-types.ts'
import type { Load } from '../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../model/trace/reader.ts'

const selectionPattern = /\.requests\((['"])(.+?)\1\)/g

/** `listLoads` returns the loads of all scenarios, because a check can be about another one. */
export function listUnmatchedRequestWarnings(
  checksSource: string,
  trace: TraceReader,
  listLoads: () => readonly Load[],
): RunWarning[] {
  const absent = [...checksSource.matchAll(selectionPattern)].filter(
    ([, , name]) => !trace.names.includes(name!),
  )
  if (absent.length === 0) return []
  const loads = listLoads()
  const methods = loads.map(({ method }) => method)
  return absent.flatMap(({ 2: name = '', index }) => {
    const intended = methods.includes(name) ? undefined : findClosestName(name, methods)
    if (intended === undefined) return []
    return {
      message: `No load sends \`${name}\`, so this line finds no request to check. Did you mean \`${intended}\`?`,
      file: 'checks.ts',
      line: checksSource.slice(0, index).split('\n').length,
      service: loads[methods.indexOf(intended)]!.to,
    }
  })
}
