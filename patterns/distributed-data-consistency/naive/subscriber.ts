import { db, handle, metric } from 'orrery'

interface Customer {
  id: number
  mobile: string
  version: number
}

await db.migrate(`
  create table contacts (
    id integer primary key,
    mobile text not null,
    version integer not null default 0
  );
  insert into contacts (id, mobile) select n, '0170-' || n from generate_series(1, 12) n;
`)

handle('customerChanged', async ({ id, mobile, version }: Customer) => {
  await db.query('update contacts set mobile = $2, version = $3 where id = $1 and version < $3', [
    id,
    mobile,
    version,
  ])
  const total = await db.query('select sum(version)::integer as changes from contacts')
  metric.gauge('changes', total.rows[0].changes)
})
