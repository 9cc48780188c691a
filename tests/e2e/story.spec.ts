/** Tests a new user's first session, starting with an empty data folder. */
import type { Page } from '@playwright/test'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const crash = 'Order service crash before publishing'

// The viewport must fit a whole file, because the editor renders only the visible lines.
test.use({ viewport: { width: 2200, height: 1700 } })

test('takes a new user from the catalogue to their own code', async ({ orrery }) => {
  // Beside the lesson, this wide window has a pane for the code, the tables, and the checks.
  orrery.preferExplore({ opensInExplore: false })
  const panes = new AppPageObject(await orrery.open('', { colorScheme: 'dark' }))
  await expect.poll(() => panes.isDark()).toBe(true)
  await panes.page.emulateMedia({ colorScheme: 'light' })
  await expect.poll(() => panes.isDark()).toBe(false)

  await test.step('a lab opens from the catalogue', () => openLab(panes))
  await test.step('the pattern passes its checks', () => runThePattern(panes))
  await test.step('the timeline moves backward and forward', () => stepThroughRun(panes))
  await test.step('the naive code loses an order', () => runTheNaive(panes))
  await test.step('the failed check links to the failing event', () => jumpToTheCrash(panes))
  await test.step('the user edits the code', () => edit(panes))
  await test.step('the edited code runs and is compared with the pattern', () => runMine(panes))
  await test.step('a reset can be undone', () => resetAndUndo(panes))

  await orrery.quit()
  const again = await orrery.open()
  await test.step('the edit survives a restart', () => findTheEdit(new AppPageObject(again)))
})

async function openLab(panes: AppPageObject): Promise<void> {
  const { page, note } = panes
  await panes.pick('transactional-outbox')
  await expect(note.getByRole('heading', { level: 1 })).toHaveText('Transactional outbox')
  await expect(note).toContainText('two things with every new order')
  await expect(page.getByText('The run continues when you answer.')).toBeVisible()
  await panes.showLayout('Explore')
  // The editor follows the playhead to the lesson's first event, which is a shipment.
  await expect(page.getByRole('button', { name: 'File: shipping.ts' })).toBeVisible()
}

async function runThePattern(panes: AppPageObject): Promise<void> {
  const { checks, steps } = panes
  await panes.variant('pattern')
  await panes.showFile('order.ts')
  await expect(panes.lines).toContainText('create table outbox')
  await panes.run()
  await expect(checks.locator('li.failed')).toHaveCount(0)
  await expect(checks.locator('li.held')).not.toHaveCount(0)
  await panes.showSequence()
  await expect(steps.getByRole('option', { selected: true })).toBeVisible()
  await expect(panes.table('orders')).toContainText(/\d\d rows/)
  // The pattern guarantees that every order has an outbox row.
  expect(await panes.countRows('outbox')).toBe(await panes.countRows('orders'))
}

async function stepThroughRun(panes: AppPageObject): Promise<void> {
  const { page, bar, timeBar, steps, code } = panes
  await panes.dragTo(0)
  await expect.poll(() => panes.countRows('orders')).toBe(0)
  await panes.dragTo(0.2)
  await expect.poll(() => panes.countRows('orders')).toBeGreaterThan(0)
  const { at, of } = await panes.event()
  expect(at).toBeGreaterThan(1)
  expect(at).toBeLessThan(of)
  const selected = steps.getByRole('option', { selected: true })
  const before = (await selected.textContent()) ?? ''

  await page.keyboard.press('ArrowRight')
  await expect(timeBar).toHaveAccessibleName('Time')
  await expect.poll(() => panes.event()).toEqual({ at: at + 1, of })
  await page.keyboard.press('ArrowLeft')
  await expect.poll(() => panes.event()).toEqual({ at, of })
  await expect(selected).toHaveText(before)
  await bar
    .getByRole('button', { name: /^Next event/ })
    .first()
    .click()
  await expect.poll(() => panes.event()).toEqual({ at: at + 1, of })

  // The same handler inserts the order row and the outbox row.
  const rows = () => panes.table('orders').locator('tr.added.fresh')
  await panes.stepUntil(() => rows().first().isVisible())
  await expect(panes.table('outbox').locator('tr')).not.toHaveCount(0)
  // The commit is in a module.
  await panes.chooseIn('Actions', 'Open the file at the playhead')
  await expect(code.locator('.mark-line').first()).toBeVisible()
  await expect(selected).toContainText(/insert|commit/)
  await panes.showFile('order.ts')
}

