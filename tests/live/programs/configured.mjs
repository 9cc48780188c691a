/** A correct receiver that takes its servers from `.env`. It uses those that have a value. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { json } from 'node:stream/consumers'
import pg from 'pg'

process.loadEnvFile()
const { env } = process
console.log(`APP_ENV is ${env.APP_ENV}`)
const pool = new pg.Pool({
  host: env.DB_HOST,
  port: env.DB_PORT,
  user: env.DB_USER,
  password: env.DB_PASSWORD,
  database: env.DB_NAME,
}).on('error', () => {})
await pool.query('create table if not exists credits (event_id text primary key)')

if (env.REDIS_URL) {
  const { port, hostname } = new URL(env.REDIS_URL)
  const redis = connect(Number(port), hostname).on('error', () => {})
  redis.write('*1\r\n$4\r\nPING\r\n')
  await once(redis, 'data')
}

createServer(async (request, response) => {
  const { id } = await json(request)
  await pool.query('insert into credits values ($1) on conflict do nothing', [id])
  if (env.MAILER_URL) await fetch(env.MAILER_URL, { method: 'POST' })
  if (env.AUDIT_PORT)
    connect(Number(env.AUDIT_PORT), 'localhost')
      .on('error', () => {})
      .end()
  response.end()
}).listen(Number(env.HOOKS_PORT ?? env.PORT), env.HOST)
