/** Collects problems from the type checker and from the last run. */

import { useMemo } from 'react'
import { analyzeSystem, toDesignFile } from '../../../app/design/challenge/design-workspace.ts'
import { systemFile } from '../../../app/design/challenge/parse-system.ts'
import type { RunProblem, RunWarning } from '../../../app/model/protocol/run-types.ts'
import { getDesignFiles } from '../../base/store/design-files.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { type FileTextsByName, listCodeFiles } from '../../base/store/variant-files.ts'
import { findAnsweredExercise } from '../../base/store/workspaces.ts'
import { createStore, useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { type LocatedProblem, locateProblems } from './decorations.ts'
import { runMatchesFile } from './execution-position.ts'

/** The latest warnings and type errors in the displayed variant. */
export const typeProblemStore = createStore<{ problems: readonly LocatedProblem[] }>({
  problems: [],
})

const none: readonly LocatedProblem[] = []

/**
 * Guesses the line of a definition error that has no location, by searching for the text that its
 * message quotes.
 */
function guessLine({ file = '', message }: RunProblem, definition: FileTextsByName): number {
  const [, quoted] = /'([^']+)'/.exec(message) ?? []
  const lines = definition[file.split('/').at(-1)!]?.split('\n') ?? []
  return quoted === undefined ? 1 : lines.findIndex((line) => line.includes(quoted)) + 1 || 1
}

/** Attributes a problem in a shard to the file that all shards of the service share. */
function toDesignProblem<Problem extends { file?: string; message: string }>(
  problem: Problem,
): Problem {
  const { file, message } = problem
  if (file === undefined) return problem
  const source = toDesignFile(file)
  return { ...problem, file: source, message: message.replaceAll(file, source) }
}

/**
 * Returns the problem in the lab definition, followed by the last run's problems if that run used
 * the displayed code.
 */
export function useRunProblems(): readonly LocatedProblem[] {
  const contents = useStore(labStore, (state) => state.contents)
  const variant = useStore(labStore, (state) => state.variant)
  const edits = useStore(labStore, (state) => state.edits)
  const spec = useRun((run) => run.refused?.spec ?? run.spec)
  const problem = useRun((run) => run.refused?.problem ?? run.problem)
  const uncaught = useRun((run) => (run.refused ? undefined : run.result?.uncaught))
  // A reader cannot act on a warning about shipped code. Explore still lists it.
  const isReading = useStore(labLayoutStore, ({ layout }) => layout === 'read')
  const isShipped = isReading && !spec?.code && !contents?.summary.own && !contents?.challenge
  const warnings = useRun((run) => (run.refused || isShipped ? undefined : run.result?.remarks))
  const editable = useStore(labStore, (lab) => findAnsweredExercise(lab)?.editable)
  return useMemo(() => {
    if (!contents) return none
    const { challenge } = contents
    const source = challenge && getDesignFiles(contents, edits, variant)[systemFile]
    const labProblem = challenge
      ? analyzeSystem(source ?? '', challenge.spec).problem
      : contents.summary.problem
    const known =
      labProblem === null
        ? []
        : [{ line: guessLine(labProblem, contents.definition), ...labProblem }]
    const labProblems = locateProblems(
      known,
      challenge ? [systemFile] : Object.keys(contents.definition),
    )
    if (!spec) return labProblems
    const codeFiles = listCodeFiles(contents, edits, variant)
    const files = codeFiles.filter((file) => runMatchesFile(spec, contents, edits, variant, file))
    // A change to another file, such as a new module, can fix a failed import.
    const isOutdated = problem?.code === 'import' && files.length < codeFiles.length
    // A learner cannot act on a warning about the code around an answer.
    const concernsAnswer = ({ file }: RunWarning): boolean =>
      !editable || editable.includes(file) || file in edits
    const all = [
      ...(problem && !isOutdated ? [problem] : []),
      ...(uncaught ?? []),
      ...(warnings ?? []).filter(concernsAnswer),
    ]
    const own = contents.summary.own ? ['checks.ts'] : []
    const located = locateProblems(challenge ? all.map(toDesignProblem) : all, [...files, ...own])
    return [...labProblems, ...located]
  }, [contents, edits, variant, spec, problem, uncaught, warnings, editable])
}
