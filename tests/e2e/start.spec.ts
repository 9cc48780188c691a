/** What is there when: the page before its program, and the editor with all that it can. */
import { Panes } from './panes.ts'
import { expect, test } from './window.ts'

const lab = 'transactional-outbox'

test('start: the page alone is painted, in the colours that were chosen', async ({
  page,
  orrery,
}) => {
  orrery.preferTourDone({ theme: 'dark' })
  await page.emulateMedia({ colorScheme: 'light' })
  // Nothing but the page ever comes.
  await page.route('**/assets/*', () => {})
  await page.goto(`${await orrery.start()}#${lab}`, { waitUntil: 'commit' })
  await expect
    .poll(() => page.evaluate(() => performance.getEntriesByName('first-contentful-paint').length))
    .toBe(1)
  expect(await new Panes(page).isDark()).toBe(true)
})

test('start: the first editor wraps, completes, explains, finds and checks types', async ({
  page,
  orrery,
}) => {
  orrery.preferTourDone()
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto(`${await orrery.start()}#${lab}`)
  const panes = new Panes(page)
  await panes.opened()
  const rows = panes.lines.locator('.view-line')

  await test.step('100 columns fit; in a narrower pane they go on below their indent', async () => {
    await panes.lines.click()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(`    // ${'word '.repeat(18)}end`)
    await expect(rows).toHaveText([/^\s{4}\/\/.*end$/])
    await panes.away()
    await page.keyboard.press('i')
    await expect(rows).toHaveText([/^\s{4}\/\//, /^\s{6}word.*end$/])
  })

  await test.step('what the types know', async () => {
    await panes.replaceCode("import { sleep } from 'orrery'\nsleep('long')\n")
    await expect(panes.code.locator('.squiggly-error')).toHaveCount(1)
    await rows.getByText('sleep').last().hover()
    await expect(page.locator('.monaco-hover').getByText('Promise')).toBeVisible()
    await page.keyboard.type('Math.fl')
    await expect(page.locator('.suggest-widget')).toContainText('floor')
    await page.keyboard.press('Escape')
  })

  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('sleep')
  await expect(page.locator('.find-widget')).toContainText('of 2')
})
