/** Tests the home page for a returning user. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const folder = process.env.ORRERY_SHOTS

test.use({ viewport: { width: 1440, height: 900 } })

test('returns to the last paragraph read and lists labs by course', async ({ orrery }) => {
  const data = orrery.dataFolder
  mkdirSync(data, { recursive: true })
  const lastPlace = {
    lab: 'retry',
    moment: 2,
    words: 'The obvious remedy is to repeat',
    instant: '1.000 s',
    address: '#retry',
  }
  const before = { tourDone: true, lastLab: 'retry', lastPlace }
  writeFileSync(path.join(data, 'preferences.json'), JSON.stringify(before))
  const progress = { retry: 'run', 'response-time': 'passed', pagination: 'opened' }
  writeFileSync(path.join(data, 'progress.json'), JSON.stringify(progress))
  const page = await orrery.open()
  await expect(page.getByText('The obvious remedy is to repeat')).toBeVisible()
  await expect(page.getByText('1.000 s')).toBeVisible()

  await page.getByText('Follow a course').click()
  await page.getByRole('button', { name: /Complete Cloud Computing.*Udemy course/ }).press('Enter')
  const course = page.getByRole('region', { name: /Complete Cloud Computing/ })
  await course.locator('summary', { hasText: 'Performance Patterns' }).click()
  await expect(course.getByRole('link', { name: 'MapReduce', exact: true })).toBeVisible()
  await course.getByText('Show the labs for each course section').press('Enter')
  const outline = course.getByRole('region', { name: 'Course outline' })
  const section = outline.locator('li', { hasText: '1. Load Balancing' }).first()
  await expect(section.getByRole('link', { name: 'Load balancer' }).first()).toBeVisible()
  await expect(course.getByRole('link', { name: 'Pagination' })).toHaveCount(0)
  if (folder) await page.screenshot({ path: `${folder}/home-course.png`, fullPage: true })

  await page.getByRole('link', { name: 'Continue reading' }).click()
  const lesson = page.getByRole('article', { name: 'Lesson' })
  await expect(lesson).toBeVisible({ timeout: 60_000 })
  await expect(lesson.locator('.current')).toHaveAttribute('data-moment', '2')
  await expect(lesson.locator('.current')).toBeInViewport()
})

test('shows chapters on the first start and the last lab afterward', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open()
  const { labs, bar } = new AppPageObject(page)
  await expect(page.getByRole('heading', { name: /labs in \d+ chapters/ })).toBeVisible()
  await expect(labs.getByRole('link')).toHaveCount(0)
  await expect(page.getByRole('region', { name: 'Study paths' })).toBeVisible()
  await labs.getByText('Workflows and transactions').press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(bar.getByRole('button', { name: /^The rest is hidden/ })).toBeVisible()

  const readPreferences = () =>
    readFileSync(path.join(orrery.dataFolder, 'preferences.json'), 'utf8')
  await expect.poll(readPreferences).toMatch(/"instant": "7/)
  await orrery.quit()
  const next = await orrery.open()
  await expect(next.locator('.front-text > .lab-thumbnail')).toHaveCSS('background-image', /url/)
  await expect(next.getByText(/^Step 1 of \d+ · 7\d\d(\.\d)? ms/)).toBeVisible()
})
