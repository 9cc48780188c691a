import { beforeAll, describe, expect, test } from 'vitest'
import { findOriginOfEvent } from '../../app/analysis/stepping/choose-step.ts'
import { describeStep } from '../../app/analysis/stepping/describe-step.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import {
  countRouteEffects,
  describeCrashOutcome,
} from '../../renderer/panes/trace/crash-outcome.ts'
import { buildRouteOutline, findNextEntryStep } from '../../renderer/panes/trace/route-outline.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { record } from '../stepping/record.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const sink = `import { handle, subscribe } from 'orrery'
let calls = 0
subscribe('orders', () => {})
handle('take', () => { if (calls++ === 0) throw new Error('busy'); return 7 })`

async function outlineFirstRequest(source: string, app = '{}') {
  const files = {
    'app.ts': `import { call, db, every, handle, publish } from 'orrery'\n${source}`,
    'sink.ts': sink,
  }
  const spec = createProgramSpec(files, `{ app: ${app}, sink: { cpuMs: { take: 2 } } }`)
  return outlineRun(spec)
}

async function outlineRun(spec: RunSpec, nth = 0) {
  const { run, steps, trace, requests } = await record(supervisor, spec)
  const route = run.getRoute(requests[nth]!)
  const outline = buildRouteOutline(run, route)
  const { entries, events } = outline
  return {
    ...{ run, route, outline, steps, trace },
    effects: countRouteEffects(run, outline),
    readLine: (step: number) =>
      steps.lines(steps.site(step).file)[steps.site(step).line - 1]!.trim(),
    stops: entries.flatMap(({ kind, title, text }) =>
      kind === 'client' ? [] : `${title}: ${text}`,
    ),
    deliveries: [...events].filter((row) => trace.kindName(row) === 'deliver').length,
  }
}

test('describes a retry and the responses of a handler with declared CPU time', async () => {
  const { stops } = await outlineFirstRequest(`handle('go', async () => {
  try { return await call('sink', 'take') } catch { return await call('sink', 'take') }
})`)
  expect(stops).toEqual([
    'app: Calls take on sink, which fails',
    'sink: Throws Error: busy',
    'app: Calls take on sink again',
    'sink: Returns 7',
  ])
})

test('includes only its own message from an outbox without a trace context', async () => {
  const source = `await db.migrate('create table outbox (id serial primary key)')
handle('go', () => db.query('insert into outbox default values'))
every(500, async () => {
  for (const { id } of (await db.query('select id from outbox order by id')).rows) {
    await publish('orders', { id })
    await db.query('delete from outbox where id = $1', [id])
  }
})`
  const { stops, deliveries } = await outlineFirstRequest(source, '{ database: true }')
  expect(stops[0]).toBe('app: Inserts a row into outbox')
  expect(stops[1]).toMatch(/^app · relay: Publishes to orders/)
  expect(deliveries).toBe(1)
})

test('says what a dual write loses in a crash', async () => {
  const lab = readLabFiles('patterns', 'transactional-outbox')
  const spec = { lab, variant: 'naive', scenario: 'crash-between', seed: 1, knobs: {} }
  const before = await outlineRun({ ...spec, withoutScenarioFaults: true }, 4)
  const { outline, effects, route, steps, readLine } = await outlineRun(spec, 4)
  expect(outline.entries.at(-1)!.text).toBe('Fails (order crashed: connection lost)')
  const publication = route.steps.find((step) => readLine(step).startsWith('channel.publish'))!
  expect(describeStep(steps, publication)).toMatch(/^buffered, not yet sent/)
  expect(describeCrashOutcome(before.effects, effects)).toMatchInlineSnapshot(
    `"The request fails. The shipping service never receives order.created. The table processed gains 0 rows instead of 1. The table shipments gains 0 rows instead of 1."`,
  )
})

