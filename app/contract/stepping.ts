import { z } from 'zod'
import { createUnvalidatedSchema } from '../model/protocol/input-schemas.ts'
import type { StepAnswer, StepRefusal } from '../model/protocol/step-recording.ts'

const index = z.int().nonnegative()
const name = z.string().max(2_000)
const fromRow = index.optional()

const questionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('flow'), fromRow }),
  z.strictObject({
    kind: z.literal('variables'),
    fromRow,
    steps: z.array(index).max(5_000).readonly(),
    isTextOnly: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal('children'),
    fromRow,
    address: z.strictObject({ step: index, name, path: z.array(index).max(1_000).readonly() }),
    offset: index,
  }),
  z.strictObject({
    kind: z.literal('origin'),
    fromRow,
    subject: z.union([
      z.strictObject({ step: index, path: z.array(name).max(1_000).readonly() }),
      z.strictObject({ event: index }),
      z.strictObject({
        event: index,
        table: name,
        cells: z.array(z.string().nullable()).readonly(),
        column: index,
      }),
    ]),
  }),
  z.strictObject({
    kind: z.literal('change'),
    fromRow,
    step: index,
    name,
    scopeId: index,
    labels: z.array(name).max(1_000).readonly(),
    objectId: index.optional(),
  }),
])

export const steppingMethods = {
  recordSteps: {
    params: z.strictObject({
      run: z.int(),
      question: questionSchema,
      isPreparation: z.boolean().optional(),
    }),
    result: createUnvalidatedSchema<StepAnswer | StepRefusal>(),
    says: 'Repeats a finished run of this window with probes, and returns its steps or some of their values. The answer is refused if the fingerprint differs, or if `isPreparation` is set and other work needs the computer.',
  },
} as const
