/** Tests that each protection of the shop prevents its own harm under the same faults. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import type { ArchitectureData, Fault } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'reference-shop')

test.each([
  // The unique index still prevents a second order.
  ['without-key', 'checkouts-accepted'],
  ['without-outbox', 'orders-finish'],
  ['without-inbox', 'shipments'],
  ['without-compensation', 'stock'],
  ['without-breaker', 'provider-backlog'],
  ['without-cache', 'fast-pages'],
])('%s fails only the check %s', async (variant, check) => {
  const spec = { lab, variant, scenario: 'bad-day', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.checks.filter(isCheckViolated).map(({ id }) => id)).toEqual([check])
})

test('a relay that gives each publication a new ID ships an order twice', async () => {
  const outbox = lab.files['services/lib/outbox.ts']!
  const listFailures = async (messageId: string) => {
    const code = { 'lib/outbox.ts': outbox.replace('row.message_id', messageId) }
    const spec = { lab, variant: 'pattern', scenario: 'relay-crash', seed: 1, knobs: {}, code }
    const { result } = await supervisor.run(spec).done
    expect(result.error).toBeNull()
    return result.checks.filter(isCheckViolated).map(({ id }) => id)
  }
  expect(await listFailures('row.message_id')).toEqual([])
  expect(await listFailures('crypto.randomUUID()')).toEqual(['shipments'])
})

test('a refused connection in a consumer is not reported as a bug', async () => {
  const faults = [{ kind: 'crash', target: 'provider', when: { atMs: 300 } }] as const
  const spec = { lab, variant: 'pattern', scenario: 'one-order', seed: 1, knobs: {}, faults }
  const { result } = await supervisor.run(spec).done
  expect([result.error, result.uncaught, result.checks.filter(isCheckViolated)]).toEqual([
    null,
    [],
    [],
  ])
})

test('the figure shows the command that waits while the payment service is down', async () => {
  const listLabels = async (faults: Fault[]) => {
    const spec = { lab, variant: 'pattern', scenario: 'one-order', seed: 1, knobs: {}, faults }
    const { views } = await supervisor.run({ ...spec, history: true }).done
    const { routes } = (views![0] as { data: ArchitectureData }).data
    return routes[0]!.hops.filter(({ to }) => to === 'payment').map(({ label }) => label)
  }
  expect(await listLabels([])).toEqual(['payment.charge'])
  expect(
    await listLabels([
      { kind: 'crash', target: 'payment', when: { atMs: 200 }, restartAfterMs: 1_000 },
    ]),
  ).toEqual(['Queued: charge', 'payment.charge'])
})

test('a repeated checkout gets its order while the cart service is down', async () => {
  const faults = [
    { kind: 'crash', target: 'cart', when: { atMs: 450 }, restartAfterMs: 1_700 },
  ] as const
  const spec = { lab, variant: 'pattern', scenario: 'bad-day', seed: 1, knobs: {}, faults }
  const { result } = await supervisor.run(spec).done
  expect([result.error, result.checks.filter(isCheckViolated)]).toEqual([null, []])
})

test('an acknowledgment before the handler leaves orders unfinished', async () => {
  const file = 'services/lib/consumer.ts'
  const source = lab.files[file]!.replace('channel.ack(message)', '').replace(
    'await handler(',
    'channel.ack(message)\nawait handler(',
  )
  const edited = { ...lab, files: { ...lab.files, [file]: source } }
  const spec = { lab: edited, variant: 'pattern', scenario: 'bad-day', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.checks.filter(isCheckViolated).map(({ id }) => id)).toContain('orders-finish')
})
