/** The second step of a transfer, which delivers the credit. */
import { db, every, log, random, sleep } from 'orrery'
import './accounts.ts'
import type { Entry } from './types.ts'

await db.migrate(`
  create table outbox (account int not null, key text not null, cents int not null,
                       leased_until timestamptz not null default '-infinity')`)

/**
 * Posts credits and ignores those that were already posted. The
 * accounts are locked first, in the order of their IDs, which
 * prevents deadlocks.
 */
export async function credit(credits: Entry[]): Promise<void> {
  await db.query(
    `with posted as (
       insert into entries
       select * from unnest($1::int[], $2::text[], $3::int[]) as credits (account, key, cents)
       where account = any(array(select id from accounts where id = any($1) order by id for update))
       on conflict do nothing returning account, cents)
     update accounts set balance = balance + total
     from (select account, sum(cents) as total from posted group by account) totals
     where id = account`,
    [credits.map((c) => c.account), credits.map((c) => c.key), credits.map((c) => c.cents)],
  )
}

const pollMs = 800

// The lease keeps the other replica from sending the same credits.
// If this replica fails, the lease expires and they are sent again.
const leaseCredits = `
  update outbox set leased_until = now() + interval '1 second'
  where key = any(array(select key from outbox where leased_until <= now()
                        limit 50 for update skip locked))
  returning account, key, cents`

/**
 * Delivers the outbox at least once. `send` returns one promise
 * for each call, which resolves with the credits that it posted.
 */
export async function startRelay(send: (credits: Entry[]) => Promise<Entry[]>[]): Promise<void> {
  // A random offset keeps the relays from polling at the same time.
  await sleep(random.integer(0, pollMs))
  every(pollMs, async () => {
    try {
      const { rows } = await db.query<Entry>(leaseCredits)
      const results = await Promise.allSettled(send(rows))
      const posted = results.flatMap((result) =>
        result.status === 'fulfilled' ? result.value : [],
      )
      if (posted.length === 0) return
      await db.query('delete from outbox where key = any($1)', [posted.map(({ key }) => key)])
    } catch (error) {
      log('The relay will retry:', (error as Error).message)
    }
  })
}
