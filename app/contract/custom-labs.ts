/** Calls about labs of the reader's own, each begun as a copy of another. */
import { z } from 'zod'
import { baseHash, fileName, labId, sourceText } from '../protocol/schemas.ts'

/** What a lab is made of besides its services, as far as the window shows it. */
export const definitionParts = ['lab.ts', 'checks.ts', 'exercises.ts'] as const

/** A part of such a lab: one of {@link definitionParts}, or `services/order.ts`. */
const part = z.string().refine((path) => {
  if ((definitionParts as readonly string[]).includes(path)) return true
  const [folder, file, ...more] = path.split('/')
  return folder === 'services' && more.length === 0 && fileName.safeParse(file).success
}, 'must be lab.ts, checks.ts, exercises.ts, or a service as services/order.ts')

const which = z.strictObject({ lab: labId })

/** Its methods. */
export const ownLabMethods = {
  copyLab: {
    params: which,
    result: z.object({ lab: labId, folder: z.string() }),
    says: 'Makes a lab of the reader’s own of one there is, with their edits; answers where it lies.',
  },
  saveLabFile: {
    params: z.strictObject({
      lab: labId,
      file: part,
      /** Null takes a service out of the lab. */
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
    params: which,
    result: z.object({ folder: z.string() }),
    says: 'Moves a lab of the reader’s own into the bin, and answers where it lies there.',
  },
  restoreLab: {
    params: which,
    result: z.object({}),
    says: 'Takes a lab back out of the bin.',
  },
}
