/** Replaces two services of `bounded-contexts` with code in styles that no shipped lab uses. */
export const editedCode: Readonly<Record<string, string>> = {
  'ordering.ts': `import { serve } from '@hono/node-server'
import { Context, Hono } from 'hono'
import { db as database, instances, log, sleep } from 'orrery'
import { Pool } from 'pg'
import { readText } from './lib/client'

const migrate = 'create table visits (id serial)'
await database.migrate(migrate)
const pool = new Pool({ host: 'localhost', max: 2 })

const app = new Hono()
app.get('/', async (c: Context) => {
  await sleep(1)
  log('A visitor has arrived.')
  const [instance] = instances('catalog')
  const greetings = [await readText('http://catalog:8080/'), await readText(\`http://\${instance}:8080/\`)]
  await pool.query('insert into visits default values')
  const { rows } = await database.query('select count(*) as visits from visits')
  return c.json({ ...rows[0], greetings })
})
serve(app)
`,
  'lib/client/index.ts':
    'export const readText = async (url: string) => (await fetch(url)).text()\n',
  'catalog.ts': `const express = require('express')
const { greeting } = require('./lib/greeting.js')

const PORT = 8080
express().get('/', (request, response) => response.send(greeting)).listen(PORT, '0.0.0.0')
`,
  'lib/greeting.ts': "module.exports = { greeting: 'hello' }\n",
}
