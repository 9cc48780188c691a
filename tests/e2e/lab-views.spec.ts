/** Tests the figures that labs declare. */
import { readFile } from 'node:fs/promises'
import { findTextProblems } from '../figures/find-text-problems.ts'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('a figure waits for a prediction, follows the scrubber, and can be saved', async ({
  orrery,
}) => {
  const page = await orrery.open('', { viewport: { width: 1280, height: 720 } })
  const figure = page.locator('figure.figure-pane')
  await expect(figure.getByRole('img')).toContainText('5of 40 admitted')
  await page.getByRole('link', { name: 'Read about rate limiting' }).click()

  const lesson = page.getByRole('article', { name: 'Lesson' })
  await expect(figure.getByRole('img')).toHaveAccessibleName(/^The whole burst reaches the API/)
  await lesson.getByText('has ended').click()
  const scrubber = figure.getByRole('slider', { name: 'Time in the figure' })
  await expect(figure).toContainText('35rejected with 429')
  await scrubber.press('End')
  await expect(figure).toContainText('5of 40 admitted')

  await lesson.getByRole('button', { name: /9 or 10/ }).click()
  await expect(figure).toContainText('10of 80 admitted')
  await expect(figure.locator('figcaption')).toContainText('so only 5 more requests pass')
  expect(await page.evaluate(findTextProblems)).toEqual([])
  expect(await findAxeViolations(page, { within: '.figure-pane', isStrict: true })).toEqual([])

  await scrubber.press('Home')
  await expect(figure).toContainText('0of 0 admitted')
  await figure.getByRole('button', { name: 'Go to the next moment' }).press('Enter')
  await expect(figure.locator('figcaption')).toContainText('takes one token')

  await figure.getByRole('button', { name: /^(Save|Export) Figure/i }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: /SVG/ }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toContain('9 tokens/s')
})

test('a clock fault can be added in the dialog', async ({ orrery }) => {
  orrery.preferExplore()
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
  await panes.run()
  await expect(
    page.getByText(/steps back by 2\.5\ss and starts to run 200 ppm slow/).first(),
  ).toBeVisible()
})

test('a history view marks the operation that cannot be placed', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#replication?scenario=reload&variant=naive&seed=1&event=5', {
    viewport: { width: 1440, height: 900 },
  })
  const panes = new AppPageObject(page)
  await panes.waitForRunEnd()
  await page.locator('.picture-switch').getByText('Figure').click()
  await page.getByRole('combobox', { name: 'Figure' }).click()
  await page.getByRole('option', { name: 'History of reads and writes' }).click()
  const view = page.locator('svg.figure-drawing')
  await panes.timeBar.press('End')
  await expect(view).toHaveAccessibleName(/not linearizable, because no valid order includes “read/)
  await expect(view).toContainText('1. write')
  expect(await findAxeViolations(page, { within: '.figure-pane', isStrict: true })).toEqual([])
  await panes.timeBar.press('Home')
  await expect(view).not.toHaveAccessibleName(/not linearizable/)
})
