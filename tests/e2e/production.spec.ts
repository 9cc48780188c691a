import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1366, height: 768 } })

test('Trace lists the chunks of a response below its call', async ({ orrery }) => {
  const page = await orrery.open('#server-push?variant=sse&scenario=gateway-crash&seed=1&event=1')
  await new AppPageObject(page).waitForRunEnd()
  const trace = page.getByRole('region', { name: 'Trace', exact: true })
  await trace.getByRole('button', { name: /^Followed request/ }).click()
  await page.getByText(/^Background [1-9]/).click()
  await page.getByRole('option').filter({ hasText: 'Timer in phone 1' }).first().click()
  const chunks = trace.getByRole('table', { name: /chunks/ })
  for (let steps = 0; steps < 30 && !(await chunks.isVisible()); steps++)
    await page.keyboard.press('F11')
  await expect(chunks).toContainText(/200 OK, headers.*"id":"m1".*: heartbeat/)
})
