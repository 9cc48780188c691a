/**
 * Tests study paths, the rule for due cards, and the review page. It runs in Chromium, because only
 * the browser mode prints. The desktop app saves a PDF instead.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, browserTest as test } from './fixtures.ts'

test.use({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' })

async function expectAccessible(page: Page, within: string): Promise<void> {
  expect(await findAxeViolations(page, { within })).toEqual([])
}

test('follows a path, schedules finished labs, and prints a review', async ({ orrery }) => {
  orrery.preferExplore()
  const file = (name: string) => path.join(orrery.dataFolder, name)
  const readJson = (name: string) => JSON.parse(readFileSync(file(name), 'utf8'))
  writeFileSync(file('preferences.json'), '{ "lastLab": "retry" }')
  writeFileSync(file('progress.json'), '{ "retry": "run" }')
  const page = await orrery.open()

  await test.step('a lab that was only run has no due cards', async () => {
    await expect(page.getByRole('region', { name: 'No cards today' })).toContainText('have read')
  })

  await test.step('the path continues from the end of a lesson', async () => {
    await page.getByRole('button', { name: /^System design interview/ }).press('Enter')
    await expect(page.getByRole('heading', { name: 'System design interview' })).toBeFocused()
    // Four labs take 15 minutes each, however long their lessons are, and the stage takes 35.
    await expect(page.locator('.path-group summary').first()).toContainText('about 1.5 h')
    await expectAccessible(page, '.front')
    await page.getByRole('link', { name: 'Start with Response time' }).click()
    await page.getByRole('button', { name: /^Skip/ }).first().click()
    await page.getByRole('link', { name: 'Finish and continue with Indexing' }).click()
    await expect(page.getByRole('region', { name: 'Next steps' })).toContainText(/1 of \d+ labs/)
    await expect(page).toHaveURL(/#indexing/)
    await expect
      .poll(() => readJson('preferences.json'))
      .toMatchObject({ course: 'interview', 'workedThrough.response-time': true })
  })

  await test.step('grading the last card shows a message', async () => {
    await page.getByRole('tab', { name: /^Cards/ }).click()
    const mark = page.getByRole('switch', { name: 'I have worked through this lab' })
    await mark.press('Space')
    await expect(mark).toBeChecked()
    await mark.click()
    await page.getByRole('button', { name: 'Previous card' }).click()
    await expect(page.getByRole('article', { name: 'Card' })).toBeFocused()
    await page.keyboard.press('Space')
    await page.keyboard.press('3')
    await expect(page.getByRole('region', { name: /last card\. You rated 1 of/ })).toBeFocused()
    await page.keyboard.press('u')
    await expect(page.getByRole('article', { name: 'Card' })).toBeFocused()
  })

  await test.step('only the finished lab has due cards', async () => {
    await page.getByRole('link', { name: 'Orrery' }).click()
    const dueLabs = page.getByRole('list', { name: 'Due by lab' }).getByRole('listitem')
    await expect(dueLabs).toHaveText([/^Response time \d+$/])
    await expect(page.getByRole('link', { name: 'Continue with Indexing' })).toBeVisible()
  })

  const review = page.getByRole('article', { name: 'Review' })
  const titles = review.getByRole('heading', { level: 2 })
  const answers = review.locator('.review-question > .review-text')
  await test.step('the review page follows the selection, also after a reload', async () => {
    await page.getByRole('link', { name: 'Review this path' }).click()
    await expect(titles.last()).toBeAttached()
    expect(await titles.count()).toBeGreaterThanOrEqual(15)
    await page.getByRole('combobox', { name: 'Labs to review' }).click()
    await page.getByRole('option', { name: 'Labs you have worked through' }).click()
    await page.getByRole('checkbox', { name: 'Sharding' }).check()
    await page.reload()
    await expect(titles).toHaveText(['Response time', 'Sharding'])
    await expect(review).toContainText('Virtual node:')
    await expect(review.getByRole('link')).toHaveCount(2)
    await review.getByRole('button', { name: /^How do you reshard/ }).press('Enter')
    await expect(answers.filter({ visible: true })).toHaveCount(1)
    await expectAccessible(page, '.review')
    expect(readJson('progress.json')).not.toHaveProperty('sharding')
  })

  await test.step('printing shows every answer in black, without the app', async () => {
    await page.evaluate(() => {
      window.print = () => document.body.setAttribute('data-printed', '')
    })
    await page.keyboard.press('ControlOrMeta+p')
    await expect(page.locator('body')).toHaveAttribute('data-printed')
    await page.emulateMedia({ media: 'print' })
    await expect(answers.filter({ visible: false })).toHaveCount(0)
    await expect(answers.last()).toHaveCSS('color', 'rgb(0, 0, 0)')
    await expect(page.locator('.top')).toBeHidden()
    await expect(page.locator('.review-options')).toBeHidden()
    expect((await page.locator('.app').boundingBox())?.height).toBeGreaterThan(720)
  })
})
