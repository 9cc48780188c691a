/** Tests what only the browser mode does: loading from the web server and reconnecting to it. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { expect, browserTest as test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1440, height: 900 } })

test('paints the page in the chosen theme before any script loads', async ({ page, orrery }) => {
  orrery.preferExplore({ theme: 'dark' })
  await page.emulateMedia({ colorScheme: 'light' })
  // Block all assets so that only the HTML loads.
  await page.route('**/assets/*', () => {})
  await page.goto(`${await orrery.start()}#transactional-outbox`, { waitUntil: 'commit' })
  await expect
    .poll(() => page.evaluate(() => performance.getEntriesByName('first-contentful-paint').length))
    .toBe(1)
  expect(await new AppPageObject(page).isDark()).toBe(true)
})

const isTypeScriptWorker = (worker: { url(): string }) => worker.url().includes('typescript.worker')

test('opens a lesson URL directly and reconnects after a restart', async ({
  page,
  orrery,
  watch,
}) => {
  orrery.preferExplore()
  await page.addInitScript(() => {
    const look = () => document.querySelector('.front') && Reflect.set(window, 'sawFront', true)
    new MutationObserver(look).observe(document, { childList: true, subtree: true })
  })
  await page.goto(`${await orrery.start()}#transactional-outbox`)
  const panes = new AppPageObject(page)
  const question = panes.note.getByRole('region', { name: 'What do you expect?' })

  await test.step('the home page does not appear before the lesson', async () => {
    await expect(question).toBeVisible()
    expect(await page.evaluate(() => 'sawFront' in window)).toBe(false)
  })

  await test.step('the tab reconnects and remembers an answer', async () => {
    await question.getByRole('button', { name: 'It is stored and shipped late' }).click()
    await expect(question).toContainText('Your answer')
    await expect.poll(() => existsSync(path.join(orrery.dataFolder, 'answers.json'))).toBe(true)
    // This worker starts after a delay, and it cannot load while the server is down.
    const worker =
      page.workers().find(isTypeScriptWorker) ??
      (await page.waitForEvent('worker', isTypeScriptWorker))
    await worker.evaluate(() => {})
    await orrery.stop()
    await expect(page.getByText('Orrery is not responding').first()).toBeVisible()
    await expect(page).toHaveURL(`${await orrery.start()}#transactional-outbox`)
    await expect(page.getByText('Orrery is not responding')).toHaveCount(0)
    await expect(question).toContainText('Your answer')
    await expect(panes.note.getByRole('link', { name: 'in the table', exact: true })).toBeVisible()
    watch.allow(/ERR_CONNECTION_REFUSED|WebSocket/)
  })
})
