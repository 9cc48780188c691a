import { type DatabaseError, db } from 'orrery'
import { findTicket, type Order } from './shows.ts'

const uniqueViolation = '23505'

/** Returns null if the show is sold out. */
function issueTicket({ key, show }: Order): Promise<number | null> {
  return db.transaction(async (tx) => {
    const { rows } = await tx.query(
      'update shows set sold = sold + 1 where id = $1 and sold < seats returning sold',
      [show],
    )
    if (rows.length === 0) return null
    await tx.query('insert into tickets values ($1, $2, $3)', [show, key, rows[0].sold])
    return rows[0].sold
  })
}

export async function buy(order: Order) {
  try {
    const seat = await issueTicket(order)
    if (seat !== null) return { seat }
  } catch (error) {
    // The primary key rejects a repeated order, and the rollback
    // returns the seat that it took.
    if ((error as DatabaseError).code !== uniqueViolation) throw error
  }
  // A repeated order keeps its seat even if the show has sold out.
  return findTicket(order)
}
