/** Tests the menus, dialogs, and recovery of the desktop window. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { SaveDialogOptions } from 'electron'
import type { DesktopWindow } from './desktop-window.ts'
import { packagedApp } from './electron.ts'
import { expect, desktopTest as test } from './fixtures.ts'
import { chooseMenuItem, isEnabled } from './menu-items.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const canInspect = packagedApp === undefined
test.skip(!canInspect, 'The main process of a packaged app cannot be inspected.')

const readMenuTitles = ({ main }: DesktopWindow): Promise<string[] | undefined> =>
  main.evaluate(async ({ Menu }) => Menu.getApplicationMenu()?.items.map(({ label }) => label))

test('offers menus, search, history, PDFs, and help', async ({ orrery }) => {
  orrery.preferExplore({ theme: 'dark' })
  const replay = path.join(orrery.folder, 'my run.orrery')
  const cli = path.join(e2eRepositoryRoot, 'out', 'workers', 'cli.js')
  execFileSync(process.execPath, [cli, 'run', 'retry', '--save', replay])
  const missing = path.join(orrery.folder, 'nothing.orrery')
  const desktop = await orrery.launch({ args: [missing, pathToFileURL(replay).href] })
  const { page, main } = desktop
  const panes = new AppPageObject(page)
  await page.setViewportSize({ width: 1440, height: 900 })

  await test.step('a file URL opens, and a missing file is reported', async () => {
    await expect(page.getByText('replayed: identical')).toBeVisible()
    await expect(page.getByText('nothing.orrery could not be read')).toBeVisible()
    await page.getByRole('button', { name: 'Dismiss message' }).click()
  })

  await test.step('the stacked layout shows the verdict', async () => {
    await page.setViewportSize({ width: 1200, height: 750 })
    await expect(panes.code).toBeHidden()
    await expect(page.getByText('replayed: identical')).toBeVisible()
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  await test.step('a save dialog has a title and a filter', async () => {
    const download = await main.evaluateHandle(async ({ session }) => ({
      options: new Promise<SaveDialogOptions>((resolve) =>
        session.defaultSession.once('will-download', (_, item) =>
          resolve(item.getSaveDialogOptions()),
        ),
      ),
    }))
    await chooseMenuItem(desktop, 'save-run')
    expect(await download.evaluate(async ({ options }) => options)).toMatchObject({
      title: 'Save file',
      filters: [{ name: 'Orrery replays', extensions: ['orrery'] }, { name: 'All files' }],
    })
  })

  await test.step("the editor's menu is opaque and pastes, and the Edit menu undoes", async () => {
    await main.evaluate(async ({ clipboard }) => clipboard.writeText('/*pasted*/'))
    await panes.show('Code')
    await panes.focusEditor()
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.press('Shift+F10')
    const menu = page.locator('.monaco-menu-container .monaco-scrollable-element')
    await expect(menu).toHaveCSS('background-color', 'rgb(25, 28, 32)')
    await menu.getByRole('menuitem', { name: 'Paste' }).hover()
    await page.keyboard.press('Enter')
    await expect(panes.lines).toContainText('/*pasted*/')
    await chooseMenuItem(desktop, 'undo')
    await expect(panes.lines).not.toContainText('/*pasted*/')
  })

  await test.step('Find searches the editor or the page, depending on the focus', async () => {
    await chooseMenuItem(desktop, 'find-in-page')
    await expect(page.locator('.find-widget.visible')).toBeVisible()
    await page.keyboard.press('Escape')
    await panes.note.getByRole('heading', { level: 1 }).click()
    await page.keyboard.press('ControlOrMeta+f')
    await page.getByRole('textbox', { name: 'Find in page' }).fill('JITTER')
    await expect(page.getByRole('search')).toContainText(/1 of \d+/)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('search')).toContainText(/2 of \d+/)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('search')).toBeHidden()
  })

  const savePdf = async (filePath: string) =>
    desktop.answerDialog('showSaveDialog', { filePath }, () => chooseMenuItem(desktop, 'save-pdf'))
  for (const name of ['retry.pdf', 'orrery-review.pdf']) {
    await test.step(`the page is saved as ${name}`, async () => {
      if (name !== 'retry.pdf') {
        await page.evaluate(() => location.assign('#/study/review?labs=retry,sharding'))
        await page.getByRole('switch', { name: /^Add terms/ }).click()
        await expect(page.getByRole('button', { name: 'Save as PDF' })).toBeEnabled()
      }
      const file = path.join(orrery.folder, name)
      expect(await savePdf(file)).toMatchObject({
        title: 'Save as PDF',
        defaultPath: expect.stringContaining(name),
      })
      await expect(page.getByText(file)).toBeVisible()
      // The app's layout would clip the document to one page.
      expect(readFileSync(file, 'latin1').match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(1)
    })
  }

  await test.step('a PDF that cannot be written is reported', async () => {
    await savePdf(path.join(replay, 'review.pdf'))
    await expect(page.getByText('review.pdf could not be saved')).toBeVisible()
  })

  await test.step('the manual has working links, and Back returns', async () => {
    const title = page.getByRole('article').getByRole('heading', { level: 1 })
    await chooseMenuItem(desktop, 'manual')
    await page.getByRole('navigation').getByRole('link', { name: 'The window' }).click()
    await page.getByRole('article').getByRole('link', { name: 'byte order mark' }).click()
    await expect(page.getByRole('heading', { name: 'Encodings' })).toBeInViewport()
    await chooseMenuItem(desktop, 'go-back')
    await expect(title).toHaveText('The window')
    await chooseMenuItem(desktop, 'go-forward')
    await expect(title).toHaveText('Files')
    for (const id of ['go-forward', 'run', 'save-pdf', 'undo'])
      await expect.poll(() => isEnabled(desktop, id)).toBe(false)
  })

  await test.step('About copies its details and leads to the licenses', async () => {
    await chooseMenuItem(desktop, 'about')
    await expect(page.getByRole('dialog')).toContainText('Electron')
    await page.getByRole('button', { name: 'Copy details' }).click()
    await expect
      .poll(() => main.evaluate(async ({ clipboard }) => clipboard.readText()))
      .toMatch(/^Version: .*\nElectron: \d+/s)
    await page.getByRole('button', { name: 'Licenses' }).click()
    await expect(page.getByRole('article')).toContainText('The Orrery authors')
    await page.getByText(/^react \d/).click()
    await expect(page.locator('details[open]')).toContainText('Meta Platforms')
  })

  await test.step('the window follows the theme, and the menus follow the language', async () => {
    const readTheme = () =>
      main.evaluate(async ({ BrowserWindow, nativeTheme }) => [
        nativeTheme.themeSource,
        BrowserWindow.getAllWindows()[0]?.getBackgroundColor(),
      ])
    expect(await readTheme()).toEqual(['dark', '#131518'])
    await chooseMenuItem(desktop, 'theme-light')
    await expect.poll(readTheme).toEqual(['light', '#ECEEF0'])
    await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(236, 238, 240)')
    expect(await readMenuTitles(desktop)).toEqual(
      expect.arrayContaining(['&File', '&Edit', '&View', '&Go', '&Run', '&Help']),
    )
    await panes.choose('Deutsch')
    await expect.poll(() => readMenuTitles(desktop)).toContain('&Datei')
  })
})

