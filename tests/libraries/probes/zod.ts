import { z } from 'zod'
import { wait } from './support.ts'

const Order = z.object({
  id: z.uuid(),
  quantity: z.coerce.number().int().positive(),
  email: z.email().optional(),
  callback: z.url().optional(),
  placedAt: z.iso.datetime().transform((text) => new Date(text)),
  tags: z.array(z.enum(['gift', 'express'])).default([]),
  payment: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('card'), token: z.base64() }),
    z.strictObject({ kind: z.literal('invoice') }),
  ]),
})

export async function probe() {
  const valid = Order.parse({
    id: '7b1f6a0e-3c52-4d7a-9f10-2a6c8e4b5d31',
    quantity: '2',
    callback: 'https://example.com/hook',
    placedAt: '2024-03-01T23:30:00Z',
    payment: { kind: 'card', token: 'YWJj' },
    unknown: true,
  })
  const invalid = Order.safeParse({
    ...{ id: 'x', quantity: '0', email: 'a', callback: 'b', tags: ['c'] },
    payment: { kind: 'invoice', extra: 1 },
  })
  const name = z.string().refine((text) => wait(5).then(() => text !== 'ada'), 'is taken')
  return {
    valid,
    issues: z.prettifyError(invalid.error!),
    isError: invalid.error instanceof z.ZodError,
    refined: (await name.safeParseAsync('ada')).error?.issues,
    schema: z.toJSONSchema(z.object({ n: z.int().max(5).meta({ description: 'A count' }) })),
  }
}
