/**
 * Learners copy the labs' code into production. These tests send it the requests and the faults
 * that occur there but in none of the labs' scenarios.
 */

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Code } from '@connectrpc/connect'
import { codeToHttpStatus, codeToString } from '@connectrpc/connect/protocol-connect'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Fault, UserInput } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'

vi.setConfig({ testTimeout: 120_000 })

interface Experiment {
  endMs?: number
  inputs?: UserInput[]
  faults?: Fault[]
  knobs?: Record<string, number>
  /** Replacements in the files of the lab. */
  edits?: [file: string, find: string, put: string][]
  /** The source text of an expression that reads `run`, as a check does. */
  observe?: string
}

/** Runs the reference solution without the loads, the faults, and the checks of its scenarios. */
async function runLab(id: string, experiment: Experiment) {
  const { endMs = 3_000, inputs, faults, knobs = {}, edits = [], observe = 'null' } = experiment
  const files = { ...readLabFiles(labsFolder, id).files }
  for (const [file, find, put] of edits) {
    expect(files[file]).toContain(find)
    files[file] = files[file]!.replace(find, put)
  }
  files['lab.ts'] = `${files['lab.ts']!.replace('export default lab({', 'const shipped = lab({')}
    import { scenario as createScenario } from 'orrery'
    const test = createScenario({ title: 'Test', about: 'Test', endMs: ${endMs}, load: [] })
    export default lab({ ...shipped, scenarios: { test } })`
  files['checks.ts'] = `import { sometimes } from 'orrery'
    export default [sometimes('observed', (run) => ({ because: JSON.stringify(${observe}) }))]`
  files['exercises.ts'] = 'export default []'
  const spec = { lab: { id, files }, variant: 'pattern', scenario: 'test', seed: 1, knobs }
  const { result, trace } = await runWithTrace(supervisor, {
    ...spec,
    faults: faults ?? [],
    inputs: inputs ?? [],
  })
  expect(result.error).toBeNull()
  const responses = (result.inputs ?? []).map(({ response }) => response)
  return {
    responses,
    statuses: responses.map(({ status }) => status),
    logs: listLogLines(trace).join('\n'),
    observed: JSON.parse(result.checks[0]!.witness!.because),
  }
}

function send(atMs: number, to: string, method: string, json?: unknown): UserInput {
  const request = { kind: 'send', atMs, to, method } as const
  if (json === undefined) return request
  return { ...request, body: JSON.stringify(json), headers: { 'content-type': 'application/json' } }
}

const query = (atMs: number, to: string, sql: string): UserInput => ({
  kind: 'send',
  atMs,
  to,
  sql,
})

function crash(target: string, atMs: number, restartAfterMs: number): Fault {
  return { kind: 'crash', target, when: { atMs }, restartAfterMs }
}

const skipAuthentication: [file: string, find: string, put: string] = [
  'services/gateway.ts',
  `await authenticate(c.req.header('authorization'))`,
  `'user-1'`,
]

