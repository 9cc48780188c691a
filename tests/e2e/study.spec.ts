/**
 * Tests the next step, due cards, missed questions, and the sheet. It runs in Chromium, because
 * only the browser mode prints. The desktop app saves a PDF instead.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, browserTest as test } from './fixtures.ts'

test.use({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' })

async function expectAccessible(page: Page, within: string): Promise<void> {
  expect(await findAxeViolations(page, { within })).toEqual([])
}

test('follows a path, schedules finished labs, and prints a review', async ({ orrery }) => {
  mkdirSync(orrery.dataFolder, { recursive: true })
  const file = (name: string) => path.join(orrery.dataFolder, name)
  const readJson = (name: string) => JSON.parse(readFileSync(file(name), 'utf8'))
  writeFileSync(file('preferences.json'), '{ "workedThrough.availability": true }')
  writeFileSync(file('progress.json'), '{ "retry": "run" }')
  mkdirSync(file('notes'))
  writeFileSync(file('notes/load-balancer.md'), 'Mention <b>draining</b>.')
  const page = await orrery.open('#/review')
  const dueLabs = page.getByRole('list', { name: 'Due by subject' }).getByRole('listitem')

  await test.step('a lab that was only run has no due cards', async () => {
    await expect(dueLabs).toHaveText([/^Availability \d+$/])
  })

  await test.step('the path continues from the summary of a lesson', async () => {
    await page.evaluate(() => location.assign('#load-balancer'))
    await page.getByRole('button', { name: 'It drops to zero' }).click()
    await expect(page.locator('.question.judged')).toBeVisible()
    await page
      .getByRole('link', { name: /^Mark as done and continue with Stateless/ })
      .first()
      .click()
    await expect(page.getByRole('heading', { name: 'Stateless services', level: 1 })).toBeVisible()
  })

  await test.step('grading the last card offers the next step', async () => {
    await page.getByRole('tab', { name: /^Cards/ }).click()
    const mark = page.getByRole('switch', { name: 'Mark this lab as done' })
    await mark.press('Space')
    await expect(mark).toBeChecked()
    await mark.click()
    await page.getByRole('button', { name: 'Previous card' }).click()
    await expect(page.getByRole('article', { name: 'Card' })).toBeFocused()
    await page.keyboard.press('Space')
    await page.keyboard.press('3')
    await expect(page.getByRole('region', { name: /last card\. You rated 1 of/ })).toBeFocused()
    await expect(page.getByRole('link', { name: 'Continue your path: Retry (lab)' })).toBeVisible()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(page.getByRole('article', { name: 'Card' })).toBeFocused()
  })

  await test.step('only finished labs have due cards', async () => {
    await page.getByRole('link', { name: 'Orrery' }).click()
    await expect(page.getByRole('link', { name: 'Load balancer 1 missed' })).toBeVisible()
    await expectAccessible(page, '.front')
    await page.getByRole('link', { name: /^Review/ }).click()
    await expect(dueLabs).toHaveText([/^Availability/, /^Load balancer/])
    await expectAccessible(page, '.main-page')
  })

  const review = page.getByRole('article', { name: 'Review' })
  const titles = review.getByRole('heading', { level: 2 })
  const answers = review.locator('.review-question > .review-text')
  await test.step('the sheet follows the selection, also after a reload', async () => {
    await page.getByRole('link', { name: 'Subjects to revisit' }).click()
    await expect(review).toContainText('It stays at a quarter.')
    await expect(review).toContainText('Mention <b>draining</b>.')
    await expect(review.locator('.figure-drawing')).toBeVisible()
    await page.getByRole('checkbox', { name: 'Sharding' }).check()
    await page.reload()
    await expect(titles).toHaveText(['Load balancer', 'Sharding'])
    await expect(answers).toHaveCount(0)
    await page.getByRole('switch', { name: /^Add terms/ }).click()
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
    await page.emulateMedia({ media: 'screen' })
  })

  await test.step('only a correct answer removes a subject to revisit', async () => {
    await page.getByRole('link', { name: /^Review/ }).click()
    await page.getByRole('link', { name: 'Load balancer 1 missed' }).click()
    await page.getByRole('button', { name: 'It shrinks to a tenth' }).click()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Try again' }).click()
    const options = page.locator('.question button')
    await expect(options).toHaveCount(4)
    const index = (await options.allTextContents()).indexOf('It stays at a quarter')
    await page.keyboard.press('abcd'[index]!)
    await expectAccessible(page, '.main-page')
    await page.keyboard.press('Enter')
    await expect(page.getByText('no missed questions left')).toBeVisible()
  })
})
