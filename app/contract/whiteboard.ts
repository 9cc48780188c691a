/** Methods for the whiteboard of a design challenge. `submitDesign` judges a board. */
import { z } from 'zod'
import { designMeasurementsSchema } from '../design/diagnosis/measurement-types.ts'
import type { Kit } from '../design/whiteboard/kit-types.ts'
import {
  createUnvalidatedSchema,
  editBaseHashSchema,
  labIdSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import { board, designError, designMode, designSource, stageKey } from './challenges.ts'

const challenge = labIdSchema
const baseHash = editBaseHashSchema
const boards = z.array(board).readonly()
const nothing = z.object({})

/** In both stacks, the last board is the next one. */
const history = z.object({ undo: boards, redo: boards })

export const whiteboardMethods = {
  openBoard: {
    params: z.strictObject({ challenge }),
    result: z.object({
      mode: designMode,
      kit: createUnvalidatedSchema<Kit>(),
      start: board,
      /** The reference board of each stage. */
      references: boards,
      /** The saved board or else the starting one. It is null if `problem` is set. */
      board: board.nullable(),
      problem: z.string().nullable(),
      /** The hash of the text of `board.json`. It is null unless that file holds a board. */
      hash: z.string().nullable(),
      history,
      answers: z.record(z.string(), z.string()),
      /** The newest comes first. */
      backups: z.array(
        z.object({ at: z.string(), reason: z.string(), stage: z.int().optional(), board }),
      ),
    }),
    says: 'Returns a challenge’s kit and reference boards, and the user’s mode, board, undo history, debrief answers, and backups. If `board.json` is damaged, `problem` says why.',
  },
  saveBoard: {
    params: z.strictObject({ challenge, board, history, baseHash }),
    result: nothing,
    says: 'Saves a board, which can be unfinished, and up to 100 steps to undo and to redo. It first backs up a damaged `board.json`, or one whose hash is not `baseHash`.',
  },
  resetBoard: {
    params: z.strictObject({ challenge }),
    result: z.object({ board }),
    says: 'Backs up `board.json`, even if it is damaged, and replaces it with the starting board.',
  },
  continueInCode: {
    params: z.strictObject({ ...stageKey, board, baseHash }),
    result: nothing,
    says: 'Saves a board, backs up the user’s code, replaces that code with the generated files, and selects the mode `code`.',
  },
  setDesignMode: {
    params: z.strictObject({ challenge, mode: designMode }),
    result: nothing,
    says: 'Selects the whiteboard or the code without changing either. A return to the whiteboard backs up the code.',
  },
  saveDebriefAnswer: {
    params: z.strictObject({
      challenge,
      key: z.string().min(1).max(200),
      text: sourceTextSchema,
      baseHash,
    }),
    result: nothing,
    says: 'Saves the user’s answer to a question about a design. An empty text removes it.',
  },
  previewDesign: {
    params: z.strictObject({
      ...stageKey,
      ...designSource,
      /** Defaults to the stage's busiest trial. */
      trial: z.string().max(100).optional(),
      /** Multiplies the rates of the trial. */
      load: z.number().min(0.02).max(2).optional(),
      /** The name of a machine, such as `api#2`. */
      crash: z.string().max(200).optional(),
    }),
    result: z.object({
      measurements: designMeasurementsSchema.nullable(),
      error: designError.nullable(),
    }),
    says: 'Briefly runs a board or the user’s code under load, and judges nothing. The window’s next preview or submission cancels it, and both values are then null.',
  },
  cancelPreview: {
    params: z.strictObject({}),
    result: nothing,
    says: 'Cancels the calling window’s preview, if there is one.',
  },
}
