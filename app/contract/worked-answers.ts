/** Methods for the worked answers of the design challenges. */
import { z } from 'zod'
import type { Kit } from '../design/whiteboard/kit-types.ts'
import { createUnvalidatedSchema, labIdSchema } from '../model/protocol/input-schemas.ts'
import { board, designResultSchema } from './challenges.ts'

export const workedAnswerMethods = {
  openWorkedAnswer: {
    params: z.strictObject({ challenge: labIdSchema }),
    result: z.object({
      lab: z.string(),
      markdown: z.string(),
      /** The product, its API, and its invariants, in Markdown. */
      requirements: z.string(),
      kit: createUnvalidatedSchema<Kit>(),
      boards: z.array(
        z.object({
          name: z.string(),
          stage: z.int(),
          trials: z.array(z.string()).readonly(),
          board,
        }),
      ),
    }),
    says: 'Returns the text of a challenge’s worked answer, and its named boards with the trials that they run.',
  },
  runNamedBoard: {
    params: z.strictObject({
      challenge: labIdSchema,
      name: z.string().max(100),
      isPreparation: z.boolean().optional(),
    }),
    result: z.object({ result: designResultSchema.nullable() }),
    says: 'Judges a named board on its trials, or finds its stored verdict. It does not count as a submission. The window’s next call cancels it, and the result is then null. A preparation gives way to all other work, and only another preparation cancels it.',
  },
}
