/** Tests the checks that compare several runs of a lab. */

import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('evaluates comparisons on request and opens one of their runs', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#gateway-aggregation?variant=pattern')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.run()

  const { checks } = panes
  await checks.getByRole('button', { name: 'run comparisons' }).click()
  const claim = checks.getByRole('listitem').filter({ hasText: 'a third of the calls' })
  await expect(claim).toContainText('phone 3')
  await expect(claim).toContainText('gateway 1')

  await claim.getByRole('button', { name: 'open phone' }).click()
  // The opened run has different comparisons, which have not been evaluated yet.
  await expect(checks.getByRole('button', { name: 'run comparisons' })).toBeVisible()
})
