/** The tables, and the operations other than `transfer`. */
import { db, type Queryable } from 'orrery'
import type { Account, Entry, TransferStatus } from './types.ts'

await db.migrate(`
  create table accounts (id int primary key, kind text not null, balance bigint not null);
  create table transfers (key text primary key, status text not null);
  create table entries (account int, key text, cents int not null, primary key (account, key))`)

export async function open({ account, kind, balance }: Account) {
  const sql = 'insert into accounts values ($1, $2, $3) on conflict do nothing'
  await db.query(sql, [account, kind, balance])
  return {}
}

export async function readStatus(key: string, source: Queryable = db): Promise<TransferStatus> {
  const sql = 'select status from transfers where key = $1'
  const { rows } = await source.query<TransferStatus>(sql, [key])
  return rows[0] ?? { status: 'unknown' }
}

/** One query reads the balance and the entries from one snapshot. */
export async function readStatement({ account }: { account: number }) {
  const { rows } = await db.query<{ balance: number; entries: Omit<Entry, 'account'>[] }>(
    `select balance, (
       select coalesce(json_agg(json_build_object('key', key, 'cents', cents)), '[]')
       from entries where account = $1) as entries
     from accounts where id = $1`,
    [account],
  )
  return rows[0] ?? { balance: null, entries: [] }
}

export async function readSummary({ customer }: { customer: number }) {
  const { rows } = await db.query<Account>(
    'select id as account, kind, balance from accounts where id between $1 and $2',
    [customer * 10, customer * 10 + 9],
  )
  return { accounts: rows }
}
