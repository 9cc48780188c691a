import { z } from 'zod'
import type { ExportedProject } from '../model/protocol/exported-project.ts'
import {
  createUnvalidatedSchema,
  exerciseIdSchema,
  runRequestFields,
} from '../model/protocol/input-schemas.ts'
import { sourceWorkspaceField } from './workspace-schema.ts'

export const projectMethods = {
  exportProject: {
    params: z.strictObject({
      ...runRequestFields,
      ...sourceWorkspaceField,
      exercise: exerciseIdSchema.optional(),
      grant: z.string().max(100).optional(),
    }),
    result: z.object({
      project: createUnvalidatedSchema<ExportedProject>(),
      folder: z.string().nullable(),
    }),
    says: 'Converts the code of a run to a Node.js project, or lists the lines that prevent it. With a `grant` from `chooseFolder`, it writes the project to a new folder there.',
  },
}
