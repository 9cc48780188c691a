/** The full-text search method. */
import { z } from 'zod'
import type { SearchHitLocation } from '../content/search/lab-documents.ts'
import type { SearchHit } from '../content/search/search-index.ts'
import {
  createUnvalidatedSchema,
  labIdSchema,
  variantIdSchema,
} from '../model/protocol/input-schemas.ts'

export const searchMethods = {
  find: {
    params: z.strictObject({
      query: z.string().max(200),
      /** The open lab, whose hits rank first. */
      lab: labIdSchema.nullable(),
      /** The open course, whose notes rank first. It is empty on the list of courses. */
      course: z.string().max(200).optional(),
      /** The visible file. Its lines rank above identical lines elsewhere. */
      shown: z.strictObject({ variant: variantIdSchema, file: z.string().max(200) }).optional(),
    }),
    result: z.object({
      hits: z.array(createUnvalidatedSchema<SearchHit<SearchHitLocation>>()),
      /** False while labs are still being indexed after startup. The caller should retry. */
      isWhole: z.boolean(),
    }),
    says: 'Searches lessons, courses, challenges, interviews, code, cards, glossary terms, and user content. An empty query refreshes the index.',
  },
}