test('survives an import, a busy page, a restart, and crashes', async ({ orrery }) => {
  orrery.preferExplore()
  const first = await orrery.launch()
  const { page } = first
  const panes = new AppPageObject(page)
  const bounds = { x: 40, y: 60, width: 960, height: 640 }

  await test.step('the window reloads after an import', async () => {
    const file = path.join(orrery.folder, 'export.json')
    const files = { 'notes/saga.md': 'Imported' }
    writeFileSync(file, JSON.stringify({ orrery: 'data', format: 1, files }))
    const options = await first.answerDialog('showOpenDialog', { filePaths: [file] }, () =>
      chooseMenuItem(first, 'restore-data'),
    )
    expect(options).toMatchObject({
      title: 'Import data',
      filters: [
        { name: 'JSON files', extensions: ['json'] },
        { name: 'All files', extensions: ['*'] },
      ],
    })
    await page.getByRole('button', { name: 'Import 1 file' }).click()
    await Promise.all([
      page.waitForEvent('load'),
      page.getByRole('button', { name: 'Close and reload' }).click(),
    ])
    await expect(panes.pages).toBeVisible()
  })

  await test.step('closing waits for the last edit of a busy page', async () => {
    await first.main.evaluate(async ({ BrowserWindow }, bounds) => {
      BrowserWindow.getAllWindows()[0]?.setBounds(bounds)
    }, bounds)
    await page.evaluate(() => location.assign('#retry'))
    await chooseMenuItem(first, 'layout-read')
    await panes.chooseInLabMenu('My note')
    await page.locator('.own-note textarea').focus()
    await page.evaluate(() => {
      const block = () => {
        const endMs = Date.now() + 1_500
        while (Date.now() < endMs);
      }
      addEventListener('input', () => setTimeout(block, 50), { once: true })
    })
    await page.keyboard.insertText('The last word')
    await first.main.evaluate(async ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.close(),
    )
    expect(await first.process.ended).toBe(0)
    const note = path.join(orrery.dataFolder, 'notes', 'retry.md')
    expect(readFileSync(note, 'utf8')).toContain('The last word')
  })

  const second = await orrery.launch()
  const restored = second.main.evaluate(async ({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]?.getBounds(),
  )
  expect(await restored).toEqual(bounds)

  await test.step('a crashed page reloads, and the third crash asks the user', async () => {
    await second.page.getByRole('main').waitFor()
    // Playwright cannot use a page again after it has crashed.
    const crashAndWaitForReload = () =>
      second.main.evaluate(async ({ webContents }) => {
        const page = webContents.getAllWebContents()[0]!
        process.kill(page.getOSProcessId(), 'SIGKILL')
        return new Promise<void>((resolve) => page.once('did-finish-load', () => resolve()))
      })
    await crashAndWaitForReload()
    await crashAndWaitForReload()
    expect(
      await second.answerDialog('showMessageBox', { response: 0 }, crashAndWaitForReload),
    ).toMatchObject({ message: 'The window crashed several times.' })
    const logFile = path.join(orrery.dataFolder, 'electron', 'logs', 'orrery.log')
    const log = readFileSync(logFile, 'utf8')
    expect(log.match(/The window's process ended/g)).toHaveLength(3)
  })
})
