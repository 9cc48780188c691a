/** Runs a sample lab on real servers. No test asserts a duration. */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { createRealSupervisor, runOrreryCli } from '../support/build.ts'
import { requires, requiresPosix } from '../support/prerequisites.ts'
import { runWithTrace } from '../support/traced-run.ts'
import {
  type ExistingServers,
  hasServers,
  serverTestTimeoutMs,
  startExistingServers,
} from './existing-servers.ts'
import { sampleLab } from './sample-lab.ts'

vi.setConfig({ testTimeout: serverTestTimeoutMs, hookTimeout: serverTestTimeoutMs })

let supervisor: Supervisor
beforeAll(() => {
  supervisor = createRealSupervisor()
})
afterAll(() => supervisor.close())

async function run(changes: Partial<RunSpec>) {
  const base = { lab: sampleLab, variant: 'pattern', scenario: 'orders', seed: 1, knobs: {} }
  const { done, trace } = await runWithTrace(supervisor, { ...base, host: 'servers', ...changes })
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const findRows = (kind: number) => rows.filter((row) => trace.kind(row) === kind)
  return { ...done, trace, rows, findRows }
}

/** A run has a fixed length, so on a busy machine it is repeated with a much slower clock. */
async function runToCompletion(changes: Partial<RunSpec>) {
  const first = await run(changes)
  const isComplete = first.result.error === null && first.result.checks.every(({ held }) => held)
  const outcome = isComplete ? first : await run({ ...changes, timeScale: 25 })
  expect(outcome.result.error).toBeNull()
  expect(outcome.result.checks.map(({ held }) => held)).toEqual([true, true])
  return outcome
}

describe.runIf(requiresPosix())('before a run starts', () => {
  test.each<[string, NonNullable<RunSpec['faults']>[number], string]>([
    [
      'a database crash',
      { kind: 'crash', target: 'database/shop', when: { atMs: 1 } },
      'Database and disk faults are not supported on real servers',
    ],
    [
      'a dropped broker message',
      { kind: 'drop', from: 'shop', to: 'broker', nth: 1 },
      'an AMQP connection cannot lose a single message',
    ],
  ])('rejects %s', async (_name, fault, message) => {
    const { result } = await run({ faults: [fault] })
    expect(result).toMatchObject({
      events: 0,
      error: { message: expect.stringContaining(message) },
    })
  })

  test('rejects a partitioned log', async () => {
    const { code, error } = await runOrreryCli('run', 'consensus', '--host', 'servers')
    expect([code, error]).toEqual([1, expect.stringContaining('is a partitioned log')])
  })

  test('explains a missing RabbitMQ installation', async () => {
    vi.stubEnv('ORRERY_RABBITMQ', '/no/such/folder')
    const { code, error } = await runOrreryCli('run', 'exchanges', '--host', 'servers')
    vi.unstubAllEnvs()
    expect([code, error]).toEqual([1, expect.stringContaining('not found in “/no/such/folder”')])
  })
})

