import type { HonoRequest } from 'hono'
import { HTTPException } from 'hono/http-exception'
import { db } from 'orrery'
import type { PoolClient } from 'pg'
import { sampleAccounts } from '../simulation/sample-data.ts'

export interface TopUp {
  key: string
  account: string
  amount: number
}

export async function createAccounts(): Promise<void> {
  await db.migrate('create table accounts (id text primary key, balance bigint not null)')
  await db.migrate(sampleAccounts)
}

export const reject = (status: 400 | 404 | 409 | 422, error: string) =>
  new HTTPException(status, { res: Response.json({ error }, { status }) })

// In production, authenticate the caller too. A key is not a
// credential.
export async function readTopUp(request: HonoRequest): Promise<TopUp> {
  const key = request.header('Idempotency-Key')
  const { account, amount } = ((await request.json().catch(() => null)) ?? {}) as TopUp
  if (!key || key.length > 255) throw reject(400, 'Send a key of 1 to 255 characters.')
  if (typeof account !== 'string') throw reject(400, 'The account is missing.')
  if (!Number.isInteger(amount) || amount < 1 || amount > 1_000_000)
    throw reject(400, 'The amount must be an integer from 1 to 1,000,000.')
  return { key, account, amount }
}

/** Adds the amount to the balance on every call. */
export async function credit(client: PoolClient, { account, amount }: TopUp) {
  const { rows } = await client.query(
    'update accounts set balance = balance + $2 where id = $1 returning balance',
    [account, amount],
  )
  if (rows.length === 0) throw reject(404, 'The account does not exist.')
  // pg returns a bigint as a string.
  return { balance: Number(rows[0].balance) }
}
