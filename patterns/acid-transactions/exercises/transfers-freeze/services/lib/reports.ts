import { Hono } from 'hono'
import { analyzeMonth } from '../simulation/history.ts'
import { transaction } from './transaction.ts'

export const reports = new Hono()

reports.post('/', async (c) => {
  const { months } = ((await c.req.json().catch(() => null)) ?? {}) as { months: number }
  if (!Number.isInteger(months) || months < 1 || months > 12)
    return c.json({ error: 'Send a number of months from 1 to 12.' }, 400)
  const total = await transaction(async (tx) => {
    // All parts of the report read the same snapshot.
    await tx.query('set transaction isolation level repeatable read, read only')
    const { rows } = await tx.query('select sum(balance)::integer as total from accounts')
    for (let month = 1; month <= months; month++) await analyzeMonth(tx)
    return rows[0].total
  })
  return c.json({ months, total })
})
