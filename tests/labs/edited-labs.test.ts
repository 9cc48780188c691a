/** Tests that checks and figures tell the truth about honest mistakes and harmless rewrites. */

import { expect, test } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

async function runEdited(
  id: string,
  scenario: string,
  [file, from, to]: [string, string, string],
  variant = 'pattern',
) {
  const lab = readLabFiles(labsFolder, id)
  const original = resolveVariantFiles(lab.files, variant)![file]!
  expect(original).toContain(from)
  const code = { [file]: original.replaceAll(from, () => to) }
  const spec = { lab, variant, scenario, seed: 1, knobs: {}, code, history: true }
  const { result, views = [] } = await supervisor.run(spec).done
  const failed = result.checks.filter(({ judged, held }) => judged && !held).map((it) => it.id)
  return { failed, view: views[0]!, drawn: JSON.stringify(views[0]) }
}

test('a breaker that never closes fails the checks of its probe', async () => {
  const { failed } = await runEdited('circuit-breaker', 'outage', [
    'lib/circuit-breaker.ts',
    "transitionTo('closed')",
    "transitionTo('open')",
  ])
  expect(failed).toEqual(expect.arrayContaining(['probe-decides-state', 'breaker-closes']))
})

test('the capacity of an edited bucket is labeled as a setting', async () => {
  const { view } = await runEdited('rate-limiting', 'bursts', [
    'lib/token-bucket.ts',
    'Math.min(burst',
    'Math.min(limit',
  ])
  expect(view).toMatchObject({ data: { store: { max: 5, isSetting: true } } })
})

test('a wrong search on the ring does not change the shard key', async () => {
  const { drawn } = await runEdited('sharding', 'twelve', ['lib/partitioner.ts', '>=', '<='])
  expect(drawn).toContain('key: customer')
  expect(drawn).not.toContain('hash ring')
})

test('a rewritten query still shows whose posts a feed pulls', async () => {
  const { drawn } = await runEdited('feed-fan-out', 'celebrity-post', [
    'lib/lists.ts',
    'where author = $1',
    'where $1 = author',
  ])
  expect(drawn).toContain('"pulled":["Star"]')
})

test('a reworded log line still reaches the collector', async () => {
  const { failed } = await runEdited('sidecar', 'killed', [
    'checkout.ts',
    'Confirmed order',
    'Order confirmed:',
  ])
  expect(failed).toEqual([])
})

test('a ledger without deduplication fails even if only an opening repeats', async () => {
  const { failed } = await runEdited('partitioned-log', 'reader-dies', [
    'ledger.ts',
    'inserted.rowCount === 0',
    'inserted.rowCount === null',
  ])
  expect(failed).toContain('openings-are-accepted')
})

test.each([
  ['PUT', 'resources'],
  ['DELETE', 'replay'],
])('a %s that returns 200 instead of 204 passes', async (_method, scenario) => {
  const { failed } = await runEdited('rpc-and-rest', scenario, [
    'catalog.ts',
    'c.body(null, rowCount === 1 ? 204 : 404)',
    'c.json({ changed: rowCount === 1 }, rowCount === 1 ? 200 : 404)',
  ])
  expect(failed).toEqual([])
})
