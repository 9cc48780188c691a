import { knob } from 'orrery'
import { query } from './query.ts'

type Transfer = { id: string; from: number; to: number; cents: number }
type Credit = { id: string; cents: number }

// The cast is needed because a uint32 can exceed an integer.
export async function accountsExist(ids: number[]): Promise<boolean> {
  const { rowCount } = await query('select from accounts where id = any($1::bigint[])', [ids])
  return rowCount === new Set(ids).size
}

export async function isBooked({ id, from, to, cents }: Transfer): Promise<boolean> {
  const { rowCount } = await query(
    'select from transfers where id = $1 and payer = $2 and payee = $3 and cents = $4',
    [id, from, to, cents],
  )
  return rowCount === 1
}

// Reading in pages bounds the memory, and a slow client holds no
// connection. The pages are not one snapshot, so a transfer that
// is booked meanwhile can be missing.
export async function* readCredits(account: number, signal: AbortSignal): AsyncGenerator<Credit> {
  for (let lastId = ''; ;) {
    signal.throwIfAborted()
    const { rows } = await query(
      'select id, cents from transfers where payee = $1 and id > $2 order by id limit $3',
      [account, lastId, knob('pageSize')],
    )
    if (rows.length === 0) return
    for (const { id, cents } of rows) yield { id, cents: Number(cents) }
    lastId = rows.at(-1).id
  }
}
