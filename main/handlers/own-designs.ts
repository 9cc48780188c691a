/** Creates, deletes, and tests the user's own designs. */

import { randomBytes } from 'node:crypto'
import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError, toApiFailure } from '../../app/contract/errors.ts'
import type { ownDesignMethods } from '../../app/contract/own-designs.ts'
import { type DesignFiles, ownDesignPrefix } from '../../app/design/challenge/challenge-library.ts'
import { checkModel, formatModelProblem } from '../../app/design/model/check-model.ts'
import { changeModel, createBlankBoard } from '../../app/design/model/edit-model.ts'
import { exampleNames, readExample } from '../../app/design/model/examples.ts'
import { type OwnChallenge, parseOwnBoard } from '../../app/design/model/own-challenge.ts'
import { createPromptModel } from '../../app/design/model/prompts.ts'
import { modelLimits } from '../../app/design/vocabulary/model-types.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { formatBoard } from '../../app/design/whiteboard/parse-board.ts'
import { testModel } from '../../app/judge/plan-own-design.ts'
import { countJudgingProcesses } from '../../workers/count-judging-processes.ts'
import {
  createChallengeRunner,
  type DesignService,
  rejectInterruption,
  rejectInvalidDesign,
} from '../labs/design-service.ts'
import type { LabService } from '../labs/lab-service.ts'
import { type OwnDesigns, summarizeOwnDesign } from '../labs/own-designs.ts'
import { replaceDesignCode } from '../labs/replace-design-code.ts'
import type { BoardStore } from '../storage/board-store.ts'

type Source = ApiParams<'createOwnDesign'>['from']

export function createOwnDesignHandlers(
  designs: DesignService,
  boards: BoardStore,
  labService: LabService,
  ownDesigns: OwnDesigns,
): Pick<ApiHandlers, keyof typeof ownDesignMethods> {
  const requireDesign = (id: string, board?: Board): OwnChallenge => {
    const challenge = ownDesigns.find(id, board?.model)
    if (challenge) return challenge
    throw createOrreryError('not-found', `There is no design “${id}”.`)
  }
  const readSource = (from: Source): Board => {
    if ('text' in from) return parseOwnBoard(from.text)
    if ('copyOf' in from) {
      const { board, problem } = boards.readOwn(requireDesign(from.copyOf).own.id)
      if (problem !== null) throw createOrreryError('invalid', problem)
      return board ?? ownDesigns.createStartingBoard(from.copyOf)
    }
    if ('example' in from) {
      const name = exampleNames.find((item) => item === from.example)
      if (name) return readExample(ownDesigns.readLibrary(), name)
      throw createOrreryError('not-found', `There is no example “${from.example}”.`)
    }
    const blank = createBlankBoard(from.name)
    const given = from.prompt && createPromptModel(from.prompt)
    return changeModel(blank, {
      ...blank.model!,
      ...(from.about && { about: from.about }),
      ...given,
    })
  }
  const createBoard = (from: Source): Board => {
    try {
      const board = readSource(from)
      const name = findFreeName(
        board.model!.name,
        ownDesigns.list().map(({ title }) => title),
      )
      return parseOwnBoard(formatBoard({ ...board, model: { ...board.model!, name } }))
    } catch (error) {
      rejectInvalidDesign(error)
    }
  }
  const readCode = async (id: string): Promise<DesignFiles | undefined> => {
    const workspace = await labService.workspaces.openDesign(requireDesign(id))
    const hasCode = Object.keys(await workspace.readEdits()).length > 0
    return hasCode ? workspace.readApprovedDesign() : undefined
  }
  return {
    listOwnDesigns: () => ({
      designs: ownDesigns.list(),
      deleted: [...boards.listDeleted()].map(([id, board]) => summarizeOwnDesign(id, board)),
      examples: exampleNames.map((id) => {
        const { title, summary } = summarizeOwnDesign(id, readSource({ example: id }))
        return { id, title, summary }
      }),
    }),
    createOwnDesign: async ({ from }, caller) => {
      const code = 'copyOf' in from && (await readCode(from.copyOf))
      const board = createBoard(from)
      // A random ID keeps the designs of two computers apart in an import.
      const id = ownDesignPrefix + randomBytes(4).toString('hex')
      const saves: Promise<unknown>[] = [boards.save({ challenge: id }, board)]
      if (code)
        saves.push(
          replaceDesignCode(labService, requireDesign(id), code).then(({ saved }) => saved),
          boards.saveMode(id, boards.readMode(from.copyOf) ?? 'board'),
        )
      // A failed write is retried, so the design exists even if the disk is full.
      await Promise.all(saves).catch((error: unknown) => {
        const { message, detail } = toApiFailure(error)
        caller.emit('notice', { message, detail })
      })
      return summarizeOwnDesign(id, board)
    },
    deleteOwnDesign: async ({ challenge }) => {
      requireDesign(challenge)
      // The design of a replay has no file yet that could be backed up.
      if (!boards.listOwn().includes(challenge))
        await boards.save({ challenge }, ownDesigns.createStartingBoard(challenge))
      await boards.remove({ challenge })
      return {}
    },
    restoreOwnDesign: async ({ challenge }) => {
      const board = boards.listDeleted().get(challenge)
      if (board === undefined)
        throw createOrreryError('not-found', `There is no deleted design “${challenge}”.`)
      await boards.save({ challenge }, board)
      return {}
    },
    testOwnDesign: async (params, caller) => {
      const challenge = requireDesign(params.challenge, params.board)
      const { model } = challenge.own
      const [problem] = checkModel(model)
      if (problem) throw createOrreryError('invalid', formatModelProblem(model, problem))
      designs.cancel('preview', caller)
      const group = designs.begin('submission', caller)
      const design = await designs
        .readDesign(challenge, { ...params, stage: 1 })
        .catch(rejectInvalidDesign)
      const result = await testModel(
        { challenge, model, ...design },
        {
          run: createChallengeRunner(challenge, group),
          processes: countJudgingProcesses(),
          onProgress: (progress) => caller.emit('submissionProgress', progress),
          onDecisiveRun: (run) => designs.keepJudgedRun(run),
        },
      ).catch(rejectInvalidDesign)
      const { files } = design
      if (group.isStopped) return { result: null, files }
      rejectInterruption(result.error)
      const { board } = params
      const shown = (board ?? boards.readOwn(params.challenge).board)?.model ?? model
      const test = { result, at: new Date().toISOString(), model: shown, files, board }
      // A failed write is retried, and it must not withhold the result.
      await boards.saveTest(params.challenge, test).catch((error: unknown) => {
        const { message, detail } = toApiFailure(error)
        caller.emit('notice', { message, detail })
      })
      return { result, files }
    },
    readOwnTest: ({ challenge, mode = 'board' }) => ({
      test: boards.readTest(requireDesign(challenge).own.id, mode),
    }),
  }
}

function findFreeName(wanted: string, taken: readonly string[]): string {
  let name = wanted
  for (let count = 2; taken.includes(name); count++)
    name = `${wanted.slice(0, modelLimits.nameLength - ` ${count}`.length)} ${count}`
  return name
}
