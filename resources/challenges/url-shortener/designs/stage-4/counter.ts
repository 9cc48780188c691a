import { db, handle, subscribe } from 'orrery'

await db.migrate(`
  create table click_counts (code text primary key, clicks bigint not null);
  create table log_offsets (partition int primary key, last_offset bigint not null)`)

// The offset commits with the counts, so a record that is
// delivered again is skipped.
subscribe('clicks', { group: 'counter', from: 'start' }, (codes: string[], { partition, offset }) =>
  db.transaction(async (tx) => {
    const { rowCount } = await tx.query(
      `insert into log_offsets values ($1, $2) on conflict (partition)
       do update set last_offset = $2 where log_offsets.last_offset < $2`,
      [partition, offset],
    )
    if (rowCount === 0) return
    // Each link gets one write. The fixed order prevents deadlocks.
    await tx.query(
      `insert into click_counts
       select code, count(*) from unnest($1::text[]) as code group by code order by code
       on conflict (code) do update set clicks = click_counts.clicks + excluded.clicks`,
      [codes],
    )
  }),
)

handle('clicks', async ({ code }: { code: string }) => {
  const { rows } = await db.query('select clicks from click_counts where code = $1', [code])
  return { clicks: rows[0]?.clicks ?? 0 }
})
