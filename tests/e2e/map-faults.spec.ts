/** Tests injecting faults from the map and the form, and that the view stays as it was left. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const getMarkers = (page: Page) => page.getByRole('button', { name: /^Your fault:/ })

test('injects faults and restores the last run after a restart', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#transactional-outbox?variant=pattern', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  const { bar } = panes
  await panes.waitForLab()
  await panes.run()
  const item = (name: string | RegExp) => page.getByRole('menuitem', { name, exact: true })
  const shipping = bar.locator('[data-map-node="service:shipping"] [role=option]')
  const markers = getMarkers(page)
  const editor = panes.code.locator('.monaco-editor').first()
  const expectAccessible = async (within: string) =>
    expect(await findAxeViolations(page, { within })).toEqual([])

  await test.step('a right-click crashes a node, and one step undoes it', async () => {
    await page.keyboard.press('End')
    await shipping.locator('header').first().click({ button: 'right' })
    await expect(page.getByRole('menu')).toContainText('The playhead is at the end')
    await expect(item('Restart')).toHaveCount(0)
    await item(/^Crash/)
      .first()
      .click()
    await expect(shipping).toHaveClass(/crashed/)
    await expect(markers).toHaveAccessibleName(/shipping crashes at/)
    await shipping.press('Shift+F10')
    await expect(item('Restart')).toBeVisible()
    await expect(item(/^Crash/)).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(shipping).toBeFocused()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(shipping).not.toHaveClass(/crashed/)
    await expect(markers).toHaveCount(0)
  })

  await test.step('the keyboard partitions a link and crashes the broker', async () => {
    const link = bar.getByRole('button', { name: 'Link broker – shipping' })
    await link.press('ContextMenu')
    await expect(item('Drop the next message')).toBeVisible()
    await item(/^Partition for/).press('Enter')
    await expect(markers).toHaveAccessibleName(/broker and shipping are partitioned/)
    await panes.waitForRunEnd()
    await link.press('Enter')
    await expect(page.getByRole('menuitem')).toHaveText(['Reconnect broker and shipping'])
    await page.keyboard.press('Escape')
    await expect(page.getByRole('menu')).toHaveCount(0)
    await page.keyboard.press('Shift+F')
    await item('broker').press('Enter')
    await expect(page.getByRole('menuitem').first()).toBeFocused()
    await expect(item(/^Pause/)).toHaveCount(0)
    await page.keyboard.press('ArrowDown')
    await expect(item('Crash without a restart')).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(markers).toHaveCount(2)
    await panes.waitForRunEnd()
    await expectAccessible('.map-place')
  })

  await test.step('running with an open form adds the fault or explains why not', async () => {
    await page.keyboard.press('f')
    await bar.getByRole('button', { name: 'Add a fault…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Add a fault' })
    await dialog.getByRole('combobox', { name: 'Connections' }).click()
    await page.getByRole('option', { name: 'Stay open (silent crash)' }).click()
    await expect(dialog).toContainText('without closing its connections')
    await dialog.getByRole('combobox', { name: 'Fault type' }).click()
    await page.getByRole('option', { name: 'Slow down' }).click()
    await dialog.getByRole('textbox', { name: 'Until' }).fill('1')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(dialog).toContainText('Its end must be later than its start.')
    await expect(dialog.getByRole('button', { name: 'Add and run' })).toBeInViewport({ ratio: 1 })
    await expectAccessible('.fault-dialog')
    await dialog.getByRole('textbox', { name: 'Until' }).fill('3000')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(dialog).toBeHidden()
    await panes.waitForRunEnd()
    await expect(markers).toHaveCount(3)
  })

  await test.step('neither a run nor Escape changes the file or the settings', async () => {
    await bar.getByRole('button', { name: 'Close Experiment' }).click()
    await shipping.locator('header').first().click()
    await editor.click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText('// before the run\n')
    await bar.getByRole('button', { name: 'Run', exact: true }).click()
    await panes.expectRunCount(6)
    // In a window of this height, the open result takes the place of the timeline.
    await page.getByRole('button', { name: 'Collapse the panel' }).click()
    await panes.dragTo(0.1)
    const event = await panes.event()
    await page.keyboard.press('Escape')
    await panes.waitForRender()
    expect(await panes.event()).toEqual(event)
    await expect(markers).toHaveCount(3)
    await expect(bar.getByRole('button', { name: 'Variant to run: Your code' })).toBeVisible()
    await editor.click()
    await page.keyboard.press('ControlOrMeta+Home')
    await panes.expectCode('// before the run')
  })

  await test.step('a restart restores the run, even though the code has changed', async () => {
    await page.keyboard.insertText('throw new Error("edited after the run")\n')
    // The run had no edit in this file.
    await bar.locator('[data-map-node="service:order"] header').first().click()
    await expect(editor).toHaveAttribute('data-uri', /order\.ts$/)
    await editor.click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText('throw new Error("first edited after the run")\n')
    await expect(panes.status).toContainText('Saved')
    const event = await panes.event()
    const preferences = path.join(orrery.dataFolder, 'preferences.json')
    const readRow = () =>
      JSON.parse(readFileSync(preferences, 'utf8')).lastRuns?.['transactional-outbox']?.run?.row
    await expect.poll(readRow).toBe(event.at)
    await orrery.quit()
    const next = new AppPageObject(await orrery.open('#/labs'))
    await expect(next.labs).toBeVisible()
    await next.chooseFile([], () => next.page.keyboard.press('ControlOrMeta+o'))
    await next.open('transactional-outbox')
    await next.waitForRunEnd()
    await expect.poll(() => next.event()).toEqual(event)
    await next.zoomToWholeRun()
    await expect(getMarkers(next.page)).toHaveCount(3)
    await next.page.keyboard.press('b')
    await expect(
      next.page.getByRole('region', { name: 'Earlier' }).getByRole('listitem'),
    ).not.toHaveCount(0)
  })
})
