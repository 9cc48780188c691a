/** Finds and runs the designs of challenges, whether they are drawn or written. */

import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiCallerWindow } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import {
  createDesignRunSpec,
  type PreparedDesign,
} from '../../app/design/challenge/assemble-lab.ts'
import type { Challenge, DesignFiles } from '../../app/design/challenge/challenge-library.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import {
  type DesignRun,
  DesignRunGroup,
  type DesignRunner,
} from '../../app/design/challenge/design-run.ts'
import { type BoardDesign, buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import type { Kit } from '../../app/design/whiteboard/kit-types.ts'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import {
  isInterruption,
  type RunProblem,
  type RunSpec,
} from '../../app/model/protocol/run-types.ts'
import type { TracePart } from '../../app/model/trace/format.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import type { ConsentManager } from '../consent/consent.ts'
import { type ChallengeLabs, getChallengeLabId } from './challenge-labs.ts'
import { loadKitLibrary } from './load-kit-library.ts'
import type { WorkspaceResolver } from './workspaces/workspace-resolver.ts'

type Task = 'preview' | 'submission' | 'answer' | 'preparation'

/** Reports a mistake in a design as `invalid`. */
export function rejectInvalidDesign(error: unknown): never {
  throw error instanceof DesignError ? createOrreryError('invalid', error.message) : error
}

/** A run that was ended from outside must not be shown or stored as a verdict on the design. */
export function rejectInterruption(problem: RunProblem | undefined): void {
  if (!isInterruption(problem)) return
  const message =
    'The check was interrupted, because Orrery or one of its processes stopped. This says nothing about your design. Check it again.'
  throw createOrreryError('internal', message, problem!.message)
}

const withLabId = (challenge: Challenge, spec: RunSpec): RunSpec => ({
  ...spec,
  lab: { ...spec.lab, id: getChallengeLabId(challenge) },
})

export function createChallengeRunner(challenge: Challenge, group: DesignRunGroup): DesignRunner {
  return (spec, ...listeners) => group.run(withLabId(challenge, spec), ...listeners)
}

export class DesignService {
  readonly #challenges: ChallengeLabs
  readonly #workspaces: WorkspaceResolver
  readonly #consent: ConsentManager
  readonly #supervisor: Supervisor
  readonly #tasks = new WeakMap<ApiCallerWindow, Map<Task, DesignRunGroup>>()

  constructor(
    challenges: ChallengeLabs,
    workspaces: WorkspaceResolver,
    consent: ConsentManager,
    supervisor: Supervisor,
  ) {
    this.#challenges = challenges
    this.#workspaces = workspaces
    this.#consent = consent
    this.#supervisor = supervisor
  }

  /** For one of the user's own designs, the model of `board` replaces the stored one. */
  requireStage(id: string, stage = 1, board?: Board): Challenge {
    const challenge = this.#challenges.find(id, board?.model)
    if (challenge === undefined)
      throw createOrreryError('not-found', `There is no challenge “${id}”.`)
    if (stage > challenge.spec.stages.length)
      throw createOrreryError('not-found', `${id} has no stage ${stage}.`)
    return challenge
  }

  /** Throws `invalid` if the board does not fit the kit, or could not be read back. */
  async requireKit(challenge: Challenge, board?: Board): Promise<Kit> {
    const kit = (await loadKitLibrary()).getKit(challenge)
    try {
      if (board !== undefined) parseBoard(formatBoard(board), kit)
    } catch (error) {
      rejectInvalidDesign(error)
    }
    return kit
  }

  /** Returns the files of a board, or else the user's code. Throws for a board that is refused. */
  async readDesign(
    challenge: Challenge,
    {
      board,
      code,
      workspace,
      stage,
    }: Pick<ApiParams<'submitDesign'>, 'board' | 'code' | 'workspace' | 'stage'>,
  ): Promise<{ files: DesignFiles; drawn?: BoardDesign }> {
    if (board === undefined) {
      const design = await this.#workspaces.openDesign(challenge)
      return { files: await design.readApprovedDesign({ code, workspace }) }
    }
    const drawn = buildBoardDesign(await this.requireKit(challenge, board), board, stage)
    // Orrery wrote this code, so it needs no approval even if an import contained the same text.
    this.#consent.allowStartingCode({ id: getChallengeLabId(challenge), files: {} }, drawn.files)
    return { files: drawn.files, drawn }
  }

  /** Cancels the window's previous task of this kind. */
  begin(task: Task, caller: ApiCallerWindow): DesignRunGroup {
    this.cancel(task, caller)
    const tasks = this.#tasks.get(caller) ?? new Map<Task, DesignRunGroup>()
    if (tasks.size === 0) {
      caller.onDisconnect(() => {
        for (const group of tasks.values()) group.stop()
      })
    }
    const group = new DesignRunGroup(this.#supervisor, { isBackground: task === 'preparation' })
    this.#tasks.set(caller, tasks.set(task, group))
    return group
  }

  cancel(task: Task, caller: ApiCallerWindow): void {
    this.#tasks.get(caller)?.get(task)?.stop()
  }

  /** Executes the first run that a submission would make of a trial. */
  async runTrial(
    design: PreparedDesign,
    trial: string,
    group = new DesignRunGroup(this.#supervisor),
  ): Promise<DesignRun> {
    const scenario = design.scenarios.find((candidate) => candidate.trial === trial)!
    const spec = withLabId(design.challenge, createDesignRunSpec(design, scenario.id, 1))
    const parts: TracePart[] = []
    return { design, spec, parts, report: await group.run(spec, (part) => parts.push(part)) }
  }

  /** Keeps the decisive run of the latest submission, so that it opens without being repeated. */
  keepJudgedRun({ design, spec, parts, report }: DesignRun): void {
    this.#supervisor.keep(withLabId(design.challenge, spec), { trace: parts, done: report })
  }
}
