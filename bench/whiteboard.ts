/** Edits and arranges large boards, and the starting board for comparison. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { challengePlatform } from '../app/design/challenge/platform.ts'
import { drawingLimits } from '../app/design/whiteboard/board-drawing.ts'
import type { Board } from '../app/design/whiteboard/board-types.ts'
import { uiUrl } from '../tests/e2e/desktop-app.ts'
import { withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

const challenge = 'file-sync'
const actionCount = 5

const readBoard = (name: string): Board =>
  JSON.parse(readFileSync(`resources/challenges/${challenge}/whiteboard/${name}.json`, 'utf8'))

const listIndexes = (length: number): number[] => Array.from({ length }, (_, index) => index)

/** Adds as many machines, free boxes, and free arrows as the limits allow. */
function fillBoard(board: Board): Board {
  const { limits } = challengePlatform
  const [services, databases] = [{ ...board.system.services }, { ...board.system.databases }]
  const added = listIndexes(limits.instances - 1).map((index) => `service${index}`)
  for (const [index, name] of added.entries()) {
    const database = index < limits.databases - 1 ? `database${index}` : undefined
    services[name] = database ? { database } : {}
    if (database) databases[database] = { zone: 'a' }
  }
  const caches = Object.fromEntries(
    listIndexes(limits.caches).map((index) => [`cache${index}`, { zone: 'a' }]),
  )
  const notes = listIndexes(drawingLimits.notes).map((index) => ({
    x: 190 * (index % 7) - 200,
    y: 110 * Math.floor(index / 7) + 750,
    text: `Box ${index}`,
    box: index + 1,
  }))
  const arrows = listIndexes(drawingLimits.arrows).map((index) => ({
    from: `service/${added[index % added.length]}`,
    to: `box/${(index % notes.length) + 1}`,
    text: `Message ${index}`,
  }))
  const system = { ...board.system, services, databases, caches }
  return { ...board, system, drawing: { notes, arrows } }
}

/** Returns the median CPU time of the window's main thread for an action and its frame. */
async function measureActionCpuMs(
  page: Page,
  action: () => Promise<void>,
  prepare?: () => Promise<void>,
): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const readCpuMs = async (): Promise<number> => {
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))
    const { metrics } = await session.send('Performance.getMetrics')
    return 1_000 * metrics.find(({ name }) => name === 'ThreadTime')!.value
  }
  const timesMs: number[] = []
  while (timesMs.length < actionCount) {
    await prepare?.()
    const beforeMs = await readCpuMs()
    await action()
    timesMs.push((await readCpuMs()) - beforeMs)
  }
  return median(timesMs)
}

async function measureRenaming(page: Page): Promise<number> {
  await page.getByRole('button', { name: /^Service api/ }).click()
  await page.getByRole('textbox', { name: 'Name' }).press('End')
  const cpuMs = await measureActionCpuMs(page, () => page.keyboard.press('x'))
  await page.keyboard.press('Escape')
  return cpuMs
}

function measureArranging(page: Page): Promise<number> {
  const getButton = (name: string) => page.getByRole('button', { name, exact: true })
  // The overview remembers its last arrangement until it is closed.
  const reopenOverview = async (): Promise<void> => {
    await getButton('Routes').click()
    await getButton('Overview').click()
    await getButton('Arrange automatically').focus()
  }
  return measureActionCpuMs(page, () => page.keyboard.press('Enter'), reopenOverview)
}

const withBoard = (board: Board, measurePage: (page: Page) => Promise<Sample>): Promise<Sample> =>
  withDesktopApp(async (app) => {
    const folder = path.join(app.dataFolder, 'boards', challenge)
    mkdirSync(folder, { recursive: true })
    writeFileSync(path.join(folder, 'board.json'), JSON.stringify(board))
    const { page } = await app.launch({ env: { ORRERY_BLANK_WINDOW: '1' } })
    await page.setViewportSize({ width: 1366, height: 768 })
    await page.goto(`${uiUrl}#challenge-${challenge}`)
    return measurePage(page)
  })

export const measure = async (): Promise<Sample> => ({
  ...(await withBoard(readBoard('start'), async (page) => ({
    'board-arrange-usual': await measureArranging(page),
    'board-rename-usual': await measureRenaming(page),
  }))),
  ...(await withBoard(readBoard('stage-4'), async (page) => ({
    'board-arrange': await measureArranging(page),
  }))),
  ...(await withBoard(fillBoard(readBoard('start')), async (page) => ({
    'board-rename': await measureRenaming(page),
  }))),
})
