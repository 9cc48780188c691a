/** The file in which `orrery exercise --result` leaves its progress and verdict for the window. */

import { z } from 'zod'
import type { ProgramReport } from '../../simulation/judging/exercise/program-report.ts'
import { programReportSchema } from './program-report-schema.ts'

export const programResultFormat = 'orrery-program-result'
export const programResultFileName = 'result.json'
/** Grading rewrites the file this often, so an older progress shows that it has ended. */
export const progressIntervalMs = 3_000

export interface ProgramResultFile {
  readonly format: typeof programResultFormat
  readonly lab: string
  readonly exercise: string
  /** The time at which the file was written. */
  readonly at: string
  /** Present until grading has a report. */
  readonly progress?: { readonly finished: number; readonly total: number } | undefined
  readonly report?: ProgramReport | undefined
  /** The text of a replay file with the run that decided the verdict. */
  readonly replay?: string | undefined
}

const count = z.int().nonnegative()
const fileSchema = z.object({
  format: z.literal(programResultFormat),
  lab: z.string(),
  exercise: z.string(),
  at: z.iso.datetime(),
  progress: z.object({ finished: count, total: count }).optional(),
  report: programReportSchema.optional(),
  replay: z.string().optional(),
})

/** Returns null for any other text. */
export function parseProgramResultFile(text: string): ProgramResultFile | null {
  try {
    const value: unknown = JSON.parse(text)
    return fileSchema.safeParse(value).success ? (value as ProgramResultFile) : null
  } catch {
    return null
  }
}
