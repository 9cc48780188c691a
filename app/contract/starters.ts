/** Methods for solving an exercise in another language. None of them starts a program. */

import { z } from 'zod'
import {
  type Starter,
  type StarterContract,
  type StarterLanguage,
  starterLanguages,
} from '../content/starters/starter-types.ts'
import {
  createUnvalidatedSchema,
  exerciseIdSchema,
  labIdSchema,
} from '../model/protocol/input-schemas.ts'
import type { ProgramReport } from '../simulation/judging/exercise/program-report.ts'

export interface OpenedStarter {
  readonly contract: StarterContract
  readonly languages: Readonly<Record<StarterLanguage, Omit<Starter, 'files'>>>
}

export interface StarterStatus {
  /** The learner's folder, or else the one that would be created. */
  readonly folder: string
  readonly isCreated: boolean
  readonly check:
    | { readonly kind: 'none' | 'interrupted' }
    | { readonly kind: 'unreadable'; readonly file: string }
    | { readonly kind: 'running'; readonly finished: number; readonly total: number }
    | {
        readonly kind: 'finished'
        readonly at: string
        readonly report: ProgramReport
        readonly hasReplay: boolean
      }
}

const exerciseKey = { lab: labIdSchema, exercise: exerciseIdSchema }
const starterKey = { ...exerciseKey, language: z.enum(starterLanguages) }
const statusSchema = createUnvalidatedSchema<StarterStatus>()

export const starterMethods = {
  openStarter: {
    params: z.strictObject(exerciseKey),
    result: z.object({
      starter: createUnvalidatedSchema<OpenedStarter>().nullable(),
    }),
    says: 'Returns what a program must provide to solve an exercise, with the commands and the solution of each language. `starter` is null if the exercise has only TypeScript.',
  },
  createStarterFolder: {
    params: z.strictObject({ ...starterKey, grant: z.string().max(100).optional() }),
    result: statusSchema,
    says: 'Writes a starter to a new folder in `Orrery` in the home folder, or in the folder of a `grant` from `chooseFolder`.',
  },
  readStarterStatus: {
    params: z.strictObject(starterKey),
    result: statusSchema,
    says: 'Reads the last result in the folder of a starter. A pass marks the exercise as solved.',
  },
  readStarterReplay: {
    params: z.strictObject(starterKey),
    result: z.object({ text: z.string() }),
    says: 'Returns the replay file of the last result in the folder of a starter.',
  },
  grantStarterFolder: {
    params: z.strictObject(starterKey),
    result: z.object({ grant: z.string() }),
    says: 'Returns a token with which `openFolder` shows the folder of a starter.',
  },
}
