/** The text of a line that ran: of the very code the run was made with. */
import { createContext, useContext, useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import type { Executing } from '../../../app/trace/indexes/executing-lines.ts'
import { useStore } from '../../create-store.ts'
import type { RunState } from '../../current-run/run-state.ts'
import { useRun } from '../../current-run/use-run.ts'
import { labStore } from '../../store/lab.ts'
import { mine, pattern } from '../../store/variant-files.ts'

/** Code by file, where it is not that of the open lab. */
export const CodeContext = createContext<Readonly<Record<string, string>> | null>(null)

function sourceOf(
  contents: LabContents | null,
  spec: RunState['spec'],
  file: string,
): string | undefined {
  if (spec === null || contents?.summary.id !== spec.lab) return undefined
  const own = spec.variant === mine ? spec.code?.[file] : undefined
  return own ?? contents.variants[spec.variant === mine ? pattern : spec.variant]?.[file]
}

/** Reads the line an instance is at, without its indent; '' where there is no text of it. */
export function useCodeLine(): (at: Executing | null) => string {
  const contents = useStore(labStore, (state) => state.contents)
  const given = useContext(CodeContext)
  const spec = useRun((run) => run.ran)
  return useMemo(() => {
    const files = new Map<string, readonly string[]>()
    return (at) => {
      if (at === null) return ''
      const source = () => (given === null ? sourceOf(contents, spec, at.file) : given[at.file])
      const lines = files.get(at.file) ?? source()?.split('\n') ?? []
      files.set(at.file, lines)
      return lines[at.line - 1]?.trim() ?? ''
    }
  }, [contents, spec, given])
}