describe('queues', () => {
  test.each([
    ['transactional-outbox', 'services/lib/topology.ts', 50],
    ['reference-shop', 'services/lib/queues.ts', 49],
  ])('a consumer of %s exits if its queue has other arguments', async (id, file, limit) => {
    const changedLimit = `'x-delivery-limit': Date.now() < Date.UTC(2026, 0) + 900 ? ${limit} : 80`
    const { observed, logs } = await runLab(id, {
      edits: [[file, `'x-delivery-limit': ${limit}`, changedLimit]],
      faults: [crash('shipping', 1_000, 300)],
      observe: `run.events('crash').filter(({ instance }) => instance === 'shipping').length`,
    })
    expect(logs).toContain('406')
    expect(observed).toBeGreaterThan(1)
  })

  const form = { id: 'c1', email: 'c1@example.com', version: 1, resume: 'SQL' }
  const purchase = { id: 'p1', customer: 'c-1', seat: 'A1', price: 10 }
  test.each([
    ['choreography', 'provider', send(300, 'candidate', 'POST /candidates', form)],
    ['saga-choreographed', 'provider', send(300, 'order', 'POST /purchases', purchase)],
    [
      'pipes-and-filters',
      'translator',
      send(300, 'studio', 'POST /videos', { videoId: 'v1', audio: 'speech' }),
    ],
  ])('the retries of %s outlast an outage of 15 s', async (id, target, input) => {
    const { observed } = await runLab(id, {
      endMs: 20_000,
      inputs: [input],
      faults: [crash(target, 100, 15_000)],
      observe: `{
        deadLetters: run.events('deadLetter').length,
        isServed: run.calls('${target}').some(({ outcome }) => outcome === 'ok'),
      }`,
    })
    expect(observed).toEqual({ deadLetters: 0, isServed: true })
  })

  const series = 'from generate_series(1, 60) n'
  test.each([
    [
      'cqrs',
      'reviews',
      `insert into outbox (payload) select jsonb_build_object('order', n, 'product', 'lens',
        'author', 'a', 'text', '', 'version', 0, 'changedAtMs', 0) ${series}`,
      'delete from outbox',
    ],
    [
      'database-per-service',
      'checkout',
      `insert into outbox (payload)
       select jsonb_build_object('id', 'o' || n, 'item', 'lamp', 'amount', 1) ${series}`,
      'delete from outbox',
    ],
    [
      'polyglot-persistence',
      'catalogue',
      `insert into outbox (product_id) select 1 ${series}`,
      'delete from outbox',
    ],
    [
      'event-sourcing',
      'ledger',
      `insert into events (position, account, version, command_id, type, amount)
       select n, 'a' || n, 1, 'c', 'opened', 0 ${series}`,
      'insert into balances',
    ],
  ])('%s does not wait for the next poll after a full batch', async (id, to, sql, statement) => {
    const { observed } = await runLab(id, {
      inputs: [query(500, to, sql)],
      observe: `run.events('query').filter(({ name }) => name.startsWith('${statement}'))
        .map(({ atMs }) => atMs)`,
    })
    expect(observed).toHaveLength(60)
    expect(observed[50] - observed[49]).toBeLessThan(50)
  })

  test('partitioned-log reassigns the partitions of a stopped consumer at once', async () => {
    const movements = [...'abcdefghi'].map((id) => {
      return { id, account: id, kind: 'open', amount: 1, branch: 'north' }
    })
    const { observed } = await runLab('partitioned-log', {
      endMs: 8_000,
      faults: [{ kind: 'stop', target: 'ledger#1', atMs: 3_000, drainMs: 2_000 }],
      inputs: [send(4_500, 'bank', 'POST /movements', { movements })],
      observe: `run.table('ledger', 'accounts').length`,
    })
    expect(observed).toBe(movements.length)
  })
})

