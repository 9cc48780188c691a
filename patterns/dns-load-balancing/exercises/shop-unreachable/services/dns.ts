import { db, handle } from 'orrery'
import './lib/zone-schema.ts'

type Assignment = { name: string; plan: number }

const ttlMs = 1_000

// A name points to a plan, which lists its addresses. One update
// therefore replaces all addresses of a name together.
handle('lookup', async ({ name }: { name: string }) => {
  const { rows } = await db.query(
    `select unnest(addresses) as address
     from names join plans on plans.id = names.plan
     where name = $1`,
    [name],
  )
  return { addresses: rows.map(({ address }) => address), ttlMs }
})

handle('addPlan', async ({ addresses }: { addresses: string[] }) => {
  if (addresses.length === 0) throw new Error('A plan needs at least one address.')
  const insert = 'insert into plans (addresses) values ($1) returning id'
  const { rows } = await db.query(insert, [addresses])
  return rows[0].id
})

handle('getActivePlan', async ({ name }: { name: string }) => {
  const { rows } = await db.query('select plan from names where name = $1', [name])
  return rows[0].plan
})

handle('activate', async ({ name, plan }: Assignment) => {
  await db.query('update names set plan = $2 where name = $1', [name, plan])
})

// The zone has one name, so all plans belong to it.
handle('deletePlans', async ({ before }: { before: number }) => {
  await db.query('delete from plans where id < $1', [before])
})
