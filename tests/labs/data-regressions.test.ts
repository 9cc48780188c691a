/** Tests behavior of the data labs' reference code that no scenario of those labs reaches. */

import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

interface StepOptions {
  variant?: string
  knobs?: Record<string, string | number>
  faults?: readonly Fault[]
  /** The source text of properties that replace those of the lab's definition. */
  overrides?: string
  /** Code that is added to the top level of the service. */
  setup?: string
}

const reportingChecks = `import { sometimes } from 'orrery'
export default [
  sometimes('the response is reported', (run) => {
    const { outcome, result, error } = run.requests()[0]
    return { because: JSON.stringify(outcome === 'ok' ? result : { outcome, error }) }
  }),
]`

/**
 * Runs `steps` as a handler of a service and returns its result. The steps can use the service's
 * own declarations, `call` as `request`, `self` as `me`, `sleep` as `wait`, and `settle`, which
 * turns a rejection into its message.
 */
async function runSteps(id: string, service: string, steps: string, options: StepOptions = {}) {
  const { variant = 'pattern', knobs = {}, faults = [], overrides = '', setup = '' } = options
  const { files } = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
  const file = [variant, 'services/simulation', 'services']
    .map((folder) => `${folder}/${service}.ts`)
    .find((name) => name in files)!
  const lab = {
    id,
    files: {
      ...files,
      [file]: `${files[file]}${setup}
        import { call as request, handle as define, self as me, sleep as wait } from 'orrery'
        const settle = (promise) => promise.then(() => 'ok', (error) => error.message)
        define('test', async () => { ${steps} })`,
      'lab.ts': `${files['lab.ts']!.replace('export default lab({', 'const shipped = lab({')}
        import { burst as testBurst } from 'orrery'
        const testLoad = [testBurst({ to: '${service}', method: 'test', size: 1, startMs: 300 })]
        const test = scenario({ title: 'Test', about: 'Test', endMs: 8_000, load: testLoad })
        export default lab({ ...shipped, loadScale: {}, scenarios: { test }, ${overrides} })`,
      'checks.ts': reportingChecks,
      'exercises.ts': 'export default []',
    },
  }
  const spec = { lab, variant, scenario: 'test', seed: 1, knobs, faults }
  const { result } = await supervisor.run(spec).done
  expect([result.error, result.uncaught]).toEqual([null, []])
  return JSON.parse(result.checks[0]!.witness!.because)
}

describe('oltp-and-olap', () => {
  // Without the office's pipeline, only the test reads the change feed.
  const faults: Fault[] = [{ kind: 'pause', target: 'office', fromMs: 250, untilMs: 8_000 }]

  test('rejects a purchase of an unknown customer and credits its retries once', async () => {
    const steps = `
      const buy = () => request('till', 'buy', { id: 'a', customerId: 5_000, amount: 7 })
      const early = await settle(buy())
      await request('till', 'join', { id: 5_000, age: 30 })
      await buy()
      await buy()
      return [early, (await request('till', 'profile', { id: 5_000 })).points]`
    expect(await runSteps('oltp-and-olap', 'till', steps)).toEqual([
      expect.stringContaining('Customer 5000 does not exist'),
      7,
    ])
  })

  test('confirms overlapping retries', async () => {
    const steps = `
      void db.transaction((tx) =>
        tx.query('select from customers where id = 1 for update').then(() => wait(200)))
      await wait(50)
      const buy = () => settle(request('till', 'buy', { id: 'a', customerId: 1, amount: 7 }))
      const outcomes = await Promise.all([buy(), buy()])
      return [...outcomes, (await request('till', 'profile', { id: 1 })).points]`
    const options = { faults, overrides: 'database: { sessions: 4 }' }
    expect(await runSteps('oltp-and-olap', 'till', steps, options)).toEqual(['ok', 'ok', 8])
  })

  test('extracts a change although other customers change before every batch', async () => {
    const steps = `
      await db.query('update customers set age = 20 where id = 900')
      const ids = []
      let after = 1_000
      for (let batch = 0; batch < 2; batch++) {
        await db.query('update customers set visits = visits + 1 where id in (1, 2)')
        const changes = await readChanges(after, 2)
        ids.push(...changes.map(({ id }) => id))
        after = changes.at(-1).version
      }
      return ids`
    expect(await runSteps('oltp-and-olap', 'till', steps, { faults })).toContain(900)
  })

  test('returns the batch of a call that timed out without assigning more versions', async () => {
    const steps = `
      await db.query('update customers set age = 20 where id <= 30')
      const batches = [await readChanges(1_000, 10), await readChanges(1_000, 10)]
      const { rows } = await db.query('select count(*) from customers where is_dirty')
      return [...batches.map(({ length }) => length), rows[0].count]`
    expect(await runSteps('oltp-and-olap', 'till', steps, { faults })).toEqual([10, 10, 20])
  })
})