describe('repeated requests', () => {
  test('orchestration resumes a failed workflow', async () => {
    const form = { workflowId: 'w1', email: 'a@example.com', paymentToken: 't', country: 'US' }
    const { responses, observed } = await runLab('orchestration', {
      endMs: 7_000,
      faults: [crash('location', 100, 5_000)],
      inputs: [
        send(300, 'signup', 'POST /signups', form),
        send(5_600, 'signup', 'GET /signups/w1'),
        send(5_700, 'signup', 'POST /signups', form),
        send(6_700, 'signup', 'GET /signups/w1'),
      ],
      observe: `run.calls('payment').length`,
    })
    expect(responses[1]!.body).toContain('failed')
    expect(responses[3]!.body).toContain('completed')
    expect(observed).toBe(1)
  })

  test('scatter-gather starts the deadline of a report when it is confirmed', async () => {
    const { statuses, responses } = await runLab('scatter-gather', {
      endMs: 5_000,
      knobs: { offices: 3 },
      faults: [crash('broker', 100, 2_000)],
      inputs: [
        send(300, 'report', 'POST /reports', { id: 'r1' }),
        send(2_800, 'report', 'POST /reports', { id: 'r1' }),
        send(2_850, 'report', 'GET /reports/r1'),
        send(4_800, 'report', 'GET /reports/r1'),
      ],
    })
    expect(statuses).toEqual([503, 202, 200, 200])
    expect(JSON.parse(responses[3]!.body)).toMatchObject({ ready: true, missing: [] })
  })

  test('acid-transactions declines the duplicate of a declined transfer', async () => {
    const transfer = (atMs: number, id: string, from: string, to: string, amount: number) =>
      send(atMs, 'bank', 'POST /transfers', { id, from, to, amount })
    const { statuses } = await runLab('acid-transactions', {
      inputs: [
        transfer(300, 't1', 'ann', 'bob', 150),
        transfer(400, 't2', 'eve', 'ann', 100),
        transfer(500, 't1', 'ann', 'bob', 150),
        transfer(600, 't2', 'eve', 'ann', 100),
        transfer(700, 't3', 'eve', 'nobody', 100),
      ],
    })
    expect(statuses).toEqual([409, 201, 409, 200, 404])
  })

  test('shop-evolution finds the order of a repeated checkout with a numeric ID', async () => {
    const item = { customer: 'ann', id: 'i1', product: 'nord-kettle', quantity: 1 }
    const checkout = { customer: 'ann', orderId: 7 }
    const { responses } = await runLab('shop-evolution', {
      knobs: { tier: 500 },
      inputs: [
        send(500, 'gateway', 'add', item),
        send(1_500, 'gateway', 'checkout', checkout),
        send(2_000, 'gateway', 'checkout', checkout),
      ].map((input) => ({ ...input, headers: {} })),
    })
    expect(JSON.parse(responses[2]!.body)).toMatchObject({ id: '7' })
  })

  test('bounded-contexts recognizes a retry, a reused ID, and an unknown product', async () => {
    const order = { id: 'o1', sku: 'lamp', quantity: 1 }
    const { statuses } = await runLab('bounded-contexts', {
      inputs: [
        send(300, 'ordering', 'POST /orders', order),
        query(400, 'warehouse', `update stock set on_hand = 0 where sku = 'lamp'`),
        send(500, 'ordering', 'POST /orders', order),
        send(600, 'ordering', 'POST /orders', { ...order, sku: 'mug' }),
        send(700, 'ordering', 'POST /orders', { ...order, id: 'o2', sku: 'sofa' }),
      ],
    })
    expect(statuses).toEqual([201, 'ok', 201, 422, 404])
  })
})

