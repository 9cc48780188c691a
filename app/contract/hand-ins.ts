/** The method that prepares a file for handing in. */
import { z } from 'zod'
import { labIdSchema } from '../model/protocol/input-schemas.ts'

export const handInMethods = {
  readHandInVersions: {
    params: z.strictObject({ lab: labIdSchema }),
    result: z.object({ simulation: z.int(), labHash: z.string() }),
    says: 'Returns the simulation version and the hash of a lab or a challenge, which a hand-in file records.',
  },
}