async function runTheNaive(panes: AppPageObject): Promise<void> {
  await panes.variant('naive')
  await expect(panes.lines).not.toContainText('outbox')
  await panes.scenario(crash)
  await panes.bar.getByRole('button', { name: 'Run', exact: true }).click()
  await panes.waitForRunEnd()
  await expect(panes.checks.locator('li.failed')).toContainText([
    'every stored order is published',
    'every stored order is shipped',
  ])
}

async function jumpToTheCrash(panes: AppPageObject): Promise<void> {
  const { checks, code, steps } = panes
  const selected = steps.getByRole('option', { selected: true })
  await checks.locator('li.failed').first().getByRole('button', { name: 'show event' }).click()
  await expect(selected).toContainText("'o-505'")
  await expect(panes.table('orders').locator('tr.added.fresh')).toContainText('o-505')
  await expect(code.locator('.mark-line').first()).toBeVisible()
  // The next visible change is the crash that caused the failure.
  await panes.page.keyboard.press('Shift+ArrowRight')
  await expect(code.locator('.mark-line.fail').first()).toBeVisible()
  await expect(code.locator('.line-note')).toContainText('crash')
  await expect(selected).toContainText('before publish 5')
}

async function edit(panes: AppPageObject): Promise<void> {
  const { page, code, status } = panes
  await panes.caretAfter("app.post('/orders', async")
  await page.keyboard.press('Enter')
  await page.keyboard.type('Math.')
  const offered = page.locator('.suggest-widget .monaco-list-row')
  await expect(offered.filter({ hasText: 'abs' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Variant to run: Your code' })).toBeVisible()
  await page.keyboard.type("max(987, 'five')")
  await expect(code.locator('.squiggly-error')).not.toHaveCount(0)
  await expect(code.getByRole('region', { name: 'Problems' })).toContainText('not assignable')
  for (const _ of "'five')") await page.keyboard.press('Backspace')
  await page.keyboard.type('5)')
  await expect(panes.lines).toContainText('Math.max(987, 5)')
  await expect(code.locator('.squiggly-error')).toHaveCount(0)
  await paste(page, "```ts\n; new URL('/orders', 'https://shop.example').\u200Bhref\n```")
  await panes.expectCode("5); new URL('/orders', 'https://shop.example').href")
  await expect(panes.lines).not.toContainText('```')
  await expect(code.locator('.squiggly-error')).toHaveCount(0)
  await expect(status).toContainText('Saved')
}

/** Pastes text at the caret by dispatching a clipboard event. */
async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', copied)
    const event = { clipboardData, bubbles: true, cancelable: true }
    document.activeElement!.dispatchEvent(new ClipboardEvent('paste', event))
  }, text)
}

async function runMine(panes: AppPageObject): Promise<void> {
  const { page, code } = panes
  await panes.run()
  await expect(panes.checks.locator('li.failed')).toHaveCount(2)
  await panes.chooseIn('Actions', 'Compare the code')
  await expect(code.locator('.monaco-diff-editor')).toBeVisible()
  await expect(code.locator('.line-insert').first()).toBeVisible()
  // The app also runs the pattern and shows both runs side by side.
  const runs = panes.bar.locator('.run-head')
  await expect(runs).toHaveText([
    /^A Your code.*every stored order is published/,
    /^B .*all requirements met/,
  ])
  await page.getByRole('button', { name: 'Done' }).click()
  await expect(runs).toHaveCount(0)
  await expect(code.locator('.monaco-diff-editor')).toHaveCount(0)
}

async function resetAndUndo(panes: AppPageObject): Promise<void> {
  const { page } = panes
  await expect(panes.lines).toContainText('Math.max(987, 5)')
  await panes.chooseIn('Actions', 'Reset order.ts to the pattern')
  await expect(panes.lines).not.toContainText('Math.max(987, 5)')
  await expect(panes.lines).toContainText('create table outbox')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(panes.lines).not.toContainText('create table outbox')
  await expect(panes.lines).toContainText('Math.max(987, 5)')
  await expect(panes.status).toContainText('Saved')
}

async function findTheEdit(panes: AppPageObject): Promise<void> {
  const { page, note } = panes
  await panes.showPage('Labs')
  await expect(panes.getLabLink('transactional-outbox')).toContainText('edited')
  await panes.showPage('Study')
  await page.getByRole('link', { name: 'Continue exploring' }).click()
  await panes.showLayout('Read')
  await expect(note.getByRole('heading', { level: 1 })).toHaveText('Transactional outbox')
  await expect(page.getByRole('button', { name: 'Your code', pressed: true })).toBeVisible()
  await panes.showLayout('Explore')
  await expect(panes.lines).toContainText('Math.max(987, 5)')
  await expect(page.getByRole('button', { name: 'Variant to run: Your code' })).toBeVisible()
}
