/** Tests creating, importing, and deleting a module in the editor. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { getWorkspaceFolder } from '../support/workspace-folder.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1800, height: 1100 } })

const moduleText = "export const greet = (name: string) => 'Hello from ' + name"
const serviceText = `import { log, serve } from 'orrery'
import { greet } from './lib/greeting.ts'
serve(() => Response.json([log(greet('a module'))]))`

test('a new module runs, is restored after a restart, and can be deleted', async ({ orrery }) => {
  orrery.preferExplore()
  let page = await orrery.open('#retry')
  let panes = new AppPageObject(page)
  const stored = path.join(orrery.dataFolder, getWorkspaceFolder('retry'), 'lib/greeting.ts')
  const fileMenu = () => page.getByRole('button', { name: /^File: / })
  const expectFile = (name: string) => expect(fileMenu()).toHaveAccessibleName(`File: ${name}`)
  const showFile = async (name: string) => {
    await panes.showFile(name)
    await expectFile(name)
  }
  const expectRunToUseModule = async () => {
    await page.keyboard.press('ControlOrMeta+Enter')
    await panes.show('Log')
    await expect(panes.bar).toContainText('Hello from a module')
    // The editor follows the run to other files until the run has ended.
    await panes.waitForRunEnd()
    await panes.show('Code')
  }

  await test.step('the dialog validates the path and works by keyboard', async () => {
    await panes.waitForLab()
    await fileMenu().press('Enter')
    await page.getByRole('menuitem', { name: 'New file…' }).press('Enter')
    const input = page.getByRole('dialog', { name: 'New file' }).getByRole('textbox')
    await expect(input).toBeFocused()
    await page.keyboard.type('?')
    await expect(input).toHaveAttribute('aria-invalid', 'true')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Backspace')
    await page.keyboard.type('greeting')
    await page.keyboard.press('Enter')
    await expectFile('lib/greeting.ts')
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await expect(panes.code.getByRole('textbox')).toBeFocused()
  })

  await test.step('a service imports the module', async () => {
    await panes.replaceCode(moduleText)
    await showFile('inventory.ts')
    await panes.replaceCode(serviceText)
    await expectRunToUseModule()
  })

  await test.step('the service is checked against the current text of the module', async () => {
    const problems = panes.code.getByRole('region', { name: 'Problems' })
    await expect(async () => {
      await showFile('inventory.ts')
      await panes.waitForRender()
      await expect(panes.lines).toContainText('lib/greeting', { timeout: 2_000 })
    }).toPass()
    await panes.focusEditor()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('End')
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('F12')
    await expectFile('lib/greeting.ts')
    await panes.replaceCode(moduleText.replace('string', 'number'))
    await expect(problems).toContainText(/inventory\.ts 3.*not assignable/)
    await panes.replaceCode(moduleText)
    await expect(problems.getByText('not assignable')).toHaveCount(0)
  })

  await test.step('after a reset and a restart, a backup restores the module', async () => {
    await page.getByRole('button', { name: 'Actions', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Reset all files' }).click()
    await expect.poll(() => existsSync(stored)).toBe(false)
    await orrery.quit()
    page = await orrery.open('#retry')
    panes = new AppPageObject(page)
    await panes.waitForLab()
    await page.getByRole('button', { name: 'Actions', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Restore a backup…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Restore a backup' })
    await expect(dialog.getByRole('radio', { name: /^Before resetting all files/ })).toBeChecked()
    await expect(dialog.getByRole('region', { name: 'lib/greeting.ts' })).toContainText(moduleText)
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click()
    await expect(page.getByText('The backup was restored.')).toBeVisible()
    await expectRunToUseModule()
    await showFile('lib/greeting.ts')
    await panes.expectCode(moduleText)
  })

  await test.step('deleting the module can be undone', async () => {
    await panes.chooseIn('Actions', 'Delete lib/greeting.ts')
    await expectFile('shop.ts')
    expect(existsSync(stored)).toBe(false)
    await expect(panes.code).toContainText("Cannot find module './lib/greeting.ts'")
    await page.getByRole('button', { name: 'Undo', exact: true }).click()
    await panes.expectCode(moduleText)
    await expect(panes.status).toContainText('Saved')
    expect(readFileSync(stored, 'utf8')).toBe(moduleText)
  })
})