describe.runIf(requires(hasServers, 'PostgreSQL and RabbitMQ servers'))(
  'on existing servers',
  () => {
    let servers: ExistingServers
    beforeAll(async () => {
      servers = await startExistingServers()
    })
    afterAll(() => servers?.stop())

    test('runs HTTP, SQL, pg, exchanges, and dead letters, and records a causal trace', async () => {
      const outcome = await runToCompletion({ serverUrls: servers.urls, history: true })
      const { result, trace, rows, findRows, changes } = outcome
      expect(result).toMatchObject({ host: 'servers', fingerprint: '' })
      expect(result.tables.shop!.orders![1]).toEqual({ n: 2, price: 20, tags: ['new'], sizes: [2] })
      expect(result.tables.stock!.rejected).toEqual([{ n: 4, because: 'out of stock' }])
      expect(changes.filter(({ table }) => table === 'reserved')).toHaveLength(3)
      expect(findRows(EventKind.nack)).toHaveLength(3)
      expect(rows.filter((row) => trace.parent(row) >= row)).toEqual([])
      for (const row of findRows(EventKind.deliver)) {
        expect(trace.kind(trace.parent(row))).toBe(EventKind.accept)
        expect(trace.kind(trace.parent(trace.parent(row)))).toBe(EventKind.publish)
      }
    })

    test('redelivers after SIGKILL, and applies pauses, partitions, and duplicates', async () => {
      const { trace, findRows } = await runToCompletion({
        serverUrls: servers.urls,
        faults: [
          { kind: 'crash', target: 'stock', when: { side: 'after', point: 'query', nth: 1 } },
          { kind: 'pause', target: 'stock', fromMs: 0, untilMs: 900 },
          { kind: 'partition', a: 'shop', b: 'broker', fromMs: 0, untilMs: 600 },
          { kind: 'duplicate', from: 'shop', to: 'broker', nth: 2 },
        ],
      })
      const [crash] = findRows(EventKind.crash)
      const deliveries = findRows(EventKind.deliver)
      const interrupted = deliveries.findLast((row) => row < crash!)!
      const redelivered = deliveries.find((row) => row > crash!)!
      expect(trace.payload(redelivered)).toEqual(trace.payload(interrupted))
      expect(trace.value(redelivered)).toBe(trace.value(interrupted) + 1)
      expect(trace.time(findRows(EventKind.accept)[0]!)).toBeGreaterThanOrEqual(600_000)
      expect(trace.time(deliveries[0]!)).toBeGreaterThanOrEqual(900_000)
      expect(findRows(EventKind.duplicate)).toHaveLength(1)
    })

    test('gives service code no privileges on the server and no access to the host', async () => {
      const code = `import { db, log } from 'orrery'
const denied = (error) => error.code
log(await db.query("select pg_read_file('PG_VERSION')").then(() => 'read', denied))
const { rows } = await db.query("select '{}'::jsonb as json, now() as at")
log(rows instanceof Array, rows[0].json instanceof Object, rows[0].at instanceof Date)
`
      const { trace, findRows } = await run({
        serverUrls: servers.urls,
        code: { 'stock.ts': code },
        knobs: { seconds: 1 },
      })
      expect(findRows(EventKind.log).map((row) => trace.payload(row))).toEqual([
        '42501',
        'true true true',
      ])
    })

    test('explains each unusable server without revealing the password', async () => {
      const { amqp, postgres } = servers.urls
      const findError = async (serverUrls: NonNullable<RunSpec['serverUrls']>) => {
        const { result } = await run({ serverUrls: { amqp, postgres, ...serverUrls } })
        expect(JSON.stringify(result)).not.toContain('s3cret')
        expect(result.events).toBe(0)
        return result.error?.message
      }
      expect(await findError({ amqp: amqp.replace(/:\w+@/, ':s3cret@') })).toMatch(
        /^RabbitMQ at amqp:\/\/127\.0\.0\.1:\d+ refused the login/,
      )
      expect(await findError({ amqp: `${amqp}/missing` })).toContain('Check that the virtual host')
      expect(await findError({ postgres: servers.formatPostgresUrl('nobody:s3cret') })).toMatch(
        /^PostgreSQL at .* refused the login/,
      )
      expect(
        await findError({ postgres: `${servers.formatPostgresUrl('a:s3cret')}-gone` }),
      ).toMatch(/^Could not connect to PostgreSQL/)
      expect(await findError({ postgres: servers.formatPostgresUrl('visitor:s3cret') })).toMatch(
        /Grant it CREATEDB and CREATEROLE/,
      )
    })

    test.each([
      [
        'a connection limit',
        ['set_vhost_limits', '{"max-connections": 2}'],
        ['clear_vhost_limits'],
        /closed a connection: 530 .*connection limit \(2\)/,
      ],
      [
        'a missing permission',
        ['set_permissions', 'orrery', '^orrery_', '^orrery_', '^orrery_'],
        ['set_permissions', 'orrery', '.*', '.*', '.*'],
        /closed a channel: 403 .*amq\.default.* needs all permissions/,
      ],
      [
        'a disk alarm',
        ['set_disk_free_limit', '100000GB'],
        ['set_disk_free_limit', '50MB'],
        /blocked publishing: low on disk/,
      ],
    ])(
      'stops with the reason of the broker after %s',
      { tags: 'slow' },
      async (_name, apply, undo, reason) => {
        await servers.controlBroker(...apply)
        const { result } = await run({ serverUrls: servers.urls, knobs: { seconds: 60 } })
        await servers.controlBroker(...undo)
        expect(result.error?.message).toMatch(reason)
      },
    )

    test('does not crash a broker that it did not start', async () => {
      const faults = [{ kind: 'crash', target: 'broker', when: { atMs: 1 } }] as const
      const { result } = await run({ serverUrls: servers.urls, faults })
      expect(result.error?.message).toContain('Remove --amqp')
    })

    test('has removed everything that these runs created', async () => {
      expect(await servers.listRunResources()).toEqual([])
    })
  },
)
