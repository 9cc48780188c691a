import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('the edited file stays in view after a check and after the trace', async ({ orrery }) => {
  const page = await orrery.open('#reference-shop?exercise=order-never-ships', {
    viewport: { width: 1280, height: 720 },
  })
  const app = new AppPageObject(page)
  const exercise = new ExercisePageObject(app, 'order-never-ships')
  const selected = page.locator('.solve-toolbar [aria-selected=true]')
  await exercise.enter()
  await exercise.grade()
  await page.getByRole('button', { name: 'Show the values of the failed run' }).click()
  await expect(app.code.locator('.mark-value').first()).toBeVisible()
  await expect(selected).toHaveText('payment.ts')
  await page.getByRole('tab', { name: 'lib/saga.ts' }).click()
  await expect(selected).toBeInViewport({ ratio: 0.98 })

  await page.getByRole('button', { name: 'Trace', exact: true }).click()
  await page.getByRole('option', { name: /^provider/ }).click()
  await expect(selected).toHaveText('provider.ts')
  await page.getByRole('tab', { name: 'Code', exact: true }).click()
  await expect(selected).toHaveText('lib/saga.ts')
  await expect(selected).toBeInViewport({ ratio: 0.98 })
})

test('an incident does not open at its cause, and the menu lists its files', async ({ orrery }) => {
  const page = await orrery.open('#reference-shop?exercise=charged-twice', {
    viewport: { width: 1280, height: 720 },
  })
  const app = new AppPageObject(page)
  const tabs = page.locator('.solve-toolbar .tabs')
  await new ExercisePageObject(app, 'charged-twice').enter()
  await expect(tabs.getByRole('tab', { selected: true })).toHaveText('ordering.ts')
  await page.getByRole('button', { name: 'Files', exact: true }).click()
  await page.getByRole('menuitem', { name: 'lib/saga.ts' }).click()
  await expect(tabs.getByRole('tab', { name: 'lib/saga.ts', selected: true })).toBeInViewport({
    ratio: 0.98,
  })
})
