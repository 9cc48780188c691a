/** Verifies that answers and commands from release 0.6.0 work after a lab has been rewritten. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Exercise } from '../../app/model/sdk/orrery.d.ts'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { resolveExerciseEdits } from '../../app/simulation/judging/exercise/exercise-folder.ts'
import { runOrreryCli } from '../support/build.ts'
import { getReleasedRevision, readReleasedLab } from '../support/released-lab.ts'

/** Returns whether a released solution passes, and the revision that graded it. */
async function gradeReleasedSolution(lab: string, id: string, file: string, variant: string) {
  const { files } = readReleasedLab(lab)
  const exercise = { id, editable: [file] } as unknown as Exercise
  const { start, solution } = resolveExerciseEdits(files, exercise)
  const code = buildAnswerCode(files, { id, variant, ...(start && { start }) }, solution)
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-released-answer-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
  writeFileSync(path.join(folder, file), code[file]!)
  const { out, error } = await runOrreryCli('exercise', lab, id, '--code', folder, '--json')
  const { solved, revision = /archived revision (\d+)/.exec(error)?.[1] } = JSON.parse(out)
  return [solved, Number(revision)]
}

test.each([
  ['delivery-semantics', 'keep-the-id', 'sender.ts'],
  ['dead-letter-queue', 'one-label-per-order', 'fulfilment.ts'],
  ['publish-subscribe', 'catch-up', 'notification.ts'],
  ['monolith-and-microservices', 'release-alone', 'warehouse@v2.ts'],
  ['bounded-contexts', 'show-agreed-prices', 'lib/order-model.ts'],
  ['scale-up-and-out', 'remove-local-state', 'machine.ts', 'stateless'],
  ['stateless-services', 'sign-out-everywhere', 'shop.ts'],
  ['retry', 'add-jitter', 'shop.ts', 'in-step'],
  ['circuit-breaker', 'three-good-trials', 'lib/circuit-breaker.ts'],
  ['load-balancer', 'remove-a-dead-server', 'lib/health-check.ts'],
  ['scale-cube', 'choose-the-key', 'router.ts', 'naive'],
  ['strangler-fig', 'route-the-next-feature', 'gateway.ts'],
  ['observability', 'join-the-trace', 'shipping.ts'],
  ['mapreduce', 'backup-tasks', 'lib/policy.ts'],
  ['rpc-and-rest', 'retry-the-payment', 'shop.ts'],
  ['pagination', 'fix-the-cursor', 'payments.ts'],
  ['materialized-view', 'schedule-the-refresh', 'lib/ratings.ts'],
  ['text-search', 'analyze-the-query', 'lib/search.ts'],
  ['availability', 'try-the-other-server', 'shop.ts', 'naive'],
  ['lsm-tree', 'read-the-latest', 'lib/read.ts'],
  ['server-push', 'catch-up', 'lib/stream.ts'],
  ['wide-column-store', 'key-the-stories', 'lib/schema.ts'],
  ['exchanges', 'ask-for-returns', 'shop.ts'],
  ['indexing', 'largest-sales', 'lib/indexes.ts'],
  ['eventual-consistency', 'session-guarantees', 'replica.ts'],
  ['distributed-data-consistency', 'choose-owner-or-copy', 'lib/texts.ts'],
  ['partitioned-log', 'order-by-branch', 'bank.ts'],
  ['saga-orchestrated', 'add-compensations', 'lib/steps.ts'],
  ['saga-choreographed', 'cancel-the-order', 'order.ts'],
  ['redundancy', 'restart-the-timer', 'node.ts'],
  ['rolling-deployment', 'write-both-columns', 'shop@v2.ts'],
  ['blue-green-deployment', 'switch-back', 'deployer.ts'],
  ['message-queue', 'honest-no', 'front.ts'],
  ['sharding', 'find-the-owner', 'lib/partitioner.ts', 'one-position'],
  ['replication', 'wait-for-a-follower', 'lib/write.ts'],
  ['polyglot-persistence', 'charge-the-real-price', 'shop.ts'],
  ['event-sourcing', 'replay-until', 'lib/event-store.ts'],
  ['cqrs', 'connect-the-models', 'reviews.ts'],
  ['caching', 'delete-on-write', 'lib/write-path.ts', 'ttl-only'],
  ['transactional-outbox', 'repair-the-relay', 'order.ts'],
  ['reference-shop', 'charged-twice', 'payment.ts'],
  ['idempotency', 'one-key-per-top-up', 'app.ts'],
  ['database-per-service', 'keep-the-contract', 'checkout.ts'],
])('the released solution of %s/%s passes', async (lab, id, file, variant = 'pattern') => {
  expect(await gradeReleasedSolution(lab, id, file, variant)).toEqual([
    true,
    getReleasedRevision(lab),
  ])
})

test.each([
  ['choreography', 'continue-the-chain', 'jobs.ts'],
  ['pipes-and-filters', 'connect-the-encoder', 'encode.ts'],
])('an SDK answer to %s/%s uses the last revision before the port', async (lab, id, file) => {
  expect(await gradeReleasedSolution(lab, id, file, 'pattern')).toEqual([true, 3])
})

test('a query of a removed table uses the revision that has it', async () => {
  const query = 'select count(*) from shipping.stock'
  const { out, error } = await runOrreryCli('sql', 'transactional-outbox', query, '--csv')
  expect(out).toBe('count\n3\n')
  expect(error).toContain('Using archived revision 3')
})

test('a crash point that names a released topic still fires', async () => {
  const when = { side: 'after', point: 'publish:order.created', nth: 2 }
  const fault = JSON.stringify({ kind: 'crash', target: 'order', when })
  const { out } = await runOrreryCli('run', 'transactional-outbox', '--fault', fault, '--watch')
  expect(out).toMatch(/crash +after publish:order\.created 2/)
})
