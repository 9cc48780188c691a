/** Exercises pg-boss. This file runs unchanged in the simulation and on Node.js. */
import pg from 'pg'
import { type ConstructorOptions, PgBoss } from 'pg-boss'

/** Enqueues a job in the caller's transaction, and ends the transaction with `command`. */
async function sendInTransaction(boss: PgBoss, client: pg.Client, command: string): Promise<void> {
  const db = { executeSql: (text: string, values: unknown[]) => client.query(text, values) }
  await client.query('begin')
  await boss.send('mail', { command }, { db })
  await client.query(command)
}

export async function probe(config: pg.ClientConfig): Promise<unknown> {
  const boss = new PgBoss(config as ConstructorOptions)
  const errors: string[] = []
  boss.on('error', (error) => errors.push(error.message))
  await boss.start()
  await boss.createQueue('failed')
  await boss.createQueue('mail', { retryLimit: 1, deadLetter: 'failed' })

  const client = new pg.Client(config)
  await client.connect()
  await sendInTransaction(boss, client, 'rollback')
  await sendInTransaction(boss, client, 'commit')
  await client.end()

  const attempts: unknown[] = []
  for (let attempt = 0; attempt < 3; attempt++) {
    const jobs = await boss.fetch('mail', { batchSize: 5, includeMetadata: true })
    attempts.push(jobs.map(({ data, state, retryCount }) => ({ data, state, retryCount })))
    for (const { id } of jobs) await boss.fail('mail', id, { reason: 'bounced' })
  }
  const worked = await new Promise((resolve) =>
    boss.work('failed', async ([job]) => resolve(job!.data)),
  )

  const id = (await boss.send('mail', { n: 1 }, { priority: 2 }))!
  const duplicate = await boss.send('mail', { n: 2 }, { id })
  await boss.sendAfter('mail', { n: 3 }, {}, 3_600)
  const fetched = (await boss.fetch('mail', { batchSize: 5 })).map(({ data }) => data)
  await boss.complete('mail', id, { sent: true })
  const { state, output } = (await boss.findJobs('mail', { id }))[0]!
  const size = (await boss.findJobs('mail', { queued: true })).length
  const unknownQueue = await boss.send('unknown', {}).catch(String)

  await boss.createQueue('report')
  await boss.schedule('report', '0 3 * * *', { n: 4 })
  const schedules = (await boss.getSchedules()).map(({ name, cron, data }) => [name, cron, data])
  const from = new Date('2030-01-01T00:00:00Z')
  const rule = 'DTSTART:20300101T030000Z\nRRULE:FREQ=WEEKLY;BYDAY=MO,TH'
  const previews = ['0 3 * * 1', rule].map((text) => boss.previewSchedule(text, { from, count: 3 }))
  const instances = (await boss.getInstances()).length
  await boss.stop()
  const jobs = { attempts, worked, duplicate, fetched, state, output, size, unknownQueue }
  return { ...jobs, schedules, previews, instances, errors }
}
