import { db, metric, subscribe } from 'orrery'

interface Customer {
  id: number
  mobile: string
  version: number
}

// [4] A copy of what this service needs to know of a customer, in
// its own database. Only events change it.
await db.migrate(`
  create table contacts (
    id integer primary key,
    mobile text not null,
    version integer not null default 0
  );
  insert into contacts (id, mobile) select n, '0170-' || n from generate_series(1, 12) n;
`)

// [5] Instances of a service take turns, and the one with the older
// event may be the last. It finds a higher version, and changes
// nothing.
subscribe('customer.changed', async (customer: Customer) => {
  const { id, mobile, version } = customer
  await db.query('update contacts set mobile = $2, version = $3 where id = $1 and version < $3', [
    id,
    mobile,
    version,
  ])
  const total = await db.query('select sum(version)::integer as changes from contacts')
  metric.gauge('changes', total.rows[0].changes)
})
