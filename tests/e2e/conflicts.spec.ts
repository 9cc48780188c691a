/** Two tabs, or a tab and an external editor, edit the same files without losing any text. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import type { BrowserContext, Page } from '@playwright/test'
import { getWorkspaceFolder } from '../support/workspace-folder.ts'
import { browserTest, expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const viewport = { width: 1800, height: 1100 }

async function openTab(context: BrowserContext, url: string): Promise<AppPageObject> {
  const panes = new AppPageObject(await context.newPage())
  await panes.page.setViewportSize(viewport)
  await panes.page.goto(url)
  await panes.waitForLab()
  return panes
}

async function typeAtTop(panes: AppPageObject, text: string): Promise<void> {
  const { page } = panes
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.insertText(`${text}\n`)
}

/** Playwright treats every page as focused, so a page never receives this event by itself. */
async function focusWindow(page: Page): Promise<void> {
  await page.evaluate(() => window.dispatchEvent(new Event('focus')))
}

function readFiles(folder: string, pattern: RegExp): string[] {
  const names = existsSync(folder) ? readdirSync(folder) : []
  return names
    .filter((name) => pattern.test(name))
    .map((name) => readFileSync(path.join(folder, name), 'utf8'))
}

browserTest(
  'conflicts: two tabs and an editor share a service file and a note',
  async ({ context, orrery }) => {
    orrery.preferExplore()
    const url = `${await orrery.start()}#cap-theorem?variant=mine`
    const first = await openTab(context, url)
    const second = await openTab(context, url)
    const workspace = path.join(orrery.folder, 'data', getWorkspaceFolder('cap-theorem'))
    const file = path.join(workspace, 'shop.ts')
    const code = (): string => readFiles(workspace, /^shop\.ts$/).join()

    await test.step('each tab continues from the text that the other has saved', async () => {
      await typeAtTop(first, '// AAA')
      await expect(second.lines).toContainText('AAA')
      await typeAtTop(second, '// BBB')
      await expect(first.lines).toContainText('BBB')
      expect(code()).toMatch(/^\/\/ BBB\n\/\/ AAA\n/)
      expect(readdirSync(workspace)).toEqual(['shop.ts', 'shop.ts.start', 'variant.txt'])
    })

    await test.step('an external edit appears on focus, and the file is not rewritten', async () => {
      const external = `// CCC\n${code()}`.replaceAll('\n', '\r\n')
      writeFileSync(file, external)
      await focusWindow(second.page)
      await expect(second.lines).toContainText('CCC')
      await expect(second.status).toContainText('Saved')
      expect(code()).toBe(external)
    })

    await test.step('typing in a stale tab keeps the other version and says where', async () => {
      await typeAtTop(first, '// DDD')
      for (const { page } of [first, second]) {
        await expect(page.getByText(`the other version is in ${file}.as-it-was-`)).toBeVisible()
      }
      await expect(second.lines).toContainText('DDD')
      expect(readFiles(workspace, /as-it-was/)).toEqual([expect.stringContaining('// CCC')])
    })

    await test.step('the note follows the same rules', async () => {
      const notes = path.join(orrery.folder, 'data', 'notes')
      const noteIn = ({ note }: AppPageObject) => note.getByRole('textbox')
      for (const panes of [first, second]) await panes.chooseInLabMenu('My note')
      await noteIn(first).fill('one')
      await expect(noteIn(second)).toHaveValue('one')
      await noteIn(second).fill('one two')
      await expect(noteIn(first)).toHaveValue('one two')
      appendFileSync(path.join(notes, 'cap-theorem.md'), ' external')
      await noteIn(first).fill('one two three')
      await expect(noteIn(second)).toHaveValue('one two three')
      await expect(first.page.getByText(/cap-theorem\.md\.as-it-was-/)).toBeVisible()
      expect(readFiles(notes, /as-it-was/)).toEqual(['one two external'])
    })
  },
)

