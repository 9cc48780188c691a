/** Selects the revision of a shipped lab for a command, and reports when it is an archived one. */

import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import {
  findRevision,
  isArchived,
  type LabRevision,
} from '../../app/content/revisions/lab-revision.ts'
import {
  type CodeCandidate,
  type CodeMatch,
  chooseRevisionByCode,
} from '../../app/content/revisions/match-code.ts'
import {
  chooseRevisionByNames,
  type RequestedNames,
} from '../../app/content/revisions/match-names.ts'
import { findReplayRevisions } from '../../app/content/revisions/match-records.ts'
import {
  expandSharedServiceFiles,
  isModuleFile,
  type LabFileMap,
  patternVariantId,
  resolveVariantFiles,
} from '../../app/model/lab/lab-files.ts'
import { formatList } from '../../app/model/lab/name-suggestions.ts'
import { isCheckViolated, type LabFiles } from '../../app/model/protocol/run-types.ts'
import { resolveStartingCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { findExercise } from '../../app/simulation/judging/exercise/exercise-task.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { readExerciseChanges, readLabArchive } from '../lab-archive.ts'
import type { RevisionArg } from './args/revision.ts'
import { UsageError } from './args/usage-error.ts'
import type { Terminal } from './output/terminal.ts'

interface RevisionContext {
  readonly terminal: Terminal
  readonly supervisor: Supervisor
  /** The folder that contains the shipped labs. */
  readonly folder: string
}

export interface CommandContents extends RequestedNames {
  /** The files in the `--code` folder. */
  readonly code?: LabFileMap
  /** True if the code is an answer, for which `gradeAcrossRevisions` makes the final choice. */
  readonly isGraded?: boolean
}

/**
 * Returns the requested revision of a loaded lab. Without one, it returns the newest revision that
 * has all of the names and that the code fits. Throws a {@link UsageError}.
 */
export async function selectRevision(
  context: RevisionContext,
  lab: LabFiles,
  requested: RevisionArg | undefined,
  { code = {}, isGraded = false, ...given }: CommandContents,
): Promise<LabFiles> {
  if (lab.folder !== undefined) {
    if (requested === undefined) return lab
    throw new UsageError('--revision applies only to shipped labs, not to a lab in a folder.')
  }
  const { id } = lab
  const revisions = listRevisions(context.folder, lab)
  if (requested !== undefined) {
    const found = findRevision(id, revisions, requested)
    if (typeof found === 'string') throw new UsageError(found)
    return withRevision(lab, found)
  }
  const files = Object.keys(code)
  const modules = files.every(isModuleFile) ? files : []
  const names = { ...given, modules, files: [...files, ...(given.files ?? [])] }
  const byNames = await chooseRevision(context, id, revisions, names)
  const { missing } = byNames
  const remaining = revisions.slice(revisions.indexOf(byNames.chosen))
  const { chosen, reason: mismatch }: CodeMatch<LabRevision> =
    isGraded || files.length === 0 || remaining.length === 1
      ? byNames
      : await matchCode(context, id, remaining, names, expandSharedServiceFiles(code))
  if (isArchived(chosen)) {
    const reason =
      mismatch === undefined
        ? explainFallback(revisions, missing)
        : `the code appears to be written for it. In revision ${byNames.chosen.revision}, ${mismatch}`
    context.terminal.warnOnce(
      `Using archived revision ${chosen.revision} of ${id}, because ${reason}. ` +
        `To omit this notice, add --revision ${chosen.revision}.`,
    )
  }
  // A suggested command can contain fewer names, which alone would select another revision.
  const isAmbiguous = isArchived(chosen) || missing.length > 0
  return isAmbiguous ? withRevision(lab, chosen) : lab
}

/** Chooses among the revisions that have the same requested names as the first one. */
async function matchCode(
  context: RevisionContext,
  id: string,
  revisions: readonly LabRevision[],
  names: RequestedNames,
  code: LabFileMap,
): Promise<CodeMatch<LabRevision>> {
  const candidates: CodeCandidate[] = []
  for (const revision of revisions) {
    const base = await resolveBaseFiles(context, { id, files: revision.files }, names)
    candidates.push({ ...revision, code, base, definition: revision.files['lab.ts'] ?? '' })
  }
  const changes = readExerciseChanges(context.folder).filter(({ lab }) => lab === id)
  const first = candidates[0]!
  let reason: string | undefined
  for (;;) {
    const { chosen, source, ...match } = chooseRevisionByCode(candidates, code, changes)
    reason ??= match.reason
    // Confirming the names can require loading a lab, so the other revisions are not tested.
    let misfit: CodeCandidate | undefined
    for (const candidate of [chosen, source ?? first].filter((other) => other !== first)) {
      const { missing } = await chooseRevision(context, id, [candidate, first], names)
      if (missing.length > 0) misfit ??= candidate
    }
    if (misfit === undefined) {
      if (!source || (await acceptsReleasedFiles(context, id, chosen, source, names)))
        return { chosen, reason }
      reason ??= 'the services exchange or store other data'
    }
    candidates.splice(candidates.indexOf(misfit ?? chosen), 1)
    if (candidates.length === 0) return { chosen: first }
  }
}

/**
 * Source code does not show every change to a payload or a table, so this runs the files that the
 * user started from in the later revision. A fault in the user's own code cannot affect the result.
 */
async function acceptsReleasedFiles(
  { supervisor }: RevisionContext,
  id: string,
  later: LabRevision,
  source: CodeCandidate,
  names: RequestedNames,
): Promise<boolean> {
  const lab = withRevision({ id, files: later.files }, later)
  const scenarios = (await supervisor.describe(lab)).lab?.scenarios ?? []
  const scenario = scenarios.find((item) => item.id === names.scenario) ?? scenarios[0]
  // The command reports the error in a broken lab.
  if (scenario === undefined) return true
  const released = Object.entries(resolveVariantFiles(source.files, patternVariantId)!)
  const { result } = await supervisor.run({
    lab,
    variant: patternVariantId,
    scenario: scenario.id,
    seed: scenario.seed ?? 1,
    knobs: {},
    code: Object.fromEntries(released.filter(([file]) => Object.hasOwn(source.code, file))),
  }).done
  return !result.error && result.checks.every((check) => check.judged && !isCheckViolated(check))
}

/** Returns the files that a command's code overrides. */
async function resolveBaseFiles(
  { supervisor }: RevisionContext,
  lab: LabFiles,
  names: RequestedNames,
): Promise<LabFileMap> {
  const description = names.exercise ? (await supervisor.describe(lab)).lab : null
  const exercise = findExercise(description?.exercises ?? [], names.exercise)
  if (exercise?.editable !== undefined) return resolveStartingCode(lab.files, exercise).files
  return resolveVariantFiles(lab.files, names.variants?.[0] || patternVariantId) ?? {}
}

function explainFallback(revisions: readonly LabRevision[], missing: readonly string[]): string {
  if (isArchived(revisions[0]!)) return 'the lab is no longer shipped'
  return `the current revision has no ${formatList(missing).replace(/ and (?!.* and )/, ' or ')}`
}

/** Returns the revision of a loaded lab that a replay was recorded with. */
export async function selectReplayRevision(
  context: RevisionContext,
  lab: LabFiles,
  replay: Replay,
): Promise<LabFiles> {
  if (lab.folder !== undefined) return lab
  const { id } = lab
  const candidates = findReplayRevisions(listRevisions(context.folder, lab), replay)
  const { chosen } = await chooseRevision(context, id, candidates, { exercise: replay.exercise })
  if (!isArchived(chosen)) return lab
  context.terminal.warnOnce(
    `Using archived revision ${chosen.revision} of ${id}, which the replay was recorded with.`,
  )
  return withRevision(lab, chosen)
}

function withRevision(lab: LabFiles, chosen: LabRevision): LabFiles {
  const { revision, files, simulation } = chosen
  return simulation === null ? { ...lab, revision } : { id: lab.id, files, revision, simulation }
}

function listRevisions(folder: string, { id, files, revision }: LabFiles): LabRevision[] {
  const archive = readLabArchive(folder, id)
  // A loaded lab has a revision only if it is no longer shipped and came from the archive.
  if (revision !== undefined) return archive
  return [{ revision: archive.length + 1, simulation: null, files }, ...archive]
}

function chooseRevision(
  { supervisor }: RevisionContext,
  id: string,
  candidates: readonly LabRevision[],
  names: RequestedNames,
) {
  const describe = async ({ files }: LabRevision) => (await supervisor.describe({ id, files })).lab
  return chooseRevisionByNames(candidates, names, describe)
}