describe('invalid requests', () => {
  const purchase = { id: 'p1', customer: 'c-1', seat: 'A1', price: 10 }
  test.each([
    ['saga-orchestrated', send(300, 'orchestrator', 'POST /purchases', { ...purchase, price: 0 })],
    [
      'saga-choreographed',
      send(300, 'order', 'POST /purchases', { ...purchase, seat: 'A'.repeat(1_000) }),
    ],
    ['circuit-breaker', send(300, 'checkout', 'POST /checkouts', { id: '注文', amount: 5 })],
  ])('%s responds with 400', async (id, input) => {
    expect((await runLab(id, { inputs: [input] })).statuses).toEqual([400])
  })

  test('partitioned-log refuses a movement that would block its partition', async () => {
    const movement = { id: 'm1', account: 'José', kind: 'open', amount: 1, branch: 'Main Street' }
    const changes = [
      { id: '\0' },
      { id: 'a'.repeat(3_000) },
      { note: '\0' },
      { amount: 2 ** 52 },
      {},
    ]
    const { statuses, observed } = await runLab('partitioned-log', {
      inputs: changes.map((change) =>
        send(500, 'bank', 'POST /movements', { movements: [{ ...movement, ...change }] }),
      ),
      observe: `run.table('ledger', 'accounts').length`,
    })
    expect(statuses).toEqual([400, 400, 400, 400, 202])
    expect(observed).toBe(1)
  })

  test('choreography refuses a form that it cannot store or answer', async () => {
    const form = { id: 'c1', email: 'ann@example.com', version: 1, resume: 'sql' }
    const changes = [
      { id: 'я'.repeat(3_000) },
      { email: '' },
      { resume: '\0' },
      { resume: '\ud83d' },
      {},
    ]
    const { statuses } = await runLab('choreography', {
      inputs: changes.map((change) =>
        send(500, 'candidate', 'POST /candidates', { ...form, ...change }),
      ),
    })
    expect(statuses).toEqual([400, 400, 400, 400, 202])
  })

  test('strangler-fig refuses an ID that the mover would skip, and an invalid address', async () => {
    const { statuses } = await runLab('strangler-fig', {
      inputs: [
        send(500, 'gateway', 'PUT /addresses/0', { address: '1 New Road' }),
        send(500, 'gateway', 'GET /addresses/abc'),
        send(500, 'gateway', 'PUT /addresses/1', {}),
        send(500, 'gateway', 'PUT /addresses/1', { address: { street: 'New Road' } }),
      ],
    })
    expect(statuses).toEqual([404, 404, 400, 400])
  })

  test('strangler-fig keeps saving after a cutover to an unknown system', async () => {
    const { statuses } = await runLab('strangler-fig', {
      inputs: [
        send(500, 'mover', 'POST /cutover', { from: 'monolith', to: 'address' }),
        send(2_000, 'gateway', 'PUT /addresses/1', { address: '1 New Road' }),
      ],
    })
    expect(statuses).toEqual([400, 200])
  })

  test('dead-letter-queue refuses invalid bodies', async () => {
    const { statuses } = await runLab('dead-letter-queue', {
      inputs: [
        { ...send(500, 'shop', 'POST /orders'), body: '{' },
        send(500, 'support', 'POST /redrives'),
        send(500, 'support', 'POST /redrives', { postalCodes: { 'o-1': {} } }),
      ],
    })
    expect(statuses).toEqual([400, 400, 400])
  })

  test('dead-letter-queue redrives a dead letter that it cannot correct', async () => {
    const { responses } = await runLab('dead-letter-queue', {
      inputs: [
        { kind: 'send', atMs: 300, to: 'broker', topic: 'orders', body: 'text', messageId: 'o-1' },
        send(2_000, 'support', 'POST /redrives', { postalCodes: { 'o-1': '10001' } }),
      ],
    })
    expect(responses[1]).toMatchObject({ status: 200, body: '{"redriven":["o-1"]}' })
  })

  test('stateless-services rejects and clears a cookie with a null character', async () => {
    const headers = { cookie: 'session=%00' }
    const { statuses } = await runLab('stateless-services', {
      inputs: [
        { ...send(500, 'shop', 'PUT /cart/items/1'), headers },
        { ...send(600, 'shop', 'DELETE /session'), headers },
      ],
    })
    expect(statuses).toEqual([401, 204])
  })

  test('async-api finds no job whose ID has a null character', async () => {
    const { statuses } = await runLab('async-api', {
      inputs: [send(500, 'reports', 'GET /jobs/%00')],
    })
    expect(statuses).toEqual([404])
  })

  test('api-gateway refuses a comment for a video ID that no route accepts', async () => {
    const comment = { videoId: 'no/video', text: 'Hello', revision: 1 }
    const { statuses } = await runLab('api-gateway', {
      edits: [skipAuthentication],
      inputs: [send(300, 'gateway', 'PUT /v1/comments/c1', comment)],
    })
    expect(statuses).toEqual([400])
  })

  test('api-gateway refuses a large body', async () => {
    const input = send(300, 'gateway', 'PUT /v1/comments/c1', { text: 'a'.repeat(17_000) })
    expect((await runLab('api-gateway', { inputs: [input] })).statuses).toEqual([413])
  })
})