/** Defines `send`, which returns the status of a request to the courses service. */
const sendToCourses = `
  const send = (method, path, body) =>
    fetch('http://courses:3000' + path, { method, body: JSON.stringify(body) }).then((it) => it.status)`

describe('materialized-view', () => {
  const options = {
    variant: 'on-write',
    setup: sendToCourses,
    overrides: 'database: { sessions: 4 }',
  }
  const edit = "send('PATCH', '/reviews/1', { stars: 5 })"

  test('releases the refresh lock of a stalled transaction', async () => {
    const steps = `
      const stall = (tx) => tx.query('select pg_advisory_xact_lock(1)').then(() => wait(5_000))
      const stalled = settle(write(stall))
      await wait(100)
      return [await ${edit}, await stalled]`
    expect(await runSteps('materialized-view', 'courses', steps, options)).toEqual([
      204,
      expect.stringContaining('not queryable'),
    ])
  })

  test('stops waiting for a refresh lock that another program holds', async () => {
    const steps = `
      const hold = (tx) => tx.query('select pg_advisory_xact_lock(1)').then(() => wait(5_000))
      void transaction(hold)
      await wait(100)
      return settle(write(async () => {}))`
    expect(await runSteps('materialized-view', 'courses', steps, options)).toContain('lock timeout')
  })
})

test('materialized-view: an ID is rejected for another course or comment', async () => {
  const steps = `
    const review = { id: 900_000, course: 1, stars: 2, comment: 'Good' }
    const post = (changes) => send('POST', '/reviews', { ...review, ...changes })
    const first = await post({})
    await send('PATCH', '/reviews/' + review.id, { stars: 5 })
    return [first, await post({}), await post({ course: 2 }), await post({ comment: 'Bad' })]`
  const outcomes = await runSteps('materialized-view', 'courses', steps, { setup: sendToCourses })
  expect(outcomes).toEqual([201, 201, 409, 409])
})

test('materialized-view: an edit of a missing review fails', async () => {
  const steps = "return send('PATCH', '/reviews/900000', { stars: 5 })"
  expect(await runSteps('materialized-view', 'courses', steps, { setup: sendToCourses })).toBe(404)
})

/** Returns steps that post each body in turn and return the statuses. */
const postEach = (url: string, bodies: readonly object[]): string => `
  const statuses = []
  for (const body of ${JSON.stringify(bodies)})
    statuses.push((await fetch('${url}', { method: 'POST', body: JSON.stringify(body) })).status)
  return statuses`

test('orchestration: a workflow ID is rejected for another form', async () => {
  const form = { workflowId: 'w', email: 'a@example.com', paymentToken: 't', country: 'US' }
  const steps = postEach('http://signup:3000/signups', [form, form, { ...form, country: 'DE' }])
  expect(await runSteps('orchestration', 'signup', steps)).toEqual([202, 202, 409])
})

test('orchestration: the status decides whether a step has succeeded', async () => {
  const setup = "app.post('/status/:code', (c) => c.body(null, Number(c.req.param('code'))))"
  const steps = `
    const send = (code) => callStep({ name: 'step', url: 'http://signup:3000/status/' + code }, {})
    return [await send(204), await send(422), await settle(send(503))]`
  expect(await runSteps('orchestration', 'signup', steps, { setup })).toEqual([
    {},
    { rejected: 'Rejected' },
    expect.stringContaining('503'),
  ])
})

test('choreography: a conflicting or oversized form is rejected', async () => {
  const form = { id: 'c', email: 'a@example.com', version: 1, resume: 'sql' }
  const others = ['dutch', 'x'.repeat(100_000)].map((resume) => ({ ...form, resume }))
  const steps = postEach('http://candidate:3000/candidates', [form, form, ...others])
  expect(await runSteps('choreography', 'candidate', steps)).toEqual([202, 202, 409, 413])
})

test('cqrs-with-materialized-view: an ID is rejected for another review', async () => {
  const review = { id: 'r', courseId: 'course-01', stars: 5 }
  const steps = postEach('http://reviews:3000/reviews', [review, review, { ...review, stars: 1 }])
  expect(await runSteps('cqrs-with-materialized-view', 'reviews', steps)).toEqual([201, 201, 409])
})

