import { z } from 'zod'
import { appVersionSchema, labIdSchema } from './input-schemas.ts'

const contents = {
  appVersion: appVersionSchema.optional(),
  simulation: z.int().positive().optional(),
  labHash: z.string().optional(),
  // The files are written next to the reports, so a name must not lead out of that folder.
  files: z.record(z.string().regex(/^(\w[\w.-]*\/)*\w[\w.,@-]*\.(ts|proto|json)$/), z.string()),
}
export const handInSchema = z.union([
  z.object({ lab: labIdSchema, exercise: z.string(), ...contents }),
  z.object({ challenge: labIdSchema, stage: z.int().positive(), ...contents }),
])

export const handInVersionSchema = z.object({ version: z.int() })
