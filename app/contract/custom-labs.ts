/** Methods for custom labs, which the user creates by copying another lab. */
import { z } from 'zod'
import {
  codeFileNameSchema,
  editBaseHashSchema,
  labIdSchema,
  revisionSchema,
  sourceTextSchema,
} from '../protocol/input-schemas.ts'

/** The files, other than services, that the UI shows for a lab. */
export const labDefinitionFiles = ['lab.ts', 'checks.ts', 'exercises.ts'] as const

/** One of {@link labDefinitionFiles}, or the path of a service file or a module. */
const labFilePath = z.string().refine((path) => {
  if ((labDefinitionFiles as readonly string[]).includes(path)) return true
  const [folder, ...inner] = path.split('/')
  return folder === 'services' && codeFileNameSchema.safeParse(inner.join('/')).success
}, 'must be lab.ts, checks.ts, exercises.ts, or a file such as services/order.ts or services/lib/retry.ts')

const labParams = z.strictObject({ lab: labIdSchema })

export const customLabMethods = {
  copyLab: {
    params: labParams.extend({ revision: revisionSchema.optional() }),
    result: z.object({ lab: labIdSchema, folder: z.string() }),
    says: 'Copies a lab, including the user’s edits, into a custom lab and returns its ID and folder.',
  },
  saveLabFile: {
    params: z.strictObject({
      lab: labIdSchema,
      file: labFilePath,
      /** Null removes the service or module from the lab. */
      text: sourceTextSchema.nullable(),
      baseHash: editBaseHashSchema,
    }),
    result: z.object({}),
    says: 'Saves a file of a custom lab. A `labChanged` event then delivers the new description.',
  },
  renameLab: {
    params: z.strictObject({ lab: labIdSchema, title: z.string().trim().min(1).max(120) }),
    result: z.object({}),
    says: 'Changes the title of a custom lab. Its ID does not change.',
  },
  removeLab: {
    params: labParams,
    result: z.object({ folder: z.string() }),
    says: 'Moves a custom lab to the bin and returns its new folder.',
  },
  restoreLab: {
    params: labParams,
    result: z.object({}),
    says: 'Restores a custom lab from the bin.',
  },
}
