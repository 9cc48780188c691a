import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('the edited file stays in view after a check and after the trace', async ({ orrery }) => {
  const page = await orrery.open('#reference-shop?layout=solve', {
    viewport: { width: 1280, height: 720 },
  })
  const app = new AppPageObject(page)
  const exercise = new ExercisePageObject(app, 'order-never-ships')
  const selected = page.locator('.solve-toolbar [aria-selected=true]')
  await exercise.enter()
  await exercise.grade()
  await expect(app.code.locator('.mark-value').first()).toBeVisible({ timeout: 60_000 })
  await expect(selected).toHaveText('lib/saga.ts')
  await expect(selected).toBeInViewport({ ratio: 0.98 })

  await page.getByRole('button', { name: 'Trace', exact: true }).click()
  const next = page.locator('.solve-moment').getByRole('button', { name: 'Next service' })
  await next.click()
  await next.click()
  await expect(selected).toHaveText('provider.ts')
  await page.getByRole('button', { name: 'Back to my code' }).click()
  await expect(selected).toHaveText('lib/saga.ts')
  await expect(selected).toBeInViewport({ ratio: 0.98 })
})
