/** Tests the views that labs declare, which appear next to the map. */
import { readFile } from 'node:fs/promises'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { findClippedElements } from './layout.ts'
import { AppPageObject } from './panes.ts'

test('a lab view follows the playhead and can be hidden and exported', async ({ orrery }) => {
  orrery.preferTourDone()
  const page = await orrery.open('#rate-limiting?scenario=edge&variant=naive&seed=1&event=5', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  await panes.waitForRunEnd()
  const view = page.getByRole('region', { name: 'Requests that reach the API' })
  await panes.timeBar.press('End')
  await expect(view).toContainText('Over the limit: 100 in 5 s')
  await expect(view.getByRole('img').first()).toHaveAccessibleName(
    /From 0 to 5 s: 50\. From 5 s to 10 s: 50\./,
  )
  await panes.timeBar.press('Home')
  await expect(view).not.toContainText('Over the limit')
  await panes.timeBar.press('End')

  expect(await findClippedElements(page)).toEqual([])
  expect(await findAxeViolations(page, { within: '.lab-view-pane', isStrict: true })).toEqual([])

  await page.getByRole('button', { name: /^(Save|Export) Lab view/i }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: /SVG/ }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toContain('50/50')

  await page.getByRole('button', { name: 'Hide the lab view' }).press('Enter')
  await expect(view).toBeHidden()
  await expect(page.getByRole('button', { name: 'Show the lab view' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(view).toContainText('Over the limit')
})

test('a clock fault can be added in the dialog', async ({ orrery }) => {
  orrery.preferTourDone()
  const page = await orrery.open('#rate-limiting?scenario=edge&variant=naive&seed=1&event=5', {
    viewport: { width: 1440, height: 900 },
  })
  const panes = new AppPageObject(page)
  await panes.waitForRunEnd()
  await page.getByRole('button', { name: 'Experiment' }).click()
  await page.getByRole('button', { name: 'Add a fault…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Add a fault' })
  await dialog.getByRole('combobox', { name: 'Fault type' }).click()
  await page.getByRole('option', { name: 'Skew the clock' }).click()
  await dialog.getByRole('textbox', { name: /^Step/ }).fill('-2500')
  await dialog.getByRole('textbox', { name: /^Drift/ }).fill('-200')
  await page.keyboard.press('Tab')
  await page.keyboard.press('ControlOrMeta+Enter')
  await panes.waitForRunEnd()
  await expect(
    page.getByText(/steps back by 2\.5\ss and starts to run 200 ppm slow/).first(),
  ).toBeVisible()
})

test('a history view marks the operation that cannot be placed', async ({ orrery }) => {
  orrery.preferTourDone()
  const page = await orrery.open('#replication?scenario=reload&variant=naive&seed=1&event=5', {
    viewport: { width: 1440, height: 900 },
  })
  const panes = new AppPageObject(page)
  await panes.waitForRunEnd()
  await page.getByRole('combobox', { name: 'Lab view' }).click()
  await page.getByRole('option', { name: 'History of reads and writes' }).click()
  const view = page.getByRole('region', { name: 'History of reads and writes' })
  await panes.timeBar.press('End')
  await expect(view).toContainText(/Not linearizable: “read .*” cannot be placed\./)
  await expect(view.getByRole('img', { name: /no valid order includes it/ })).toBeVisible()
  await expect(view).toContainText('1. write')
  expect(await findAxeViolations(page, { within: '.lab-view-pane', isStrict: true })).toEqual([])
  await panes.timeBar.press('Home')
  await expect(view).not.toContainText('Not linearizable')
})
