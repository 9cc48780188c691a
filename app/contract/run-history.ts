/** Methods for the run history. Each entry stores the inputs that reproduce a run. */
import { z } from 'zod'
import { labIdSchema } from '../model/protocol/input-schemas.ts'

const summaryFields = {
  /** The title that the UI displayed for the run. */
  title: z.string().min(1).max(300),
  /** A summary of the check results. */
  verdict: z.string().max(200),
  /** True if a check failed or the run was aborted. */
  failed: z.boolean(),
  /** Why checks were not evaluated, or '' if all were. Releases before 0.8.0 omit it. */
  unevaluated: z.string().max(500).optional(),
}

/** The time at which a run ended, which is its unique key in the history. */
export const runTimestampSchema = z.iso.datetime()

const pastRun = z.object({
  at: runTimestampSchema,
  ...summaryFields,
  lab: z.string(),
  variant: z.string(),
  /** True if the run overrides the variant's code. */
  edited: z.boolean(),
  fingerprint: z.string(),
})
export type PastRun = z.infer<typeof pastRun>

const entry = z.object({
  at: runTimestampSchema,
  ...summaryFields,
  run: z.looseObject({ orrery: z.int(), lab: labIdSchema }),
})
/** A line of the history file. `run` is the content of a replay file without rows. */
export type RunHistoryEntry = z.infer<typeof entry>
export const isRunHistoryEntry = (value: unknown): value is RunHistoryEntry =>
  entry.safeParse(value).success

/** `readReplay` loads a past run by its `at` timestamp. */
export const runHistoryMethods = {
  pastRuns: {
    params: z.strictObject({ lab: labIdSchema.optional(), most: z.int().positive().optional() }),
    result: z.object({ runs: z.array(pastRun) }),
    says: 'Lists the run history of one lab or all labs, newest first.',
  },
  keepPastRun: {
    params: z.strictObject({ run: z.int(), ...summaryFields }),
    result: z.object({}),
    says: 'Adds a finished run of this window to the history, replacing any earlier entry for the same run.',
  },
}