describe('failed calls', () => {
  test('circuit-breaker reports a request that payments refuses, and stays closed', async () => {
    const { statuses, logs } = await runLab('circuit-breaker', {
      knobs: { failures: 1 },
      edits: [['services/lib/payments-client.ts', 'JSON.stringify(order)', `'{}'`]],
      inputs: [300, 400].map((atMs) =>
        send(atMs, 'checkout', 'POST /checkouts', { id: `o${atMs}`, amount: 5 }),
      ),
    })
    expect(statuses).toEqual([502, 502])
    expect(logs.match(/A charge needs an id/g)).toHaveLength(2)
  })

  test('dead-letter-queue responds with 503 if the broker does not confirm', async () => {
    const order = { id: 'o-1', street: '1 Main Street', postalCode: '10001' }
    const { statuses } = await runLab('dead-letter-queue', {
      endMs: 7_000,
      faults: [{ kind: 'partition', a: 'shop', b: 'broker', fromMs: 400, untilMs: 7_000 }],
      inputs: [send(500, 'shop', 'POST /orders', order)],
    })
    expect(statuses).toEqual([503])
  })

  test('gateway-aggregation fails if the price service responds with HTML', async () => {
    const { statuses, logs } = await runLab('gateway-aggregation', {
      edits: [['services/simulation/backend.ts', 'c.json(data)', `c.html('<h1>Maintenance</h1>')`]],
      inputs: [send(300, 'gateway', 'GET /pages/1')],
    })
    expect(statuses).toEqual([502])
    expect(logs).toContain('The body is not a JSON object.')
  })

  test('circuit-breaker charges a repeated order once', async () => {
    const { logs } = await runLab('circuit-breaker', {
      inputs: [300, 400].map((atMs) =>
        send(atMs, 'checkout', 'POST /checkouts', { id: 'o1', amount: 5 }),
      ),
    })
    expect(logs).toBe('Charged o1')
  })

  const order = send(300, 'shop', 'POST /orders', { id: 'o1', item: 'lens' })

  test('retry does not repeat a call to an invalid URL', async () => {
    const { statuses } = await runLab('retry', {
      endMs: 20_000,
      edits: [['services/shop.ts', 'INVENTORY_URL', 'MISSING_URL']],
      inputs: [order],
    })
    expect(statuses).toEqual([500])
  })

  test('retry logs the error of its last attempt', async () => {
    const faults = [crash('inventory', 100, 30_000)]
    const { statuses, logs } = await runLab('retry', { endMs: 20_000, faults, inputs: [order] })
    expect([statuses, logs]).toEqual([[502], 'The last attempt failed: ECONNREFUSED'])
  })

  test('backends-for-frontends logs a failed optional call', async () => {
    const { statuses, logs } = await runLab('backends-for-frontends', {
      faults: [crash('reviews', 100, 5_000)],
      inputs: [send(300, 'gateway', 'GET /mobile/categories/1')],
    })
    expect(statuses).toEqual([200])
    expect(logs).toContain('http://reviews/ratings')
  })

  test('gateway-aggregation limits a slow body, and logs failed optional calls', async () => {
    const server = createServer(({ url = '' }, response) => {
      if (url.startsWith('/price')) return void response.end('{"price":5}')
      if (url.startsWith('/stock')) return void response.writeHead(500).end()
      const drip = setInterval(() => response.write(' '), 20)
      const end = setTimeout(() => response.end('{"reviews":"late"}'), 10_000)
      response.on('close', () => [clearInterval(drip), clearTimeout(end)])
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => {
      server.close().closeAllConnections()
      warn.mockRestore()
      vi.unstubAllEnvs()
    })
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    vi.stubEnv('no_proxy', '127.0.0.1')
    for (const name of ['price', 'stock', 'reviews'])
      vi.stubEnv(`${name.toUpperCase()}_URL`, `${origin}/${name}`)
    const file = `${labsFolder}/gateway-aggregation/services/lib/product-page.ts`
    const { loadPage } = await import(file)

    expect(await loadPage(1, 2_000)).toEqual({ price: 5, stock: null, reviews: null })
    expect(warn.mock.calls.flat()).toEqual([
      expect.stringMatching(/stock.*500/),
      expect.stringMatching(/reviews.*timed out/),
    ])
  })
})

describe('proxies', () => {
  test('load-balancer replaces the address that a client claims', async () => {
    const { responses } = await runLab('load-balancer', {
      edits: [['services/server.ts', 'c.json({ page,', 'c.json({ ...c.req.header(), page,']],
      inputs: [
        { ...send(500, 'balancer', 'GET /pages/a'), headers: { 'x-forwarded-for': 'forged' } },
      ],
    })
    const headers = JSON.parse(responses[0]!.body)
    expect(headers['x-forwarded-for']).toMatch(/^\d+(\.\d+){3}$/)
    expect(headers['x-forwarded-host']).toMatch(/^balancer/)
  })

  test('strangler-fig passes on credentials and redirects', async () => {
    const route = `app.get('/account', (c) => c.redirect('/' + c.req.header('authorization')))`
    const { responses } = await runLab('strangler-fig', {
      edits: [['services/monolith.ts', '\nserve({', `\n${route}\nserve({`]],
      inputs: [{ ...send(500, 'gateway', 'GET /account'), headers: { authorization: 'ann' } }],
    })
    expect(responses).toMatchObject([{ status: 302, headers: { location: '/ann' } }])
  })
})

test('distributed-data-consistency publishes a customer that has the default version', async () => {
  const { statuses } = await runLab('distributed-data-consistency', {
    inputs: [
      query(300, 'customers', `insert into customers (id, mobile) values (77, '555-7777')`),
      send(2_000, 'cards', 'POST /customers/77/reminders'),
    ],
  })
  expect(statuses).toEqual(['ok', 200])
})

test('api-gateway returns the comments that follow the first page', async () => {
  const insert = `insert into comments (id, video_id, author, text)
    select 'c' || n, 'busy', 'user-2', 'Hello' from generate_series(101, 152) as n`
  const { responses } = await runLab('api-gateway', {
    edits: [skipAuthentication],
    inputs: [
      query(300, 'comments', insert),
      send(400, 'gateway', 'GET /v1/videos/busy/comments'),
      send(500, 'gateway', 'GET /v1/comments/c150/next'),
    ],
  })
  expect(JSON.parse(responses[1]!.body).at(-1).id).toBe('c150')
  expect(JSON.parse(responses[2]!.body)).toMatchObject([{ id: 'c151' }, { id: 'c152' }])
})

describe('request validation', () => {
  test.each([
    ['bounded-contexts', 'catalog', 'PUT /products/lamp'],
    ['bounded-contexts', 'ordering', 'POST /orders'],
    ['caching', 'shop', 'PUT /products/1'],
    ['database-per-service', 'checkout', 'POST /orders'],
    ['delivery-semantics', 'sender', 'POST /charges'],
    ['delivery-semantics', 'sender', 'POST /votes'],
    ['event-sourcing', 'ledger', 'POST /commands'],
    ['exchanges', 'shop', 'POST /orders'],
    ['idempotency', 'app', 'POST /top-ups'],
    ['message-queue', 'front', 'POST /orders'],
    ['polyglot-persistence', 'catalogue', 'PUT /prices/1'],
    ['polyglot-persistence', 'shop', 'PUT /carts/1'],
    ['publish-subscribe', 'order', 'POST /orders'],
    ['saga-orchestrated', 'orchestrator', 'POST /purchases'],
    ['transactional-outbox', 'order', 'POST /orders'],
  ])('%s rejects a malformed body at %s %s', async (id, to, method) => {
    const inputs = ['{', 'null', '{}'].map((body) => ({ ...send(300, to, method, {}), body }))
    expect((await runLab(id, { inputs, endMs: 1_000 })).statuses).toEqual([400, 400, 400])
  })

  test.each([
    ['transactional-outbox', 'order', 'quantity'],
    ['database-per-service', 'checkout', 'amount'],
  ])('%s tells a retry from another order with its ID', async (id, to, field) => {
    const inputs = [2, 2, 3].map((value, n) =>
      send(300 + 100 * n, to, 'POST /orders', { id: 'x-1', item: 'lens', [field]: value }),
    )
    expect((await runLab(id, { inputs })).statuses).toEqual([201, 200, 422])
  })

  test('a charge that the provider cannot store is rejected', async () => {
    const inputs = [2 ** 31, 100_000_000].map((amountCents, n) =>
      send(300, 'sender', 'POST /charges', { id: `c-${n}`, amountCents }),
    )
    const observe = `run.table('billing', 'charges').map(({ id }) => id)`
    const { statuses, observed } = await runLab('delivery-semantics', { inputs, observe })
    expect([statuses, observed]).toEqual([[400, 202], ['c-1']])
  })

  test('the ledger rejects an invalid time or position', async () => {
    const paths = ['/accounts/a?at=soon', '/accounts/a?at=2026-13-01T00:00:00Z', '/events?after=x']
    const inputs = paths.map((path) => send(300, 'ledger', `GET ${path}`))
    expect((await runLab('event-sourcing', { inputs })).statuses).toEqual([400, 400, 400])
  })
})

describe('RPC and REST', () => {
  const transfer = (atMs: number, from: number) =>
    send(atMs, 'bank', 'POST /bank.Bank/Transfer', { id: `t-${atMs}`, from, to: 1, cents: 5 })

  test('the bank rejects a payment to the payer, and reports an outage', async () => {
    const { statuses } = await runLab('rpc-and-rest', {
      inputs: [transfer(100, 1), transfer(600, 2), transfer(2_000, 2)],
      faults: [crash('database/bank', 500, 500)],
    })
    expect(statuses).toEqual([400, 503, 200])
  })

  test('HEAD leaves a cached movie in the cache', async () => {
    const inputs = [
      send(100, 'edge', 'GET /v2/movies/7'),
      send(200, 'catalog', 'DELETE /v2/movies/7'),
      send(300, 'edge', 'HEAD /v2/movies/7'),
      send(400, 'edge', 'GET /v2/movies/7'),
    ]
    expect((await runLab('rpc-and-rest', { inputs })).statuses).toEqual([200, 204, 404, 200])
  })

  test('the catalog limits a title and a body', async () => {
    const inputs = [200, 201, 20_000].map((length) =>
      send(100, 'catalog', 'POST /v2/movies', {
        title: 'x'.repeat(length),
        year: 2000,
        genre: 'a',
      }),
    )
    expect((await runLab('rpc-and-rest', { inputs })).statuses).toEqual([201, 400, 413])
  })
})

describe('the gateway of rpc-and-rest', () => {
  const pay = (body: string, index = 0): UserInput => ({
    kind: 'send',
    atMs: 100 + 400 * index,
    to: 'gateway',
    method: 'POST /v1/payments',
    headers: { 'content-type': 'application/json' },
    body,
  })
  const payment = '{"invoiceId": "9007199254740993", "from": 2}'

  test('keeps every digit of an ID, and pays an invoice once', async () => {
    const largest = '{"invoiceId": "9223372036854775807", "from": 2}'
    const bodies = [payment, payment, payment.replace('2}', '3}'), largest]
    const { responses, statuses, observed } = await runLab('rpc-and-rest', {
      inputs: bodies.map(pay),
      observe: `run.table('bank', 'transfers').map(({ id }) => id)`,
    })
    expect(statuses).toEqual([200, 200, 409, 404])
    expect(responses[0]!.body).toBe('{"invoiceId":"9007199254740993","cents":800}')
    expect(JSON.parse(responses[2]!.body).code).toBe('already_exists')
    expect(observed).toEqual(['invoice-9007199254740993'])
  })

  test('rejects a body that it cannot translate exactly, and does not call the bank', async () => {
    const ids = ['9007199254740993', '-9007199254740993', '9.007199254740993e15', '1.5', 'true']
    const quotedIds = ['9223372036854775808', '9007199254740993.5', '9.007199254740993e15', 'x']
    const bodies = [
      ...[...ids, ...quotedIds.map((id) => `"${id}"`)].map((id) => `{"invoiceId":${id},"from":2}`),
      ...['', '{', 'null', '[]', '{"form": 2}', '{"from": -1}', '{"from": 2, "from": 3}'],
    ]
    const { statuses, observed } = await runLab('rpc-and-rest', {
      inputs: [...bodies, ' '.repeat(20_000)].map((body) => pay(body)),
      observe: `run.calls('bank').length`,
    })
    expect(statuses).toEqual([...bodies.map(() => 400), 413])
    expect(observed).toBe(0)
  })

  test('sends its deadline, and hides the text of a server error', async () => {
    const { responses, observed } = await runLab('rpc-and-rest', {
      inputs: [payment, payment].map(pay),
      faults: [{ kind: 'drop', from: 'bank', to: 'gateway', nth: 1 }, crash('bank', 450, 500)],
      observe: `[
        run.calls('bank')[0].http.request.headers['connect-timeout-ms'],
        run.table('bank', 'transfers').length,
      ]`,
    })
    const message = 'The outcome of the call is unknown.'
    expect(responses.map(({ status, body }) => [status, JSON.parse(body)])).toEqual([
      [504, { code: 'deadline_exceeded', message }],
      [503, { code: 'unavailable', message }],
    ])
    expect(observed).toEqual(['300', 1])
  })

  test('maps every status code as the Connect library does', async () => {
    const codes = Object.values(Code).filter((code) => typeof code === 'number')
    const start = 'const { rows } ='
    const { responses } = await runLab('rpc-and-rest', {
      inputs: codes.map((code) => pay(`{"from": ${code}}`)),
      edits: [
        ['services/lib/invoice-service.ts', start, `throw new ConnectError('No.', from)\n${start}`],
      ],
    })
    expect(responses.map(({ status, body }) => [status, JSON.parse(body).code])).toEqual(
      codes.map((code) => [codeToHttpStatus(code), codeToString(code)]),
    )
  })
})

describe('the contract test of monolith-and-microservices', () => {
  async function listFailures(example: string, result: string): Promise<string[]> {
    const { responses } = await runLab('monolith-and-microservices', {
      inputs: [
        { kind: 'send', atMs: 100, to: 'pipeline', method: 'verify', body: '{"version":"v3"}' },
      ],
      faults: [{ kind: 'start', service: 'pipeline', atMs: 0 }],
      edits: [
        ['services/contracts/orders.ts', `{ shipmentId: 'shipment-1' }`, example],
        ['services/warehouse@v3.ts', 'return { parcelId }', result],
      ],
    })
    const { canRelease, failures } = JSON.parse(responses[0]!.body)
    expect(canRelease).toBe(failures.length === 0)
    return failures.map((failure: object) => Object.values(failure).join(', '))
  }

  test.each([
    ['return { id: "b", parcels: [{ kg: 2, extra: 1 }], extra: 1 }', []],
    ['return { parcels: [{ kg: 2 }] }', ['orders, ship.id, string, missing']],
    ['return { id: null, parcels: [{ kg: 2 }] }', ['orders, ship.id, string, null']],
    ['return { id: "b", parcels: [] }', ['orders, ship.parcels, array, empty array']],
    [
      'return { id: 1, parcels: [{ kg: 2 }, { kg: "2" }] }',
      ['orders, ship.id, string, number', 'orders, ship.parcels[1].kg, number, string'],
    ],
    ['return', [expect.stringMatching(/^orders, ship, object, /)]],
    ['throw new Error("No carrier")', [expect.stringMatching(/^orders, ship, .*No carrier/)]],
  ])('judges a provider that runs `%s`', async (result, failures) => {
    expect(await listFailures('{ id: "a", parcels: [{ kg: 1 }] }', result)).toEqual(failures)
  })
})
