// To use this block in a service:
//
//   import { outboxRelay } from './blocks/outbox-relay.ts'
//
//   outboxRelay(200)
//
//   // In the transaction that stores the order:
//   await tx.query('insert into outbox (topic, payload) values ($1, $2)', ['ordered', order])

import { db, every, log, publish } from 'orrery'

/**
 * Publishes and deletes the rows of this table:
 *
 *     create table outbox (id serial primary key, topic text, payload jsonb)
 *
 * Delivery is at least once, and each replica runs its own relay,
 * so consumers must be idempotent.
 */
export function outboxRelay(everyMs: number) {
  return every(everyMs, async () => {
    try {
      const { rows } = await db.query('select id, topic, payload from outbox order by id limit 50')
      if (rows.length === 0) return
      for (const { id, topic, payload } of rows) await publish(topic, payload, { id: String(id) })
      await db.query('delete from outbox where id = any($1)', [rows.map(({ id }) => id)])
    } catch (error) {
      log('The outbox relay will retry:', (error as Error).message)
    }
  })
}