test('pipes-and-filters: an upload does not wait for a silent broker', async () => {
  const faults: Fault[] = [
    { kind: 'partition', a: 'studio', b: 'broker', fromMs: 250, untilMs: 1_500 },
  ]
  const steps = postEach('http://studio:3000/videos', [{ videoId: 'v', audio: 'rain' }])
  expect(await runSteps('pipes-and-filters', 'studio', steps, { faults })).toEqual([503])
})

test('indexing: a sale whose ID is already stored is not confirmed as new', async () => {
  const steps = `
    const [sale] = (await db.query('select * from sales where id = 1')).rows
    const record = async (changes) => {
      const body = JSON.stringify({ ...sale, ...changes })
      return (await fetch('http://sales:3000/sales', { method: 'POST', body })).status
    }
    return [await record({}), await record({ amount: 1 }), await record({ id: 9_000_000 })]`
  expect(await runSteps('indexing', 'sales', steps)).toEqual([200, 422, 201])
})

describe('object-store', () => {
  test('replaces a corrupt replica before it confirms a write', async () => {
    const steps = `
      await db.query("insert into blobs values ('id', 'corrupt')")
      await request(me.instance, 'write', { id: 'id', data: 'intact' })
      return request(me.instance, 'read', { id: 'id' })`
    expect(await runSteps('object-store', 'disk', steps)).toBe('intact')
  })

  test('grows a file only at its end', async () => {
    // An uncommitted row with the same append ID delays the first append until the rollback.
    const steps = `
      const append = (id) => request('files', 'append', { path: 'f', id, data: id })
      const read = () => request('files', 'read', { path: 'f' })
      void settle(db.transaction(async (tx) => {
        await tx.query(\`insert into blocks (position, path, append_id, blob_id)
          overriding system value values (99, 'f', 'a', '')\`)
        await wait(600)
        throw new Error('Roll back.')
      }))
      await wait(100)
      const first = append('a')
      await wait(100)
      const second = append('b')
      await wait(200)
      const early = await read()
      await Promise.all([first, second])
      return [early, await read()]`
    const options = { overrides: 'database: { sessions: 4 }' }
    expect(await runSteps('object-store', 'files', steps, options)).toEqual(['', 'ab'])
  })

  test('appends a line that is a suffix of an earlier line, and skips a repeated one', async () => {
    const steps = `
      for (const id of ['11', '1', '11', '1']) await appendToObject({ id, text: id + ' done\\n' })
      return (await fetch(url)).text()`
    expect(await runSteps('object-store', 'logger', steps)).toBe('11 done\n1 done\n')
  })

  test('decodes keys and compares the entity tags of preconditions', async () => {
    const steps = `
      const put = async (key, headers) =>
        (await fetch('http://store/logs/' + key, { method: 'PUT', body: 'text', headers })).status
      return [
        await put('a', { 'if-none-match': '*' }),
        await put('%61', { 'if-none-match': '*' }),
        await put('a', { 'if-none-match': '"1"' }),
        await put('a', { 'if-none-match': '"11"' }),
        await put('a', { 'if-match': '"1", "2"' }),
        await put('a', { 'if-match': 'W/"3"' }),
        await put('a', { 'if-none-match': 'W/"3"' }),
        await put('%zz', {}),
        await put('a%00b', {}),
      ]`
    const statuses = [200, 412, 412, 200, 200, 412, 412, 400, 400]
    expect(await runSteps('object-store', 'logger', steps)).toEqual(statuses)
  })
})

test('availability: an SLO of 99.9% allows one failure in 1,000 requests', async () => {
  const promise = '{ ...shipped.knobs.promise, max: 100, step: 0.1, default: 99.9 }'
  const visitors = '{ ...shipped.knobs.visitors, step: 100, default: 1_000 }'
  const overrides = `knobs: { ...shipped.knobs, promise: ${promise}, visitors: ${visitors} }`
  expect(
    await runSteps('availability', 'shop', 'return getBudget().remaining', { overrides }),
  ).toBe(1)
})

test('lambda-architecture: the speed layer consumes a backlog in one poll', async () => {
  const steps = `
    await db.query("insert into clicks select n, n, 'viewer' from generate_series(1, 950) n")
    await wait(400)
    return (await request('speed', 'count', { cutoff: 0 })).consumed`
  expect(await runSteps('lambda-architecture', 'dataset', steps)).toBe(950)
})

test('lsm-tree: repeated writes of one key are flushed', async () => {
  const steps = `
    for (let value = 0; value < 9; value++) await write(['fig', value])
    return [manifest.flushedSeq, await get('fig')]`
  expect(await runSteps('lsm-tree', 'store', steps)).toEqual([8, 8])
})

test('lsm-tree: a write needs a string as its key', async () => {
  const steps = "return settle(request('store', 'put', { key: 7, value: 1 }))"
  expect(await runSteps('lsm-tree', 'store', steps)).toContain('must be a string')
})

