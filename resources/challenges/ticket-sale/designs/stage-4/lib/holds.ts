import { db } from 'orrery'
import { findTicket, type Order } from './shows.ts'

type SeatRequest = Order & { seat: number }

await db.migrate(`
  create table holds (
    show int,
    seat int,
    key text not null,
    expires_at timestamptz not null,
    is_sold boolean not null default false,
    primary key (show, seat))`)

/**
 * The primary key allows one hold for each seat. The next buyer
 * overwrites an expired hold, so no job has to release it. A
 * repeated request succeeds without extending its hold.
 */
export async function hold({ key, show, seat }: SeatRequest) {
  const { rowCount } = await db.query(
    `insert into holds (show, seat, key, expires_at)
     select id, $2, $3, now() + interval '2 s' from shows
     where id = $1 and $2 between 1 and seats
     on conflict (show, seat) do update set key = excluded.key, expires_at = excluded.expires_at
     where not holds.is_sold and holds.expires_at <= now()`,
    [show, seat, key],
  )
  if (rowCount > 0) return { held: true }
  const sql = 'select key from holds where show = $1 and seat = $2'
  const { rows } = await db.query(sql, [show, seat])
  return { held: rows[0]?.key === key }
}

export async function confirm({ key, show, seat }: SeatRequest) {
  const isIssued = await db.transaction(async (tx) => {
    const { rowCount } = await tx.query(
      `update holds set is_sold = true
       where show = $1 and seat = $2 and key = $3 and not is_sold and expires_at > now()`,
      [show, seat, key],
    )
    if (rowCount === 0) return false
    await tx.query('insert into tickets values ($1, $2, $3)', [show, key, seat])
    return true
  })
  // A repeated request finds the ticket of the first one.
  return isIssued ? { seat } : findTicket({ key, show })
}