test('conflicts: a custom lab follows an external editor', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#cap-theorem', { viewport })
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  const data = path.join(orrery.folder, 'data')
  const prepend = (name: string, line: string): void => {
    const file = path.join(data, 'labs', 'my-cap-theorem', name)
    writeFileSync(file, `${line}\n${readFileSync(file, 'utf8')}`)
  }
  await panes.chooseInLabMenu('Sources')
  await page.getByRole('button', { name: 'Copy this lab to customize it' }).click()
  await expect(page.getByRole('heading', { name: / \(copy\)$/, level: 1 })).toBeVisible()
  await panes.variant('pattern')

  prepend('services/shop.ts', '// AAA')
  await focusWindow(page)
  await page.locator('.variant[data-variant=pattern]').waitFor()
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(panes.lines).toContainText('AAA')

  await panes.showFile('lab.ts')
  prepend('lab.ts', '// BBB')
  await typeAtTop(panes, '// CCC')
  await expect(page.getByText(/my-cap-theorem\.lab\.ts\.as-it-was-/)).toBeVisible()
  expect(readFiles(path.join(data, 'bin'), /as-it-was/)).toEqual([
    expect.stringMatching(/^\/\/ BBB\n/),
  ])
  // A reload is not typing, so it has not started an edited copy of the service.
  expect(existsSync(path.join(data, 'workspace', 'my-cap-theorem'))).toBe(false)
})

browserTest('conflicts: two tabs and an editor share a board', async ({ context, orrery }) => {
  const url = `${await orrery.start()}#challenge-url-shortener`
  const [first, second] = [await context.newPage(), await context.newPage()]
  const file = path.join(orrery.dataFolder, 'boards/url-shortener/board.json')
  const moveBox = (page: Page, name: RegExp) =>
    page.getByRole('button', { name }).first().press('Shift+ArrowDown')
  const readBoard = () => JSON.parse(readFiles(path.dirname(file), /^board\.json$/)[0] ?? '{}')
  const writeNote = (text: string): void => {
    const board = readBoard()
    const drawing = { ...board.drawing, notes: [{ x: 0, y: 0, text }] }
    writeFileSync(file, JSON.stringify({ ...board, drawing }))
  }
  const notice = second.getByText('was also changed in another window or editor')
  for (const page of [first, second]) await page.goto(url)

  await test.step('each tab continues from the board that the other has saved', async () => {
    await expect(second.getByRole('button', { name: 'Undo' })).toBeDisabled()
    await moveBox(first, /^Database main/)
    await expect(second.getByRole('button', { name: 'Undo' })).toBeEnabled()
    await moveBox(second, /^Service api/)
    const readHistory = () => JSON.parse(readFiles(path.dirname(file), /^history/)[0]!)
    await expect.poll(() => readHistory().undo).toHaveLength(2)
    await expect.poll(readBoard).not.toEqual(readHistory().undo[1])
  })

  await test.step('an external edit appears on focus', async () => {
    writeNote('Seen')
    await expect(async () => {
      await focusWindow(second)
      await expect(second.getByRole('button', { name: 'Seen' })).toBeVisible({ timeout: 2_000 })
    }).toPass()
    await expect(notice).toHaveCount(0)
  })

  await test.step('an edit of a stale board keeps the other version in the menu', async () => {
    writeNote('Unseen')
    await moveBox(second, /^Service api/)
    await expect(notice).toBeVisible()
    await second.getByRole('button', { name: 'Export and other actions' }).click()
    await second.getByRole('menuitem', { name: /^Restore the backup/ }).click()
    await expect(first.getByRole('button', { name: 'Unseen' })).toBeVisible()
  })
})

test('conflicts: two workspaces of release 0.6.0 that claim one variant both open', async ({
  orrery,
}) => {
  const samples = readFileSync('tests/compatibility/dce8cdc63/data-folder.json', 'utf8')
  for (const [name, text] of Object.entries<string>(JSON.parse(samples))) {
    mkdirSync(path.join(orrery.dataFolder, path.dirname(name)), { recursive: true })
    writeFileSync(path.join(orrery.dataFolder, name), text)
  }
  const page = await orrery.open('#retry?layout=explore')
  await page.getByRole('button', { name: 'Earlier work' }).click()
  const dialog = page.getByRole('dialog', { name: 'Earlier work' })
  for (const [workspace, code] of Object.entries({
    'answers/retry@2/variant--naive': 'My edit of Immediate',
    'answers/retry@2/variant--once': 'Second edit of No retries',
    'workspace/retry@2': 'My own retry loop',
  })) {
    await dialog.getByTitle(workspace, { exact: true }).click()
    await expect(dialog).toContainText(code)
  }
})
