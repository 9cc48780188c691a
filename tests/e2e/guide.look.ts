/** Takes the screenshots and the animation of the manual and the README. */
import { cpSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator } from '@playwright/test'
import { launchSheetBrowser } from '../figures/figure-sheet.ts'
import { AnimationRecorder } from './animation-recorder.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const getImagePath = (name: string): string => path.join(e2eRepositoryRoot, 'docs', 'images', name)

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

test('the three layouts and the shop', async ({ orrery }) => {
  const page = await orrery.open('#rate-limiting', {
    colorScheme: 'light',
    reducedMotion: 'reduce',
  })
  const panes = new AppPageObject(page)
  const save = async (name: string) => {
    await page.mouse.move(0, 0)
    await panes.waitForRender()
    await page.screenshot({ path: getImagePath(`${name}.png`) })
  }

  await panes.note.getByText('has ended').click()
  await expect(panes.bar.getByRole('figure')).toContainText('35rejected')
  await save('read')

  await panes.showLayout('Solve')
  await page.getByRole('button', { name: /^Check my solution/ }).click()
  await page.getByRole('button', { name: 'Show the values of the failed run' }).click()
  await expect(page.locator('.step-variable').first()).toBeVisible()
  // Monaco colors the code when the window is idle.
  await page
    .locator('.view-line span', { hasText: /^const$/ })
    .first()
    .waitFor()
  await save('solve')

  await page.evaluate(() =>
    location.assign('#load-balancer?scenario=server-dies&variant=naive&seed=1&event=2000'),
  )
  await expect(page.locator('.map').getByRole('option', { name: /^server 5/ })).toBeVisible()
  await panes.waitForRunEnd()
  await panes.show('Trace')
  await page.locator('.trace-stop').nth(1).click()
  await expect(page.locator('.step-variable').first()).toBeVisible()
  await save('explore')

  await page.evaluate(() => location.assign('#reference-shop?layout=read'))
  await panes.note.getByRole('link', { name: 'one event' }).click()
  await expect(panes.bar.getByRole('figure')).toContainText('order.shipped')
  await save('shop')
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
  await page.mouse.move(0, 0)
  await page.screenshot({ path: getImagePath('design.png') })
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
