/** Real clients use a live lab, and each run replays identically. */

import { readFileSync } from 'node:fs'
import { createClient } from '@redis/client'
import { describe, expect, test } from 'vitest'
import { formatPythonConsumer } from '../../app/analysis/inputs/shell-commands.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import { type Replay, replayToRunSpec } from '../../app/analysis/replay/replay-format.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { formatPythonSubscriber } from '../../renderer/screens/live/python-subscriber.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { requires } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'
import { hasClients, python, runShell } from './run-shell.ts'
import { serveLab } from './serve-lab.ts'

const outbox = readLabFiles(labsFolder, 'transactional-outbox')
const placeOrder = (url = '', id = 'mine-1') =>
  runShell(`curl -si ${url}/orders -d '{"id":"${id}","item":"lens","quantity":2}'`)

async function repeat(file: string, changes: Partial<RunSpec> = {}) {
  const spec = replayToRunSpec(parseReplay(readFileSync(file, 'utf8')) as Replay, outbox) as RunSpec
  return (await supervisor.run({ ...spec, ...changes }).done).result
}

describe.runIf(requires(hasClients, 'curl, psql, redis-cli, and pika'))(
  'a live lab',
  { timeout: 300_000 },
  () => {
    test('serves curl and psql, and judges the recording until a client gets another answer', async () => {
      const lab = await serveLab(outbox.id)
      const psql = (sql: string) => runShell(`psql -X ${lab.postgres.order}`, sql)
      expect(await placeOrder(lab.http.order)).toContain('201 Created')
      expect(await psql('\\dt\n\\d orders')).toMatch(
        /outbox +\| table.*quantity +\| integer.*orders_pkey/s,
      )
      expect(
        await psql(`select abs(extract(epoch from now()) - ${Date.now() / 1000}) < 300 as is_now`),
      ).toMatch(/^ t$/m)
      expect(await psql("select pg_read_file('postgresql.conf')")).toMatch(
        /ERROR: +permission denied/,
      )
      expect(await psql('select 1 \\gdesc\nselect 7 * 6')).toMatch(/integer.*42/s)
      expect(await psql('\\l\n\\l+ ship*')).toMatch(/order\n shipping\n\(2 rows\).*\(1 row\)/s)
      expect(await psql('begin;\nselect 1;\n\\! sleep 1\ncommit;')).not.toContain('WARNING')
      const blocking = psql('begin;\nlock table outbox;\n\\! sleep 5\ncommit;')
      await lab.waitFor(/order is blocked while your transaction is open/)
      expect(await blocking).toMatch(/WARNING: +order is blocked/)
      await lab.stop()

      const same = await repeat(lab.file)
      expect(same.checks).toHaveLength(7)
      expect(same.checks.filter(({ held }) => !held)).toEqual([])
      const edited = await repeat(lab.file, {
        code: { 'order.ts': outbox.files['services/order.ts']!.replaceAll('201', '202') },
      })
      expect(edited.live?.divergence?.title).toBe('POST /orders')
      expect(edited.checks.filter(({ judged }) => judged)).toEqual([])
    })

    test('streams server-sent events to curl until it leaves or the server crashes', async () => {
      const lab = await serveLab('server-push', '--variant', 'sse', '--set', 'gateways=1')
      const listen = (options: string) =>
        runShell(`curl -sN ${options} '${lab.http.gateway}/messages?user=eve'; echo "exit $?"`)
      for (const id of ['a', 'b'])
        await runShell(
          `curl -s ${lab.http.gateway}/send -d '{"id":"${id}","to":"eve","text":"hi"}'`,
        )
      const events = await listen("-m 5 -H 'Last-Event-ID: 1'")
      expect(events).toMatch(/^data: \{"id":"b".*\nid: 2\n\n: heartbeat\n.*exit 28\n$/s)
      await lab.waitFor(/the client closed the connection/)
      const cut = listen('-m 60 -G -d again=1')
      await lab.waitFor(/again=1/)
      await lab.type('crash gateway')
      expect(await cut).toMatch(/exit 18\n$/)
      await lab.stop()
    })

    test('lets pika consume a queue across a pause that outlasts its heartbeats', async () => {
      const lab = await serveLab(outbox.id)
      await lab.type('crash shipping')
      const program = formatPythonConsumer(`${lab.amqp}?heartbeat=1`, 'shipping').replace(
        'delivery_tag)',
        '$&; connection.close()',
      )
      const consumed = runShell(python, program)
      await lab.waitFor(/consume the queue shipping/)
      await lab.type('pause')
      await runShell('sleep 13')
      await lab.type('resume')
      await placeOrder(lab.http.order)
      expect(await consumed).toMatch(/^\{.*"mine-1".*\}\n$/)
      await lab.stop()
      const shipped = (await repeat(lab.file)).checks.find(
        ({ id }) => id === 'every-stored-order-shipped',
      )
      expect(shipped).toMatchObject({
        judged: false,
        witness: { because: expect.stringContaining('shipping was down') },
      })
    })

    test('gives the example subscriber a copy, and lists its delivery and its mistake', async () => {
      const lab = await serveLab(outbox.id)
      await runShell(python, formatPythonSubscriber(lab.amqp, 'order'))
      await lab.waitFor(/closed your program's channel: NOT_FOUND/)
      const consumed = runShell(python, `${formatPythonSubscriber(lab.amqp, 'orders')}    break\n`)
      await lab.waitFor(/consume the queue/)
      await placeOrder(lab.http.order)
      expect(await consumed).toMatch(/^order\.created \{.*"mine-1"/)
      await lab.waitFor(/received a message with the routing key ..order.created/)
      await lab.stop()
    })

    test('serves redis-cli and node-redis', async () => {
      const lab = await serveLab('caching')
      const [url = ''] = Object.values(lab.redis)
      const commands = 'SET a "b c"\nMULTI\nINCR n\nGET a\nEXEC\nMONITOR\n'
      expect(await runShell(`redis-cli --no-auth-warning -u ${url}`, commands)).toMatch(
        /^OK\nOK\nQUEUED\nQUEUED\n1\nb c\n.*MONITOR/,
      )
      for (const RESP of [2, 3] as const) {
        const client = await createClient({ url, RESP }).connect()
        const subscriber = await client.duplicate().connect()
        const heard: string[] = []
        await subscriber.subscribe('news', (text) => heard.push(text))
        await Promise.all([
          client.hSet('h', 'ok', 'é\\"\n'),
          client.zAdd('z', { score: 1.5, value: 'x' }),
          client.publish('news', 'hello'),
        ])
        expect(await client.hGetAll('h')).toEqual({ ok: 'é\\"\n' })
        expect(await client.zRangeWithScores('z', 0, -1)).toEqual([{ score: 1.5, value: 'x' }])
        await expect.poll(() => heard, { timeout: 10_000 }).toEqual(['hello'])
        client.destroy()
        subscriber.destroy()
      }
      await lab.stop()
      expect(readFileSync(lab.file, 'utf8')).not.toContain(new URL(url).password)
    })

    test('passes a binary body to the service', async () => {
      const lab = await serveLab(outbox.id)
      const body = String.raw`printf '{"id":"a\xff","item":"lens","quantity":2}'`
      expect(await runShell(`${body} | curl -s ${lab.http.order}/orders --data-binary @-`)).toBe(
        '{"id":"a\ufffd"}',
      )
      await lab.stop()
    })

    test('refuses strangers and large inputs, and records none of them', async () => {
      const lab = await serveLab('caching')
      const [url = ''] = Object.values(lab.http)
      const getStatus = (flags: string, input = '') =>
        runShell(`curl -s -o /dev/null -w '%{http_code}' ${flags}`, input)
      for (const header of [
        'Host: other.example',
        'Origin: http://localhost:1',
        'Sec-Fetch-Site: same-site',
      ])
        expect(await getStatus(`${url} -H '${header}'`)).toBe('403')
      expect(await getStatus(`${url} -H 'Connection: upgrade' -H 'Upgrade: websocket'`)).toBe('501')
      expect(await getStatus(`${url} -d @-`, 'x'.repeat(30_000))).toBe('413')
      const mistype = (address = '') => address.replace('@', 'x@')
      expect(
        await runShell(`psql ${mistype(Object.values(lab.postgres)[0])} -c 'select 1'`),
      ).toContain('password authentication failed')
      expect(await runShell(`redis-cli -u ${mistype(Object.values(lab.redis)[0])} ping`)).toContain(
        'WRONGPASS',
      )
      expect(await runShell(python, formatPythonConsumer(mistype(lab.amqp), 'a'))).toContain(
        'ACCESS_REFUSED',
      )
      expect(
        await getStatus(
          `${url.replace('127.0.0.1', 'localhost')} -b other=app -H 'Authorization: Bearer s3cr'`,
        ),
      ).toBe('404')
      await lab.waitFor(/outside the lab: authorization/)
      await lab.stop()
      const [{ inputs }] = JSON.parse(readFileSync(lab.file, 'utf8')).faults
      expect(inputs).toMatchObject([{ method: 'GET /' }, { kind: 'stop' }])
      expect(inputs[0].headers.authorization).toBe('Bearer placeholder-1')
      expect(inputs[0].headers).not.toHaveProperty('cookie')
      expect(await getStatus(url)).toBe('000')
    })

    test("opens only the storefront's page to links, and does not warn about its login", async () => {
      const lab = await serveLab('reference-shop')
      const followLink = (target: string) =>
        runShell(
          `curl -s -o /dev/null -w '%{http_code}' ${lab.page}${target} -H 'Sec-Fetch-Site: same-site' -H 'Sec-Fetch-Mode: navigate' -H 'Sec-Fetch-Dest: document'`,
        )
      expect(await followLink('/')).toBe('200')
      for (const target of ['/login.json', '/cart']) expect(await followLink(target)).toBe('403')
      const { token } = JSON.parse(await runShell(`curl -s ${lab.page}/login.json`))
      expect(
        await runShell(`curl -si ${lab.page}/cart -H 'Authorization: Bearer ${token}'`),
      ).toContain('200 OK')
      expect(await lab.stop()).not.toContain('credential')
      expect(JSON.stringify(lab.activity)).not.toContain('credential')
    })

    test('stops during an endless query, and keeps the earlier inputs', async () => {
      const lab = await serveLab(outbox.id)
      await placeOrder(lab.http.order)
      const endless = runShell(
        `psql ${lab.postgres.order}`,
        'select 1;\ndo $$ begin loop end loop; end $$',
      )
      await lab.waitFor(/select 1/)
      await runShell('sleep 2')
      expect(await lab.stop()).toContain('The lab did not respond')
      await endless
      expect((await repeat(lab.file)).tables.order?.orders).toMatchObject([{ id: 'mine-1' }])
    })
  },
)
