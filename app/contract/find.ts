/** The part of the contract that is about finding. */
import { z } from 'zod'
import { labId, trusted, variantId } from '../protocol/schemas.ts'
import type { Place } from '../search/lab-documents.ts'
import type { Hit } from '../search/search-index.ts'

/** The method; see `methods`. */
export const findMethods = {
  find: {
    params: z.strictObject({
      query: z.string().max(200),
      /** The open lab, whose hits come first. */
      lab: labId.nullable(),
      /** The code that is shown there: a line of it comes before the same line elsewhere. */
      shown: z.strictObject({ variant: variantId, file: z.string().max(200) }).optional(),
    }),
    result: z.object({
      hits: z.array(trusted<Hit<Place>>('Hit')),
      /** False while labs are still being read, just after the start: ask again. */
      isWhole: z.boolean(),
    }),
    says: 'Finds in lessons, code, cards, terms and the reader’s own; an empty query reads them anew.',
  },
}
