/** Runs one program with Express and axios on every host. No test asserts a duration. */

import { expect, test } from 'vitest'
import { redisInstallation } from '../components/redis-server.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const redis = `import { createClient } from 'redis'
const redis = await createClient({ url: 'redis://cache' }).on('error', () => {}).connect()\n`

const files = {
  'orders.ts': `import express from 'express'
    ${redis}
    const app = express().use(express.json())
    app.post('/orders/:id', (req, res) => res.status(201).json({ id: req.params.id, ...req.body }))
    app.get('/error', async () => { throw new Error('broken') })
    app.use((error, req, res, next) => res.status(503).send(error.message))
    const server = app.listen(3000)
    process.once('SIGTERM', () => server.close(async () => {
      redis.set('written', 'yes')
      await new Promise((resolve) => setImmediate(resolve))
      redis.set('unwritten', 'yes')
      fetch('http://app:3000/', { method: 'POST' })
      process.exit(0)
    }))`,
  'app.ts': `import axios from 'axios'
    import express from 'express'
    import { handle, log, platform, sleep } from 'orrery'
    ${redis}
    express().use((req, res) => res.end(log('The unwritten request arrived.'))).listen(3000)
    handle('go', async (n) => {
      if (n > 1) return
      const { status, data } = await axios.post('http://orders:3000/orders/7', { item: 'Füller' })
      log(status, JSON.stringify(data))
      await axios.get('http://orders:3000/error').catch(({ response }) => log(response.status, response.data))
      await platform.stop('orders', { drainMs: 9000 })
      await sleep(100)
      log(JSON.stringify(await redis.mGet(['written', 'unwritten'])), await redis.quit())
    })`,
}

const hosts = ['simulation', 'threads', ...(redisInstallation ? ['servers' as const] : [])] as const

test.each(hosts)('serves requests and shuts down on the %s host', async (host) => {
  const services = "{ app: {}, orders: {}, cache: { component: { kind: 'cache' } } }"
  const spec = { ...createProgramSpec(files, services, 8_000), host }
  const { result, texts } = await runProgram(supervisor, spec)
  expect(result).toMatchObject({ error: null, remarks: [] })
  expect(texts).toEqual(['201 {"id":"7","item":"Füller"}', '503 broken', '["yes",null] OK'])
})
