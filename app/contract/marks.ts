/** Methods for the passages that the learner has highlighted or annotated. */
import { z } from 'zod'
import { maxMarkNoteLength, maxQuoteLength } from './size-limits.ts'

const mark = z.object({
  id: z.string().min(1).max(64),
  at: z.iso.datetime(),
  /** The address of the lesson, the course note, or the section of a notebook. */
  source: z.string().startsWith('#').max(1_000),
  title: z.string().max(2_000),
  /** The lab or the guide that the passage is about, or an empty string. */
  subject: z.string().max(200),
  quote: z.string().min(1).max(maxQuoteLength),
  /** The text before the quotation, which tells repetitions apart. */
  before: z.string().max(200),
  note: z.string().max(maxMarkNoteLength),
  isRemoved: z.boolean(),
})
/** A line of `marks.jsonl`. A later line with the same ID overrides an earlier one. */
export type Mark = z.infer<typeof mark>
export const isMark = (value: unknown): value is Mark => mark.safeParse(value).success

export const markMethods = {
  listMarks: {
    /** `asStored` omits the search for moved passages, which has to parse the notebooks. */
    params: z.strictObject({ asStored: z.boolean().optional() }),
    result: z.object({ marks: z.array(mark), notFound: z.array(z.string()) }),
    says: 'Returns the user’s highlights with their notes, including the removed ones. In a notebook, `source` is where the passage is now, and `notFound` has the IDs of those that are gone.',
  },
  saveMark: {
    params: z.strictObject({ mark, baseHash: z.string().nullable().optional() }),
    result: z.object({}),
    says: 'Saves a highlight. `baseHash` names the version of its note that the edit started from.',
  },
}
