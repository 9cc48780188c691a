/** A screen shows only the code, the run, and the verdict that belong to it. */
import { readFileSync } from 'node:fs'
import { ExercisePageObject } from './exercise-page.ts'
import { browserTest, expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const viewport = { width: 1366, height: 768 }

test('a run does not appear under the name of other code', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?layout=explore&variant=pattern', {
    viewport,
  })
  const app = new AppPageObject(page)
  const toolbar = page.getByRole('toolbar', { name: 'Run' })
  const follow = (hash: string) => page.evaluate((to) => location.assign(to), hash)

  await test.step('the run of an incident does not follow to its lab', async () => {
    await expect(toolbar).toContainText('Go live')
    await follow('#transactional-outbox?exercise=orders-stop-shipping')
    await expect(page.getByRole('region', { name: 'Overview' })).toContainText(
      'failed, the first at',
    )
    await page.getByRole('link', { name: 'Labs', exact: true }).click()
    await expect(toolbar).toContainText('Go live')
    await expect(toolbar).not.toContainText('Outdated run')
    await expect(app.ended).toHaveCount(0)
  })

  await test.step('an outdated run names the variant that ran', async () => {
    await app.run()
    await app.variant('naive')
    await expect(toolbar).toContainText('Outdated run: ')
  })

  await test.step('the styles of the Overview do not cover the dots of a board', async () => {
    await follow('#challenge-job-scheduler')
    await expect(page.locator('.board-editor .overview')).toHaveCSS(
      'background-color',
      'rgba(0, 0, 0, 0)',
    )
  })

  await test.step('the code of a renamed service replaces the starting service', async () => {
    await page.getByRole('button', { name: /^Service api/ }).click()
    await page.getByRole('textbox', { name: 'Name' }).fill('scheduler')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await page.getByRole('tab', { name: 'Code' }).click()
    await page.getByRole('button', { name: 'Continue in code' }).click()
    await expect(page.getByRole('button', { name: 'Back to the whiteboard' })).toBeVisible()
    await expect(page.getByRole('tab', { name: 'scheduler.ts', selected: true })).toBeVisible()
    await expect(page.getByRole('tab', { name: 'api.ts' })).toHaveCount(0)
  })
})

test('an experiment shows no failure before its verdict', async ({ orrery }) => {
  const address = '#/courses/cloud-patterns/transactional-outbox?section=the-dual-write-problem'
  const page = await orrery.open(address, { viewport })
  const note = page.locator('.course-note.current')
  await note.getByRole('button', { name: 'Show the answer' }).click()
  await note.getByRole('button', { name: 'Write it' }).click()
  await expect(page.locator('.monaco-editor:focus-within')).toHaveCount(1)
  // Other code than the suggestion also runs in the other scenarios, which takes a while.
  const solution = readFileSync('patterns/transactional-outbox/services/order.ts', 'utf8')
  await new AppPageObject(page).pasteFile(`${solution}export const unused = 1\n`)
  await expect(page.locator('.excerpt-head').getByRole('button', { name: 'Reset' })).toBeEnabled()
  await page.evaluate(() => {
    const selector =
      'body:has(.edit-outcome [data-status=checking]) :is(.edit-outcome .result-row, .mark-exception)'
    const look = () => document.querySelector(selector) && Reflect.set(window, 'sawFailure', true)
    new MutationObserver(look).observe(document, { childList: true, subtree: true })
  })
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.result-verdict')).toHaveText(/^Done/)
  await expect(page.locator('.edit-outcome')).toContainText(/requests.*This is expected/)
  expect(await page.evaluate(() => 'sawFailure' in window)).toBe(false)
})

browserTest('a check that the server interrupts blames no code', async ({ orrery, watch }) => {
  const page = await orrery.open('#retry?layout=solve', { viewport })
  const app = new AppPageObject(page)
  const { result } = new ExercisePageObject(app, '')
  await app.replaceCode('while (true) /(a+)+b/.test("a".repeat(60))')
  await page.getByRole('button', { name: 'Check my solution' }).click()
  await expect(page.getByRole('progressbar')).toHaveAttribute('max')
  await orrery.stop()
  await expect(result).toContainText(/could not be checked\..*The check was interrupted/)
  await expect(result.getByRole('button')).toHaveCount(0)
  await page.close()
  watch.allow(/ERR_CONNECTION_REFUSED|WebSocket/)
})
