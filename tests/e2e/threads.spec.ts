/** Tests runs on real threads. */
import { clipped } from './layout.ts'
import { Panes } from './panes.ts'
import { expect, test } from './window.ts'

test('labels a run on real threads as measured and steps through it', async ({
  context,
  orrery,
}) => {
  orrery.preferTourDone()
  const page = await context.newPage()
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(`${await orrery.start()}#response-time`)
  const panes = new Panes(page)
  await panes.opened()
  await page.keyboard.press('k')
  const host = page.getByRole('button', { name: /^Runs on:/ })
  await expect(host).toHaveAccessibleName('Runs on: Simulation')
  await host.click()
  await page.getByRole('menuitemradio', { name: /Real threads/ }).click()
  await expect(host).toHaveAccessibleName('Runs on: Real threads')
  // This scenario takes one second of wall-clock time.
  await panes.scenario('Two requests at one instant')
  await page.keyboard.press('ControlOrMeta+Enter')
  await panes.finished()
  await expect(panes.bar).toContainText('Measured on this machine')
  const { of } = await panes.event()
  expect(of).toBeGreaterThan(10)
  await panes.away()
  await page.keyboard.press('Escape')
  await panes.show('Charts')
  await expect(page.locator('.chart-measured')).toContainText('Measured on this machine')
  expect(await clipped(page)).toEqual([])
  await panes.timeBar.press('Home')
  await expect.poll(async () => (await panes.event()).at).toBe(1)
  await panes.timeBar.press('End')
  await expect.poll(async () => (await panes.event()).at).toBe(of)
})
