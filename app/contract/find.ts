/** The full-text search method. */
import { z } from 'zod'
import { labId, uncheckedSchema, variantId } from '../protocol/schemas.ts'
import type { Place } from '../search/lab-documents.ts'
import type { Hit } from '../search/search-index.ts'

export const findMethods = {
  find: {
    params: z.strictObject({
      query: z.string().max(200),
      /** The open lab, whose hits rank first. */
      lab: labId.nullable(),
      /** The visible file. Its lines rank above identical lines elsewhere. */
      shown: z.strictObject({ variant: variantId, file: z.string().max(200) }).optional(),
    }),
    result: z.object({
      hits: z.array(uncheckedSchema<Hit<Place>>('Hit')),
      /** False while labs are still being indexed after startup. The caller should retry. */
      isWhole: z.boolean(),
    }),
    says: 'Searches lessons, code, cards, glossary terms, and user content. An empty query refreshes the index.',
  },
}
