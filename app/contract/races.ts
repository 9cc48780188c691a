/** The methods of the page that runs two or three transactions in every order. */
import { z } from 'zod'
import {
  createUnvalidatedSchema,
  editBaseHashSchema,
  labIdSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import type {
  OrderProblem,
  OrderProgress,
  OrderReport,
  OrderViews,
} from '../model/protocol/order-types.ts'
import { isolationLevels, orderLimits } from '../model/protocol/order-types.ts'

/** The name of a file in `races/`, without its extension. */
export const raceFileNameSchema = labIdSchema

const noParams = z.strictObject({})
const emptyResult = z.object({})
const choiceSchema = z.strictObject({
  session: z.int().nonnegative().lt(orderLimits.sessions),
  pauseAfter: z.int().positive().exactOptional(),
  pauseAfterLocks: z.int().positive().exactOptional(),
})

export const raceMethods = {
  readRaceFiles: {
    params: noParams,
    result: z.object({ files: z.array(z.object({ name: z.string(), text: z.string() })) }),
    says: 'Returns the user’s own transactions and edited examples, with the latest change first.',
  },
  saveRaceFile: {
    params: z.strictObject({
      name: raceFileNameSchema,
      text: sourceTextSchema.nullable(),
      baseHash: editBaseHashSchema,
    }),
    result: emptyResult,
    says: 'Saves the text of some transactions and returns when it is on disk. Null deletes the file.',
  },
  prepareOrderSearch: {
    params: noParams,
    result: emptyResult,
    says: 'Warms up a lab process with fixed SQL, so that the first search is quick. It gives way to every other job.',
  },
  searchOrders: {
    params: z.strictObject({ search: z.int(), text: sourceTextSchema }),
    result: createUnvalidatedSchema<OrderReport>(),
    says: 'Runs the sessions of a text in every order, and stops the window’s previous search. Its `orderProgress` events repeat the number `search`.',
  },
  stopOrderSearch: {
    params: noParams,
    result: emptyResult,
    says: 'Stops the search of the calling window, which then returns its partial result.',
  },
  viewOrderSteps: {
    params: z.strictObject({
      text: sourceTextSchema,
      level: z.enum([...isolationLevels, 'mixed']),
      choices: z.array(choiceSchema).max(orderLimits.fileCharacters),
    }),
    result: createUnvalidatedSchema<{ views: OrderViews | OrderProblem }>(),
    says: 'Repeats one order, and returns the rows that each session would read after each step.',
  },
}

export const raceEvents = {
  orderProgress: {
    payload: createUnvalidatedSchema<OrderProgress & { readonly search: number }>(),
    says: 'Reports the progress of `searchOrders` to the window that called it, several times per second.',
  },
}
