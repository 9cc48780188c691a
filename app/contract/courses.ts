/** Methods for the notes of the courses. */

import { z } from 'zod'
import type { CourseChapter } from '../content/course/parse-chapter.ts'
import { createUnvalidatedSchema, labIdSchema } from '../model/protocol/input-schemas.ts'

const place = { chapter: labIdSchema, section: z.string().max(200), at: z.iso.datetime() }
const cards = z.array(z.object({ subject: z.string(), id: z.string() }))

export const courseSummarySchema = z.object({
  id: z.string(),
  chapters: z.array(
    z.object({
      id: z.string(),
      title: z.string(),
      sections: z.int(),
      read: z.int(),
      readSections: z.array(z.string()),
      /** `subject` is the ID of the lab or the guide that a note teaches. */
      notes: z.array(
        z.object({ id: z.string(), title: z.string(), subject: z.string().optional(), cards }),
      ),
      warmUps: z.array(z.object({ lab: z.string(), exercise: z.string() })),
    }),
  ),
  /** The lessons, their sections, and the guides of the chapters that are completely read. */
  taught: z.array(z.object({ subject: z.string(), section: z.string().optional() })).optional(),
  /** The cards whose answers the notes that were read have given. */
  cards,
  /** The section that the learner viewed last. */
  position: z.object(place).nullable(),
})
export type CourseSummary = z.infer<typeof courseSummarySchema>
export type ChapterSummary = CourseSummary['chapters'][number]

const record = z.object({ kind: z.enum(['read', 'position']), course: labIdSchema, ...place })
/** A line of `courses.jsonl`. */
export type CourseRecord = z.infer<typeof record>

export const isCourseRecord = (value: unknown): value is CourseRecord =>
  record.safeParse(value).success

export const courseMethods = {
  openCourse: {
    params: z.strictObject({ course: labIdSchema }),
    result: z.object({
      chapters: z.array(createUnvalidatedSchema<CourseChapter>()),
    }),
    says: 'Returns the chapters of a course with their notes.',
  },
  saveCourseRecord: {
    params: z.strictObject({ record }),
    result: courseSummarySchema,
    says: 'Marks a section as read or saves the position, and returns the course’s progress.',
  },
}
