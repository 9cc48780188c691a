import { expect, test } from 'vitest'
import type { LabRevision } from './lab-revision.ts'
import { chooseRevisionByNames, type RequestedNames } from './match-names.ts'

const released = `
  await db.migrate('create table outbox (id int, sent_at timestamptz); create table stock (id int)')
  handle('placeOrder', () => publish('order.created', metric.count('stored')))`
const rewritten = `
  import amqp from 'amqplib'
  await db.migrate('create table outbox (id int)')
  // The stock is stored elsewhere.
  app.post('/orders', () => channel.publish('orders', 'order.created'))`
const revisions: LabRevision[] = [
  {
    revision: 2,
    simulation: null,
    files: { 'services/order.ts': rewritten, 'services/simulation/browser.ts': '' },
  },
  {
    revision: 1,
    simulation: 6,
    files: { 'services/order.ts': released, 'services/browser.ts': '' },
  },
]
const crashBefore = (point: string): RequestedNames => ({
  faults: [{ kind: 'crash', target: 'order', when: { side: 'before', point, nth: 1 } }],
})

test.each<[RequestedNames, number]>([
  [{ query: 'select id from outbox' }, 2],
  [{ query: "select sent_ms from messages where name = 'order.created'" }, 1],
  [{ query: 'select * from unknown_table' }, 2],
  [{ query: 'select * from "order".stock' }, 1],
  [{ query: 'select sent_at from outbox' }, 1],
  [{ query: "select * from metrics where name = 'order.stored'" }, 1],
  [{ query: "select * from calls where method = 'placeOrder'" }, 1],
  [crashBefore('publish'), 2],
  [crashBefore('publish:order.created'), 1],
  [crashBefore('publish:orders'), 2],
  [crashBefore('handle:placeOrder'), 1],
  [{ services: ['browser'] }, 2],
])('%j selects revision %i', async (names, revision) => {
  const { chosen } = await chooseRevisionByNames(revisions, names, async () => null)
  expect(chosen.revision).toBe(revision)
})
