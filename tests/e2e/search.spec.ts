/** Tests the fault search in the UI. */

import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('finds a failing crash, minimizes it, and opens its run', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.variant('naive')

  await page.keyboard.press('x')
  const dialog = page.getByRole('dialog', { name: 'Search for failures' })
  await dialog.getByLabel('order').check()
  await dialog.getByLabel('Maximum runs').fill('8')
  await dialog.getByRole('button', { name: 'Search' }).click()

  const found = dialog.getByRole('region', { name: 'Search results' })
  // The count includes three race tests.
  await expect(found).toContainText('11 runs')
  const tried = found.getByRole('region', { name: 'Tried', exact: true })
  await expect(tried.getByRole('rowheader')).toHaveText(['broker', 'database/order', 'order'])
  const notTried = found.getByRole('region', { name: 'Not tried' })
  await expect(notTried).toContainText('shipping: outside the selected services')
  await expect(notTried).toContainText('skipped because of the run limit')
  const finding = found.getByRole('listitem').filter({ hasText: 'every stored order is published' })
  await expect(finding.first()).toContainText(/(order|broker) crashes/)
  await expect(finding.first()).toContainText('no smaller case found in')

  await finding.first().getByRole('button', { name: /^Open/ }).click()
  await expect(dialog).toBeHidden()
  await panes.waitForRunEnd()
  await expect(page.getByRole('list', { name: /^History/ })).toContainText('crashes.')
  await expect(panes.checks.locator('li.failed').first()).toBeVisible()
})
