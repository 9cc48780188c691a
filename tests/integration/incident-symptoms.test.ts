/** Runs every shipped incident, and tests the moment on which Trace and Data open. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { findSymptomRow } from '../../app/analysis/story/find-symptom-row.ts'
import { resolveStartingCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { runWithTrace } from '../support/traced-run.ts'

const patterns = path.join(repositoryRoot, 'patterns')

/** The lab, the incident, the event that shows its symptom, and the second in which it occurs. */
const symptoms: readonly [string, string, string, number][] = [
  ['acid-transactions', 'transfers-freeze', 'customers reject POST /transfers', 4],
  ['caching', 'product-page-stays-down', 'shoppers reject GET /products/:id', 2],
  ['dns-load-balancing', 'shop-unreachable', 'visitors reject open', 3],
  ['idempotency', 'cards-charged-repeatedly', 'billing resume POST /charges', 2],
  ['load-balancer', 'site-is-down', 'balancer fail GET /pages/:id', 2],
  ['load-balancer', 'sudden-errors', 'balancer fail GET /pages/:id', 1],
  ['reference-shop', 'charged-twice', 'payment resume POST /charges', 2],
  ['reference-shop', 'order-never-ships', 'payment nack payment.payment.charge', 2],
  ['reference-shop', 'lamp-for-ten-dollars', 'payment resume POST /charges', 2],
  ['service-registry', 'evening-orders-fail', 'shoppers reject order', 4],
  ['transactional-outbox', 'orders-stop-shipping', 'shipping nack shipping', 2],
]

test('every shipped incident has an expected symptom', () => {
  const count = listLabIds(patterns)
    .flatMap((id) => Object.values(readLabFiles(patterns, id).files))
    .flatMap((text) => text.match(/title: 'Incident: /g) ?? []).length
  expect(symptoms).toHaveLength(count)
})

test.for(symptoms)('%s/%s opens on "%s"', async ([labId, id, expected, second]) => {
  const lab = readLabFiles(patterns, labId)
  const description = (await supervisor.describe(lab)).lab!
  const exercise = description.exercises.find((candidate) => candidate.id === id)!
  const { variant, scenario, check } = exercise
  const code = resolveStartingCode(lab.files, exercise).overrides
  const spec = { lab, variant, scenario, exercise: id, code, seed: 1, knobs: {} }
  const { trace, result } = await runWithTrace(supervisor, spec)
  const row = findSymptomRow(trace, result.checks, check?.id)!
  const { service } = trace.lane(trace.instance(row))
  expect(`${service} ${trace.kindName(row)} ${trace.name(row)}`).toBe(expected)
  expect(Math.floor(trace.time(row) / 1e6)).toBe(second)

  const passed = result.checks.filter(({ held }) => held)
  expect(findSymptomRow(trace, passed, check?.id)).toBeUndefined()
})
