/** Calls about the runs of other days: each is kept as what makes it again. */
import { z } from 'zod'
import { labId, titled } from '../protocol/schemas.ts'

const told = {
  /** As the window called it. */
  title: z.string().min(1).max(300),
  /** `2 held, 1 failed`. */
  verdict: z.string().max(200),
  /** A check did not hold, or the run broke off. */
  failed: z.boolean(),
}

/** When a run ended, which no other did: its name among those of other days. */
export const at = z.iso.datetime()

const pastRun = titled('PastRun', {
  at,
  ...told,
  lab: z.string(),
  variant: z.string(),
  /** It has code of its own over the variant's. */
  edited: z.boolean(),
  fingerprint: z.string(),
})
/** A run of any day, as it is listed. */
export type PastRun = z.infer<typeof pastRun>

const entry = z.object({ at, ...told, run: z.looseObject({ orrery: z.int(), lab: labId }) })
/** A line of the file: `run` is a replay file's content, without rows. */
export type PastEntry = z.infer<typeof entry>
/** Whether a line of the file is such a run. */
export const isPastEntry = (value: unknown): value is PastEntry => entry.safeParse(value).success

/** Its methods; `readReplay` reads such a run by its `at`. */
export const historyMethods = {
  pastRuns: {
    params: z.strictObject({ lab: labId.optional(), most: z.int().positive().optional() }),
    result: z.object({ runs: z.array(pastRun) }),
    says: 'The runs the reader made, of a lab or of all, also on other days; the last first.',
  },
  keepPastRun: {
    params: z.strictObject({ run: z.int(), ...told }),
    result: z.object({}),
    says: 'Keeps what makes a finished run of this window again, in place of the same one before.',
  },
}
