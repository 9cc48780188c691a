/** What is wrong with the code: said by the types while it is written, and by the last run. */
import { useMemo } from 'react'
import type { Problem } from '../../app/protocol/run.ts'
import { createStore, useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { labStore } from '../store/lab.ts'
import { type Files, filesOf } from '../store/variant-files.ts'
import { type PlacedProblem, placedProblems } from './decorations.ts'
import { ranAs } from './executing.ts'

/** What the types say of the shown variant, as the editor's worker told it last. */
export const typeProblemStore = createStore<{ problems: readonly PlacedProblem[] }>({
  problems: [],
})

const none: readonly PlacedProblem[] = []

/** The line of a mistake in the lab itself that names none: where the word is that it quotes. */
function lineMeant({ file = '', message }: Problem, definition: Files): number {
  const [, word] = /'([^']+)'/.exec(message) ?? []
  const lines = definition[file.split('/').at(-1)!]?.split('\n') ?? []
  return word === undefined ? 1 : lines.findIndex((line) => line.includes(word)) + 1 || 1
}

/** What is wrong with the lab itself, then with its last run, if that was of the shown code. */
export function useRunProblems(): readonly PlacedProblem[] {
  const contents = useStore(labStore, (state) => state.contents)
  const variant = useStore(labStore, (state) => state.variant)
  const edits = useStore(labStore, (state) => state.edits)
  const spec = useRun((run) => run.refused?.spec ?? run.spec)
  const problem = useRun((run) => run.refused?.problem ?? run.problem)
  const uncaught = useRun((run) => (run.refused ? undefined : run.result?.uncaught))
  const remarks = useRun((run) => (run.refused ? undefined : run.result?.remarks))
  return useMemo(() => {
    if (!contents) return none
    const wrong = contents.summary.problem
    const known = wrong === null ? [] : [{ line: lineMeant(wrong, contents.definition), ...wrong }]
    const ofLab = placedProblems(known, Object.keys(contents.definition))
    if (!spec) return ofLab
    const files = filesOf(contents).filter((file) => ranAs(spec, contents, edits, variant, file))
    const all = [...(problem ? [problem] : []), ...(uncaught ?? []), ...(remarks ?? [])]
    return [...ofLab, ...placedProblems(all, files)]
  }, [contents, edits, variant, spec, problem, uncaught, remarks])
}
