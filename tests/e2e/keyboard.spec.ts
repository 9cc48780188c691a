/** Tests that the main workflow is possible without a mouse. */
import type { Page } from '@playwright/test'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

// The viewport must fit a whole file, because the editor renders only the visible lines.
test.use({ viewport: { width: 2200, height: 1700 } })

test('supports the main workflow without a mouse', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#/labs')
  const panes = new AppPageObject(page)
  const { code, note, checks, timeBar, status } = panes

  await test.step('search opens a lab', async () => {
    await expect(panes.labs).toContainText('Traffic')
    await panes.choose('transactional')
    await panes.waitForLab()
    await expect(note.getByRole('heading', { level: 1 })).toHaveText('Transactional outbox')
  })

  await test.step('search selects a variant and a scenario', async () => {
    await panes.choose('show store then publish')
    await panes.choose('crash before publishing')
    await panes.run()
    await expect(checks.locator('li.failed')).toHaveCount(2)
  })

  await test.step('shortcuts step through the run and jump to the failure', async () => {
    await page.keyboard.press('Home')
    await expect(timeBar).toHaveAttribute('aria-valuenow', '0')
    const { at } = await panes.event()
    await page.keyboard.press('.')
    await page.keyboard.press('.')
    await page.keyboard.press(',')
    await expect.poll(async () => (await panes.event()).at).toBe(at + 1)
    await page.keyboard.press('F8')
    await expect(panes.table('orders').locator('tr.added.fresh')).toContainText('o-505')
    await page.keyboard.press('Shift+ArrowRight')
    await expect(code.locator('.mark-line.fail').first()).toBeVisible()
  })

  await test.step('F6 enters the editor, and Escape followed by Tab leaves it', async () => {
    await pressUntil(page, 'F6', () => status.getByText('to exit').isVisible())
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.type('// by hand')
    await page.keyboard.press('Enter')
    await expect(panes.lines).toContainText('// by hand')
    await expect(status).toContainText('Saved')
    await page.keyboard.press('Escape')
    await page.keyboard.press('Tab')
    await expect(code.locator('.monaco-editor.focused')).toHaveCount(0)
  })

  await test.step('shortcuts and search compare and reset the code', async () => {
    await page.keyboard.press('c')
    await expect(code.locator('.monaco-diff-editor')).toBeVisible()
    await page.keyboard.press('c')
    await panes.choose('reset this file')
    await expect(panes.lines).not.toContainText('// by hand')
    await panes.choose('undo the reset')
    await expect(panes.lines).toContainText('// by hand')
  })

  await test.step('? lists the shortcuts', async () => {
    await page.keyboard.press('Shift+?')
    await expect(page.getByRole('dialog')).toContainText('Leave the editor')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })
})

/** Presses a key repeatedly until the condition is true. */
async function pressUntil(page: Page, key: string, until: () => Promise<boolean>): Promise<void> {
  for (let presses = 0; presses < 20; presses++) {
    if (await until()) return
    await page.keyboard.press(key)
  }
  throw new Error(`pressed ${key} 20 times in vain`)
}

test('switches layouts by keyboard and preserves the focus across tools', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox', {
    viewport: { width: 1440, height: 900 },
  })
  const { bar } = new AppPageObject(page)
  const selected = page
    .getByRole('tablist', { name: 'Layout' })
    .getByRole('tab', { selected: true })
  await expect(bar).toContainText('The run continues when you answer.')
  await page.keyboard.press('u')
  await page.keyboard.press('ControlOrMeta+4')
  await expect(selected).toHaveText('Cards')
  await expect(bar).toHaveCount(0)
  await selected.press('ArrowLeft')
  await page.keyboard.press('Enter')
  await expect(selected).toHaveText('Explore')
  const tab = bar.getByRole('tab', { name: /^Code/ })
  await tab.press('b')
  await expect(bar.locator('.kept-name[aria-current]')).toBeFocused()
  await page.keyboard.press('k')
  await expect(page.getByRole('region', { name: 'Experiment' }).locator(':focus')).toHaveCount(1)
  await page.keyboard.press('Escape')
  await expect(tab).toBeFocused()
})
