/** A rebuilt lab opens in its current version, and the user can return to the earlier edits. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { installWithRebuiltLabs } from '../support/rebuilt-labs.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const samples = path.join(e2eRepositoryRoot, 'tests/compatibility/57951d8')
const stored = JSON.parse(readFileSync(path.join(samples, 'data-folder.json'), 'utf8'))
const oldShop: string = stored['workspace/retry/shop.ts']

test('the current version opens, and the user returns to the old work', async ({ orrery }) => {
  const root = path.join(orrery.folder, 'installation')
  installWithRebuiltLabs(root)
  cpSync(path.join(e2eRepositoryRoot, 'out/preload'), path.join(root, 'out/preload'), {
    recursive: true,
  })
  const workspace = path.join(orrery.dataFolder, 'workspace')
  mkdirSync(path.join(workspace, 'retry'), { recursive: true })
  writeFileSync(path.join(workspace, 'retry/shop.ts'), oldShop)
  orrery.preferExplore()
  const page = await orrery.open('#retry', { root })
  const app = new AppPageObject(page)
  const bar = page.getByRole('region', { name: 'Archived version' })
  const lesson = page.getByRole('article', { name: 'Lesson' })

  await expect(lesson).toContainText('allowance', { timeout: 60_000 })
  await lesson.getByRole('button', { name: 'Return to revision 1' }).click()
  await expect(bar).toContainText('This is revision 1 of this lab.', { timeout: 60_000 })
  await expect(lesson).toContainText('budget')
  await app.clearFocus()
  await page.keyboard.press('Control+Enter')
  await app.waitForRunEnd()

  await bar.getByRole('button', { name: 'Open the current version' }).click()
  await expect(lesson).toContainText('allowance', { timeout: 60_000 })
  await expect(bar).toHaveCount(0)
  await app.waitForLab()
  // The lesson starts at the crash of the warehouse, so the editor shows that file.
  await app.expectCode("handle('reserve'")
  await app.replaceCode('// New work.')
  const readNewWork = () => readFileSync(path.join(workspace, 'retry@2/warehouse.ts'), 'utf8')
  await expect(() => expect(readNewWork()).toBe('// New work.')).toPass({ timeout: 30_000 })
  expect(readFileSync(path.join(workspace, 'retry/shop.ts'), 'utf8')).toBe(oldShop)

  // A replay opens with its own revision, whichever one is displayed.
  await page.reload()
  await expect(page.getByRole('button', { name: 'Variant to run: Your code' })).toBeVisible({
    timeout: 60_000,
  })
  await expect(bar).toHaveCount(0)
  await app.chooseFile(path.join(samples, 'without-code.orrery'), () => app.choose('Open a replay'))
  await expect(page.getByText(/identical/i).first()).toBeVisible({ timeout: 60_000 })
  await bar.getByRole('button', { name: 'Open the current version' }).click()

  await lesson.getByRole('button', { name: 'Return to revision 1' }).click()
  await expect(bar).toBeVisible()
  await expect(lesson).toContainText('budget')
})
