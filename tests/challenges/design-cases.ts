/** Builds and judges the designs that test a challenge. The tests and the matrix share this. */

import {
  type Challenge,
  type DesignFiles,
  hasHandwrittenReferences,
  removeUnusedFiles,
  selectFolder,
} from '../../app/design/challenge/challenge-library.ts'
import { DesignRunGroup } from '../../app/design/challenge/design-run.ts'
import type { DesignVerdict } from '../../app/design/challenge/verdict-types.ts'
import { type BoardDesign, buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import {
  getKit,
  getReferenceBoard,
  getReferenceDesign,
  getStartingBoard,
} from '../../app/design/whiteboard/kit-library.ts'
import type { BoardChanges, NamedBoard } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import type { JudgingHost } from '../../app/judge/plan-design.ts'
import { judgeDesign } from '../../app/judge/plan-design.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { supervisor } from '../support/shared-supervisor.ts'

export interface DesignCase {
  readonly name: string
  /** The stage whose reference design is the starting point. */
  readonly base: number
  /** Replaces text that occurs once in a file. */
  readonly edits?: readonly (readonly [file: string, find: string, put: string])[]
  /** Replaces or adds whole files, after those in the challenge's folder `designs/<name>`. */
  readonly files?: DesignFiles
  /** If present, the design is generated from the board of `base` with these changes. */
  readonly board?: BoardChanges
  /** The stage that is judged. */
  readonly stage: number
  /** A requirement that must fail in the stage's own trials. Otherwise, the design must pass. */
  readonly fails?: string
  /** A pattern for the reason of that failure. */
  readonly reason?: RegExp
  /** The start of the name of the machine whose overload causes that failure. */
  readonly overloads?: string
  /** Restricts an invalid design to this trial. */
  readonly trial?: string
  /** A variable of the design. Copies in which it has other names must get the same verdict. */
  readonly variable?: string
}

/** The cases of one challenge. Each file in `designs/` exports this as `cases`. */
export interface ChallengeCases {
  /** The requirement that each reference design fails in the next stage. */
  readonly nextStageFailures: readonly [string, string, string]
  /**
   * Designs of another structure that pass, and invalid designs. One that has the name of a
   * reference design, such as `stage-2`, replaces the default case of that design and stage.
   */
  readonly designs: readonly DesignCase[]
}

export function listDesignCases(
  challenge: Challenge,
  { nextStageFailures, designs }: ChallengeCases,
  boards: readonly NamedBoard[],
): DesignCase[] {
  // A generated reference design is judged as its board.
  const handwritten = hasHandwrittenReferences(challenge) ? [1, 2, 3, 4] : []
  const references = [
    ...handwritten.map((stage) => ({ name: `stage-${stage}`, base: stage, stage })),
    ...nextStageFailures.map((fails, i) => ({
      name: `stage-${i + 1}`,
      base: i + 1,
      stage: i + 2,
      fails,
    })),
  ]
  const isListed = ({ name, stage }: DesignCase) =>
    designs.some((design) => design.name === name && design.stage === stage)
  return [
    ...references.filter((reference) => !isListed(reference)),
    ...designs,
    ...boards.map(({ name, stage, base = stage, changes = {}, fails, reason, overloads }) => ({
      name: `board-${name}`,
      base,
      board: changes,
      stage,
      trial: fails?.[0],
      fails: fails?.[1],
      reason: reason === undefined ? undefined : new RegExp(reason),
      overloads,
    })),
  ]
}

/** Throws if the board is refused. */
export function drawCase(
  challenge: Challenge,
  { base, board = {}, stage }: DesignCase,
): BoardDesign {
  const original = base === 0 ? getStartingBoard(challenge) : getReferenceBoard(challenge, base)
  return buildBoardDesign(getKit(challenge), changeBoard(original, board), stage)
}

function buildDesign(challenge: Challenge, item: DesignCase): DesignFiles {
  if (item.board !== undefined) return drawCase(challenge, item).files
  const files = {
    ...getReferenceDesign(challenge, item.base),
    ...selectFolder(challenge.library, `${challenge.id}/designs/${item.name}`),
    ...item.files,
  }
  const edits = (item.edits ?? []).map(([file, find, put]) => ({ file, find, put }))
  return removeUnusedFiles({ ...files, ...applyExerciseEdits(files, edits) })
}

export const host: JudgingHost = { run: new DesignRunGroup(supervisor).run }

/**
 * A design that must pass is submitted. A design that must fail runs only its trial or the stage's
 * own trials, and so does any design if `seed` is given.
 */
export function judgeCase(
  challenge: Challenge,
  item: DesignCase,
  seed?: number,
  judgingHost = host,
): Promise<DesignVerdict> {
  const { stage, fails, trial } = item
  const trials = trial === undefined ? challenge.spec.stages[stage - 1]!.trials : [trial]
  const isPractice = fails !== undefined || seed !== undefined
  const practice = isPractice ? { practice: { trials, seed: seed ?? 1 } } : {}
  const request = { challenge, files: buildDesign(challenge, item), stage, ...practice }
  return judgeDesign(request, judgingHost)
}

/** Submits a design in which its `variable` has another name. */
export function submitRenamed(challenge: Challenge, item: DesignCase, name: string) {
  // A word after a slash belongs to the path of an import.
  const pattern = new RegExp(`(?<!/)\\b${item.variable}\\b`, 'g')
  const original = Object.entries(buildDesign(challenge, item))
  if (!original.some(([, text]) => text.match(pattern)))
    throw new Error(`${item.name} has no variable ${item.variable}.`)
  const files = Object.fromEntries(
    original.map(([file, text]) => [file, text.replace(pattern, name)]),
  )
  return judgeDesign({ challenge, files, stage: item.stage }, host)
}

/** Returns `passed`, `not evaluated`, the error, or the IDs of the failed requirements. */
export function listOutcomes({ error, requirements, passed, complete }: DesignVerdict): string[] {
  if (error !== undefined) return [error.message]
  if (passed) return [complete ? 'passed' : 'not evaluated']
  return requirements.filter(({ status }) => status === 'failed').map(({ id }) => id)
}
