/** Chooses every command of the menu bar, and quits after a failed save. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Menu as ElectronMenu } from 'electron'
import { packagedApp } from './electron.ts'
import { expect, desktopTest as test } from './fixtures.ts'
import { chooseMenuItem, isEnabled } from './menu-items.ts'
import { AppPageObject } from './panes.ts'

const canInspect = packagedApp === undefined
test.skip(!canInspect, 'The main process of a packaged app cannot be inspected.')

/** These items leave the lab or its layout, so they come last. */
const navigationItems = [
  ...['layout-read', 'layout-solve', 'layout-cards', 'layout-explore', 'copy-lab', 'new-lab'],
  ...['go-home', 'review-page', 'cards', 'learner-guide', 'teacher-guide', 'manual', 'licenses'],
  ...['go-back', 'go-forward', 'catalogue'],
]
const editorItems = ['undo', 'redo', 'select-all', 'format']

test('every menu item works without an error', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#retry')
  const desktop = orrery.window
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.waitForRunEnd()
  const ids = await desktop.main.evaluate(async ({ Menu, dialog, shell }) => {
    const cancel = async () => ({ canceled: true, filePath: '', filePaths: [] })
    Object.assign(dialog, { showOpenDialog: cancel, showSaveDialog: cancel })
    // On Linux, the real function never settles either.
    shell.openPath = async () => (process.platform === 'linux' ? new Promise(() => {}) : '')
    // Electron itself implements the items that have a role.
    const list = ({ items }: ElectronMenu): string[] =>
      items.flatMap(({ id, role, submenu }) => (submenu ? list(submenu) : id && !role ? [id] : []))
    return list(Menu.getApplicationMenu()!)
  })
  const others = ids.filter((id) => ![...navigationItems, ...editorItems, 'stop'].includes(id))
  expect(others).toContain('open-data-folder')
  const choose = (id: string) =>
    test.step(id, async () => {
      const downloads = /^save-(?!pdf|anki)/.test(id)
      await Promise.all([downloads && page.waitForEvent('download'), chooseMenuItem(desktop, id)])
      if (id === 'open-data-folder' || id === 'open-log')
        await expect(page.getByText(/^Opening/).first()).toBeVisible()
      await page.evaluate(() => new Promise(requestAnimationFrame))
      expect(await page.getByText(/internal error/i).count()).toBe(0)
      await page.keyboard.press('Escape')
    })
  await panes.show('Code')
  for (const id of editorItems) {
    await panes.focusEditor()
    await choose(id)
  }
  for (const id of others) {
    await choose(id)
    // These items hide panes that later items need.
    if (id === 'toggle-lesson' || id === 'maximize-code') await choose(id)
  }
  await panes.show('Code')
  await panes.replaceCode('while (true) Array(1e6).fill(0)')
  await chooseMenuItem(desktop, 'run')
  await choose('stop')
  await expect.poll(() => isEnabled(desktop, 'stop')).toBe(false)
  for (const id of navigationItems) {
    const before = page.url()
    await choose(id)
    if (id.endsWith('-lab')) await expect(page).not.toHaveURL(before)
  }
})

test('an answer that cannot be saved is handed in, exported, or discarded', async ({ orrery }) => {
  const page = await orrery.open('#retry?exercise=cap-the-backoff')
  const desktop = orrery.window
  await expect(page.locator('.view-lines')).toBeVisible()
  // A file in place of the folder makes every save fail.
  mkdirSync(orrery.dataFolder, { recursive: true })
  writeFileSync(path.join(orrery.dataFolder, 'answers'), '')
  await page.locator('.view-lines').click()
  await page.keyboard.insertText('/*unsaved*/')
  const readDownload = async (action: () => Promise<unknown>) => {
    const [download] = await Promise.all([page.waitForEvent('download'), action()])
    return readFileSync(await download.path(), 'utf8')
  }
  await page.locator('.solve-toolbar').getByRole('button', { name: /^More/ }).click()
  const handIn = page.getByRole('menuitem', { name: 'Save for handing in' })
  expect(JSON.parse(await readDownload(() => handIn.click()))).toMatchObject({
    appVersion: expect.any(String),
    lab: 'retry',
    exercise: 'cap-the-backoff',
    files: { 'shop.ts': expect.stringContaining('/*unsaved*/') },
  })

  const quit = (response: number) =>
    desktop.answerDialog('showMessageBox', { response }, () =>
      desktop.main.evaluate(async ({ app }) => app.quit()),
    )
  expect(await quit(1)).toMatchObject({
    detail: expect.stringContaining('shop.ts'),
    buttons: ['Export all data…', 'Cancel', 'Discard and quit'],
  })
  expect(await readDownload(() => quit(0))).toContain('/*unsaved*/')
  await quit(2)
  expect(await desktop.process.ended).toBe(0)
})
