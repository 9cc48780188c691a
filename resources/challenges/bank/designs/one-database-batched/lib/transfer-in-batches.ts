import { db } from 'orrery'
import { batcher } from '../blocks/batcher.ts'
import './accounts.ts'
import type { Transfer, TransferStatus } from './types.ts'

// The function locks all accounts of a batch in the order of their
// IDs, and then decides the transfers one after another.
await db.migrate(`
  create function transfer_all(keys text[], sources int[], targets int[], amounts int[])
  returns table (status text) language plpgsql as $$
  begin
    perform from accounts where id = any(sources || targets) order by id for update;
    for i in 1 .. cardinality(keys) loop
      insert into transfers as t
      select keys[i], case when kind <> 'savings' or balance >= amounts[i]
                           then 'accepted' else 'declined' end
      from accounts where id = sources[i]
      on conflict do nothing returning t.status into status;
      if not found then
        select t.status into status from transfers t where key = keys[i];
      elsif status = 'accepted' then
        insert into entries
        values (sources[i], keys[i], -amounts[i]), (targets[i], keys[i], amounts[i]);
        update accounts set balance = balance - amounts[i] where id = sources[i];
        update accounts set balance = balance + amounts[i] where id = targets[i];
      end if;
      return next;
    end loop;
  end $$`)

/** All transfers that are waiting share one statement and one commit. */
export const transferInBatches = batcher(30, async (batch: Transfer[]) => {
  const fields = ['key', 'from', 'to', 'cents'] as const
  const { rows } = await db.query<TransferStatus>(
    'select status from transfer_all($1, $2, $3, $4)',
    fields.map((field) => batch.map((transfer) => transfer[field])),
  )
  return rows
}).add