test('mapreduce: a job needs at least one partition', async () => {
  const steps = `
    const job = { job: 'j', program: 'word-count', documents: [], partitions: 0 }
    return settle(request('master', 'run', job))`
  expect(await runSteps('mapreduce', 'master', steps)).toContain('positive integer')
})

test('mapreduce: an unknown coin is worth nothing, whatever its name', async () => {
  const steps = "return programs.get('coins').map('bag', 'dime constructor').map(([, n]) => n + 0)"
  expect(await runSteps('mapreduce', 'worker', steps)).toEqual([10, 0])
})

test('content-delivery-network: an entry omits the encoding of the origin’s response', async () => {
  const setup = `
    import { fetchFromOrigin } from './lib/http-cache.ts'
    app.get('/encoded', (c) => c.text('text', 200, { etag: '"1"', 'content-encoding': 'identity' }))`
  const steps = `
    const { headers } = await fetchFromOrigin(new Request('http://edge/encoded'))
    return ['etag', 'content-encoding', 'content-length'].filter((name) => headers.has(name))`
  expect(await runSteps('content-delivery-network', 'origin', steps, { setup })).toEqual(['etag'])
})

test('content-delivery-network: a HEAD request shares the entry of a GET request', async () => {
  const steps = `
    const [{ name }] = (await db.query(selectFiles)).rows
    const send = async (method) => {
      const response = await fetch('http://' + instances('edge')[0] + '/static/' + name, { method })
      return [response.headers.get('x-cache'), (await response.text()).length > 0]
    }
    return { head: await send('HEAD'), get: await send('GET') }`
  const setup = "import { instances } from 'orrery'"
  const result = await runSteps('content-delivery-network', 'origin', steps, { setup })
  expect(result).toEqual({ head: ['MISS', false], get: ['HIT', true] })
})

test.each([
  ['saga-orchestrated', 'orchestrator', 200],
  ['saga-choreographed', 'order', 202],
])('%s: an ID cannot be reused for another purchase', async (lab, service, accepted) => {
  const steps = `
    const statuses = []
    for (const change of [{}, { customer: 'c-2' }, { seat: 'A3' }, { price: 60 }, {}]) {
      const body = JSON.stringify({ id: 'p-1', customer: 'c-1', seat: 'A1', price: 50, ...change })
      statuses.push((await fetch('http://${service}:3000/purchases', { method: 'POST', body })).status)
    }
    return statuses`
  expect(await runSteps(lab, service, steps)).toEqual([accepted, 422, 422, 422, accepted])
})

test('wide-column-store: a search accepts a time in any time zone', async () => {
  const steps = `
    await request('telemetry', 'record', { sensor: 's1', at: '2025-12-02T06:00Z', celsius: 20 })
    const where = { sensor: 's1', date: '2025-12-02', at: '2025-12-02T08:00+02:00' }
    return (await request('telemetry', 'search', where)).rows.length`
  expect(await runSteps('wide-column-store', 'telemetry', steps)).toBe(1)
})

test('shop-evolution: an excessive quantity is rejected and does not block checkout', async () => {
  const steps = `
    const add = (id, quantity) =>
      settle(addItem({ id, customer: 'ann', product: 'kettle', cents: 6_000, quantity }))
    const outcomes = [await add('a', 400_000), await add('b', 99)]
    return [...outcomes, (await placeOrder(db, { orderId: 'o', customer: 'ann' })).total]`
  expect(await runSteps('shop-evolution', 'shop', steps, { variant: 'monolith' })).toEqual([
    expect.stringContaining('check constraint'),
    'ok',
    594_000,
  ])
})

test('shop-evolution: a total above the range of a 32-bit integer is stored', async () => {
  const steps = `
    await db.query(
      "insert into cart_items select n, 'ann', 'kettle', 99, 6000 from generate_series(1, 4000) n")
    await addItem({ id: 'a', customer: 'ann', product: 'car', cents: 30_000_000, quantity: 99 })
    return (await placeOrder(db, { orderId: 'o', customer: 'ann' })).total`
  const total = await runSteps('shop-evolution', 'shop', steps, { variant: 'monolith' })
  expect(total).toBe(5_346_000_000)
})

test('a view in views.ts receives the page accesses of the run', async () => {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'indexing')
  const scenario = (await supervisor.describe(lab)).lab!.scenarios[0]!.id
  const spec = { lab, variant: 'pattern', scenario, seed: 1, knobs: {}, faults: [], history: true }
  const { views } = await supervisor.run(spec).done
  expect(JSON.stringify(views)).toMatch(/"accesses":[1-9]/)
})
