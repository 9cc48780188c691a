/** Two tabs, or a tab and an external editor, edit the same files without losing any text. */
import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { BrowserContext, Page } from '@playwright/test'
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
    const workspace = path.join(orrery.folder, 'data', 'workspace', 'cap-theorem@3')
    const file = path.join(workspace, 'shop.ts')
    const code = (): string => readFiles(workspace, /^shop\.ts$/).join()

    await test.step('each tab continues from the text that the other has saved', async () => {
      await typeAtTop(first, '// AAA')
      await expect(second.lines).toContainText('AAA')
      await typeAtTop(second, '// BBB')
      await expect(first.lines).toContainText('BBB')
      expect(code()).toMatch(/^\/\/ BBB\n\/\/ AAA\n/)
      expect(readdirSync(workspace)).toEqual(['shop.ts'])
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
  await expect(page.getByRole('heading', { name: / \(copy\)$/, level: 1 })).toBeVisible({
    timeout: 90_000,
  })
  await panes.choose('show pattern')

  prepend('services/shop.ts', '// AAA')
  await focusWindow(page)
  await page.locator('.variant-menu[data-variant=pattern]').waitFor()
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(panes.lines).toContainText('AAA')

  await page.getByRole('tab', { name: 'lab.ts' }).click()
  prepend('lab.ts', '// BBB')
  await typeAtTop(panes, '// CCC')
  await expect(page.getByText(/my-cap-theorem\.lab\.ts\.as-it-was-/)).toBeVisible()
  expect(readFiles(path.join(data, 'bin'), /as-it-was/)).toEqual([
    expect.stringMatching(/^\/\/ BBB\n/),
  ])
  // A reload is not typing, so it has not started an edited copy of the service.
  expect(existsSync(path.join(data, 'workspace', 'my-cap-theorem'))).toBe(false)
})