describe('an order in the shop', () => {
  const lab = readLabFiles('patterns', 'reference-shop')
  const spec = { lab, variant: 'pattern', scenario: 'one-order', seed: 1, knobs: {} }
  let shop: Awaited<ReturnType<typeof outlineRun>>
  beforeAll(async () => {
    shop = await outlineRun(spec)
  }, 120_000)

  test('is the request that the end of the run opens', () => {
    const { run, route, trace } = shop
    expect(findOriginOfEvent(run, trace.count, false)).toBe(route.origin)
  })

  test('has stops that open in ascending order on the statements that they describe', () => {
    const { route, outline, readLine } = shop
    const visits = outline.entries.filter(({ kind }) => kind === 'code')
    expect(visits.map(({ step }) => findNextEntryStep(route, outline, step))).toEqual([
      ...visits.slice(1).map(({ step }) => step),
      undefined,
    ])
    expect(
      visits
        .slice(7, 19)
        .map(({ title, text, step }) => `${title}: ${text}\n  ${readLine(step).slice(0, 60)}`)
        .join('\n'),
    ).toMatchInlineSnapshot(`
      "ordering: Reads idempotency_keys
      Calls GET /cart on cart
        const response = await fetch(\`\${process.env.CART_URL}/cart\`,
      cart: Reads prices and lines
      Returns HTTP 200
        const { rows } = await pool.query(
      ordering: Inserts rows into idempotency_keys, orders, and outbox
      Publishes stock.reserve to shop
      Publishes order.placed to shop
        const order = await insertOrder(tx, customerId, cart, reques
      my-orders: Inserts a row into summaries
        await pool.query(
      inventory: Inserts rows into inbox, stock_events, and outbox
      Publishes stock.reserved to shop
        await tx.query(
      ordering: Inserts rows into inbox and outbox
      Changes status and version in orders
      Publishes payment.charge to shop
        const order = await changeStatus(tx, orderId, 'placed', 'res
      payment: Reads payments
      Calls POST /charges on provider
        const response = await fetch(\`\${process.env.PROVIDER_URL}/ch
      provider: Inserts a row into charges
      Returns HTTP 201
        const { rows } = await pool.query(
      payment: Inserts rows into payments and outbox
      Publishes payment.charged to shop
        const inserted = await tx.query(
      ordering: Inserts rows into inbox and outbox
      Changes status and version in orders
      Publishes order.confirmed to shop
        const order = await changeStatus(tx, orderId, 'reserved', 'c
      cart: Deletes a row from lines
        await pool.query('delete from lines where line_id = any($1)'
      my-orders: Changes status and version in summaries
        await pool.query("
    `)
  })

  test('is stepped through one consumer at a time, without the shared modules', () => {
    const { route, steps, trace } = shop
    const path: number[] = []
    for (let at = route.steps[0]; at !== undefined; at = route.move(at, 'next')) path.push(at)
    expect(path.filter((step) => steps.site(step).isShared)).toEqual([])
    expect(path.slice(1).map((step) => route.move(step, 'back'))).toEqual(path.slice(0, -1))
    const services = path.map((step) => trace.lane(steps.lane(step)).name)
    expect(
      services.filter((name, at) => name !== services[at - 1]).join(' '),
    ).toMatchInlineSnapshot(
      `"gateway catalog gateway cart discounts cart gateway ordering cart ordering gateway inventory my-orders ordering payment provider payment ordering cart shipping my-orders billing ordering my-orders"`,
    )
  })

  test('is charged once after a crash at the charge, and no other work interferes', async () => {
    const { outline, trace, effects } = shop
    const event = [...outline.events].find((row) => trace.name(row) === 'POST /charges')!
    const crash = {
      kind: 'crash',
      target: 'payment',
      when: { event },
      restartAfterMs: 200,
    } as const
    const crashed = await outlineRun({ ...spec, faults: [crash] })
    expect(describeCrashOutcome(effects, crashed.effects)).toMatchInlineSnapshot(
      `"The payment service receives payment.charge again. The provider service receives POST /charges again. The tables charges and payments still get only one row each."`,
    )
    expect(crashed.stops.filter((stop) => stop.startsWith('provider'))).toEqual([
      'provider: Inserts a row into charges\nReturns HTTP 201',
      'provider: Changes nothing in charges\nReturns HTTP 201',
    ])
    expect(crashed.route.interferences.size).toBe(0)
  })
})
