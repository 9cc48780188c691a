/** Methods for custom labs, which the user creates by copying another lab. */
import { z } from 'zod'
import { baseHash, fileName, labId, sourceText } from '../protocol/schemas.ts'

/** The files, other than services, that the UI shows for a lab. */
export const definitionParts = ['lab.ts', 'checks.ts', 'exercises.ts'] as const

/** One of {@link labDefinitionFiles}, or a service path such as `services/order.ts`. */
const labFilePath = z.string().refine((path) => {
  if ((definitionParts as readonly string[]).includes(path)) return true
  const [folder, file, ...more] = path.split('/')
  return folder === 'services' && more.length === 0 && fileName.safeParse(file).success
}, 'must be lab.ts, checks.ts, exercises.ts, or a service as services/order.ts')

const labParams = z.strictObject({ lab: labId })

export const ownLabMethods = {
  copyLab: {
    params: labParams,
    result: z.object({ lab: labId, folder: z.string() }),
    says: 'Makes a lab of the reader’s own of one there is, with their edits; answers where it lies.',
  },
  saveLabFile: {
    params: z.strictObject({
      lab: labId,
      file: labFilePath,
      /** Null removes the service from the lab. */
      text: sourceText.nullable(),
      baseHash,
    }),
    result: z.object({}),
    says: 'Keeps a part of a lab of the reader’s own; `labChanged` tells how the lab is described then.',
  },
  renameLab: {
    params: z.strictObject({ lab: labId, title: z.string().trim().min(1).max(120) }),
    result: z.object({}),
    says: 'Gives a lab of the reader’s own another title; its id stays.',
  },
  removeLab: {
    params: labParams,
    result: z.object({ folder: z.string() }),
    says: 'Moves a lab of the reader’s own into the bin, and answers where it lies there.',
  },
  restoreLab: {
    params: labParams,
    result: z.object({}),
    says: 'Takes a lab back out of the bin.',
  },
}
