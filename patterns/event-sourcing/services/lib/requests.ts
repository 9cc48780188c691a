import type { Context } from 'hono'
import { HTTPException } from 'hono/http-exception'
import type { Command } from './account-events.ts'

const reject = (error: string) => new HTTPException(400, { res: Response.json({ error }) })

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

/** The business rules, which depend on the account, judge the type and the amount. */
export async function readCommand(c: Context): Promise<Command> {
  const { id, account, type, amount } = ((await c.req.json().catch(() => null)) ?? {}) as Command
  if ([id, account, type].every(isName)) return { id, account, type, amount }
  throw reject('Send an ID, an account, and the type of the command')
}

export function readAccount(c: Context): string {
  const account = c.req.param('id') ?? ''
  if (isName(account)) return account
  throw reject('The account is invalid')
}

export function readTime(c: Context): string | undefined {
  const at = c.req.query('at')
  if (at === undefined) return undefined
  const time = new Date(at)
  const hasFormat = /^[12]\d{3}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(at)
  if (hasFormat && !Number.isNaN(time.getTime())) return time.toISOString()
  throw reject('Send a time such as 2025-01-31T12:00:00Z')
}

export function readPosition(c: Context): string {
  const after = c.req.query('after') ?? '0'
  if (/^\d{1,18}$/.test(after)) return after
  throw reject('Send a position that is a whole number')
}
