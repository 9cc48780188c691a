/** Tests the main pages, the next step, and resuming. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { exportAllData, openAbout } from './about-dialog.ts'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1440, height: 900 } })

test('leads along the path and resumes each lab, also after an import', async ({ orrery }) => {
  mkdirSync(orrery.dataFolder, { recursive: true })
  const write = (name: string, data: object) =>
    writeFileSync(path.join(orrery.dataFolder, name), `${JSON.stringify(data)}\n`)
  // These preferences have the format of an earlier release.
  const lastPlace = { lab: 'retry', moment: 2, words: '', instant: '', address: '#retry' }
  write('preferences.json', { lastLab: 'retry', lastPlace, course: 'cloud-patterns' })
  const at = '2026-01-01T00:00:00.000Z'
  write('exercises.json', { idempotency: { 'cancel-by-key': at } })
  const pass = { at, solved: true, provisional: true, seeds: 1, measured: [] }
  write('results.jsonl', { lab: 'idempotency', exercise: 'cancel-by-key', ...pass })
  const released = JSON.parse(readFileSync('tests/compatibility/84fae8aa/data-folder.json', 'utf8'))
  const records = released['challenges.jsonl'].replaceAll('"complete":true', '"complete":false')
  writeFileSync(path.join(orrery.dataFolder, 'challenges.jsonl'), records)
  let page = await orrery.open()
  const link = (name: string | RegExp) => page.getByRole('link', { name })
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  const region = (name: string) => page.getByRole('region', { name })
  const showPage = (name: string) => new AppPageObject(page).showPage(name)
  const expectNext = (title: string) =>
    expect(region('Your next step').getByRole('heading')).toHaveText(title)
  const expectMoment = async (moment: string) => {
    await expect(page.locator('.lesson .current')).toHaveAttribute('data-moment', moment)
    await expect(page.locator('.lesson .current')).toBeInViewport()
  }

  await test.step('Study follows the course until the learner opens the path', async () => {
    await expect(link('Continue the course')).toBeFocused()
    await expect(link('Continue the course')).toHaveAttribute('href', /courses\/cloud-patterns/)
    await expect(link(/^Large-scale systems/)).toContainText(/0 of \d+ sections read/)
    await expect(link(/^Event-driven/)).toBeInViewport({ ratio: 1 })
    expect(await findAxeViolations(page)).toEqual([])
    await link(/^The interview path/).click()
    await expectNext('Requirements')
  })

  await test.step('the plan for today omits a postponed step', async () => {
    await button('Postpone').press('Enter')
    await expectNext('Estimation')
    await page.getByLabel('Interview date').fill('2020-01-01')
    await expect(region('Daily plan')).toContainText('This date has passed')
    await page.getByLabel('Interview date').fill('2999-01-01')
    await expect(region('Today').getByRole('link')).toHaveText([/^Estimation/])
  })

  await test.step('a provisional pass of an earlier release counts as done', async () => {
    await button(/Build it on one database/).press('Enter')
    expect(await findAxeViolations(page)).toEqual([])
    await showPage('Design')
    await expect(page.locator('li', { hasText: 'URL shortener' }).last()).toContainText(
      'In progress',
    )
    expect(await findAxeViolations(page)).toEqual([])
    await showPage('Labs')
    await expect(link('Idempotency Practiced')).toBeVisible()
  })

  await test.step('a lesson resumes, and the active tab returns to the same place', async () => {
    // The page can close before it receives the scroll event.
    await link(/^Retry/)
      .first()
      .evaluate((tile: HTMLElement) => {
        addEventListener('scroll', (event) => event.stopPropagation(), {
          capture: true,
          once: true,
        })
        tile.scrollIntoView()
        tile.click()
      })
    await expectMoment('2')
    await page.locator('.main-tabs').getByRole('link', { name: 'Labs' }).click()
    await expect(link(/^Retry/)).toBeInViewport()
  })

  const file = path.join(orrery.folder, 'all.json')
  await test.step('an export restores the plan and the unfinished exercise', async () => {
    await page.evaluate(() => location.assign('#rate-limiting?exercise=one-count'))
    await expect(button(/^Check my solution/)).toBeVisible()
    await showPage('Study')
    await expect
      .poll(() => readFileSync(path.join(orrery.dataFolder, 'preferences.json'), 'utf8'))
      .toContain('one-count')
    const download = await exportAllData(page)
    await download.saveAs(file)
    await orrery.quit()
    write('preferences.json', {})
    page = await orrery.open()
    await expect(
      region('Your next step')
        .or(link(/^Start Cloud/))
        .first(),
    ).toBeVisible()
    await openAbout(page)
    await new AppPageObject(page).chooseFile(file, () => button(/^Import data/).click())
    await button(/^Import \d+ files?$/).click()
    await button('Close and reload').click()
    await expectNext('Estimation')
    await expect(link('Continue the exercise')).toHaveAttribute('href', /exercise=one-count/)
    await link(/^The interview path/).click()
    await expect(page.getByLabel('Interview date')).toHaveValue('2999-01-01')
  })

  await test.step('a search for a title opens the lab where it was left', async () => {
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('combobox', { name: 'Find' }).fill('retry')
    await page.keyboard.press('Enter')
    await expectMoment('2')
    await new AppPageObject(page).choose('rate limiting')
    await expect(page).toHaveURL(/#rate-limiting\?exercise=one-count/)
  })
})

test('the plan skips the basics and leads through the expected questions', async ({ orrery }) => {
  const page = await orrery.open()
  await page.getByRole('link', { name: 'Prepare for an interview' }).click()
  const next = page.getByRole('region', { name: 'Your next step' })
  await page.getByRole('checkbox', { name: 'News feed' }).check()
  await page.getByRole('checkbox', { name: 'URL shortener' }).check()
  await expect(next.getByRole('heading')).toHaveText('Requirements')
  await page.getByRole('switch', { name: 'Skip the basics' }).click()
  await expect(next.getByRole('heading')).toHaveText('Caching')
  await expect(next).toContainText('News feed')
  expect(await findAxeViolations(page)).toEqual([])
  await expect
    .poll(() => readFileSync(path.join(orrery.dataFolder, 'preferences.json'), 'utf8'))
    .toContain('skipsBasics')

  await page.reload()
  await page.getByRole('button', { name: /^2 URL shortener/ }).click()
  await expect(page.locator('.unit-steps li').first()).toContainText('Idempotency')
  await expect(page.locator('.unit-steps')).not.toContainText('Caching')
  await page.getByRole('link', { name: 'Read the answer' }).click()
  await expect(page).toHaveURL(/#\/answer\/url-shortener/)
})
