/** Takes the screenshots and the animation of the manual and the README. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { launchSheetBrowser } from '../figures/figure-sheet.ts'
import { AnimationRecorder } from './animation-recorder.ts'
import { expect, isolatedTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const getImagePath = (name: string): string => path.join(e2eRepositoryRoot, 'docs', 'images', name)

/** Playwright's own screenshots cannot be WebP, which is about half the size of PNG. */
async function saveScreenshot(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0)
  // Monaco colors the code when the window is idle.
  await page.waitForTimeout(3_000)
  const session = await page.context().newCDPSession(page)
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 85 })
  writeFileSync(getImagePath(`${name}.webp`), data, 'base64')
}

test('the steps of docs/learn/first-lab.md', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox', {
    colorScheme: 'light',
    reducedMotion: 'reduce',
    viewport: { width: 1366, height: 768 },
  })
  const panes = new AppPageObject(page)
  const figure = page.locator('.figure-drawing')

  await expect(figure).toContainText('o-504')
  await saveScreenshot(page, 'first-lab-predict')

  await panes.note.getByRole('button', { name: 'It is stored and never shipped.' }).click()
  await panes.note.getByRole('link', { name: 'in the table' }).click()
  await expect(figure).toContainText('never shipped')
  await saveScreenshot(page, 'first-lab-figure')

  // A transparent layer above the drawing receives the click.
  await figure.getByText('o-505').first().click({ force: true })
  await expect(page.locator('.step-variable').first()).toBeVisible()
  await saveScreenshot(page, 'first-lab-trace')

  await panes.showLayout('Solve')
  await page.getByRole('button', { name: /^Check my solution/ }).click()
  await expect(
    page.getByRole('button', { name: 'Show the values of the failed run' }),
  ).toBeVisible()
  await saveScreenshot(page, 'first-lab-failure')

  await page
    .locator('.view-line', { hasText: /update\soutbox/ })
    .click({ position: { x: 60, y: 8 } })
  await page.keyboard.press('Alt+ArrowDown')
  await page.keyboard.press('Alt+ArrowDown')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('2 of 2 met')).toBeVisible()
  await expect(figure).toContainText('o-511')
  await saveScreenshot(page, 'first-lab-solved')
})

test('the animation of a course page', async ({ orrery }) => {
  const page = await orrery.open('#/courses/cloud-patterns/transactional-outbox', {
    colorScheme: 'light',
    reducedMotion: 'reduce',
    viewport: { width: 1440, height: 810 },
  })
  const recorder = new AnimationRecorder(page, orrery.folder)
  const stage = page.locator('.course-stage')
  const getButton = (name: string) => stage.getByRole('button', { name, exact: true })
  const note = page.locator('.course-note.current')
  const figure = stage.locator('.figure-drawing')
  const values = stage.locator('.step-variable').first()
  const show = async (result: Locator, durationMs: number) => {
    await result.waitFor()
    // Monaco colors the code when the window is idle.
    await page.waitForTimeout(3_000)
    await recorder.hold(durationMs)
  }
  await show(figure, 3_500)
  await recorder.click(note.getByRole('button', { name: 'It is stored and never shipped.' }))
  await show(figure, 3_000)
  await recorder.click(getButton('Trace'))
  await show(values, 3_000)
  await recorder.click(note.getByRole('button', { name: 'Show the change' }))
  await show(getButton('Run this change'), 4_000)
  await recorder.click(getButton('Run this change'))
  await show(stage.locator('.result-headline'), 3_500)
  await recorder.click(getButton('Figure'))
  await stage.getByRole('slider', { name: 'Time in the figure' }).press('End')
  await show(figure, 3_500)
  recorder.save(getImagePath('course.gif'))
})

test('Solve, Explore, and the shop', async ({ orrery }) => {
  const page = await orrery.open('#rate-limiting', {
    colorScheme: 'light',
    reducedMotion: 'reduce',
  })
  const panes = new AppPageObject(page)

  await panes.showLayout('Solve')
  await page.getByRole('button', { name: /^Check my solution/ }).click()
  await page.getByRole('button', { name: 'Show the values of the failed run' }).click()
  await expect(page.locator('.step-variable').first()).toBeVisible()
  await saveScreenshot(page, 'solve')

  await page.evaluate(() =>
    location.assign('#load-balancer?scenario=server-dies&variant=naive&seed=1&event=2000'),
  )
  await expect(page.locator('.map').getByRole('option', { name: /^server 5/ })).toBeVisible()
  await panes.waitForRunEnd()
  await panes.show('Trace')
  await page.locator('.trace-stop').nth(1).click()
  await expect(page.locator('.step-variable').first()).toBeVisible()
  await saveScreenshot(page, 'explore')

  await page.evaluate(() => location.assign('#reference-shop?layout=read'))
  await panes.note.getByRole('link', { name: 'one event' }).click()
  await expect(panes.bar.getByRole('figure')).toContainText('order.shipped')
  await saveScreenshot(page, 'shop')
})

test('the diagram of a design', async ({ orrery }) => {
  const board = 'resources/challenges/url-shortener/whiteboard/stage-4.json'
  cpSync(
    path.join(e2eRepositoryRoot, board),
    path.join(orrery.dataFolder, 'boards/url-shortener/board.json'),
  )
  const page = await orrery.open('#challenge-url-shortener', {
    colorScheme: 'light',
    reducedMotion: 'reduce',
  })
  await page.getByRole('button', { name: 'Stage 1 of 4' }).click()
  await page.getByRole('menuitemradio', { name: /^Stage 4/ }).click()
  const diagram = page.getByRole('region', { name: 'Architecture' })
  await expect(diagram).toContainText('The busiest machine', { timeout: 200_000 })
  await saveScreenshot(page, 'design')
})

test('the kinds of figures', async () => {
  const read = (file: string, encoding: BufferEncoding) =>
    readFileSync(path.join(e2eRepositoryRoot, file), encoding)
  // The manual lists each kind with its labs, and the first lab's thumbnail shows that kind.
  const kinds = [...read('docs/author/figures.md', 'utf8').matchAll(/^- `(\w+)`: `([\w-]+)`/gm)]
  const cells = kinds.map(([, kind, lab]) => {
    const image = read(`patterns/${lab}/thumbnail.light.webp`, 'base64')
    return `<div style="padding: 12px; outline: 1px solid #ddd">${kind}<br><img src="data:image/webp;base64,${image}"></div>`
  })
  expect(cells).not.toEqual([])
  const browser = await launchSheetBrowser()
  const page = await browser.newPage()
  const style = 'display: inline-grid; grid: auto / repeat(3, auto); font: bold 24px/2 monospace'
  await page.setContent(`<main style="${style}">${cells.join('')}</main>`)
  await page.locator('main').screenshot({ path: getImagePath('figure-kinds.jpg'), quality: 75 })
  await browser.close()
})
