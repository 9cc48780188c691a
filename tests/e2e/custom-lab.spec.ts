/** Tests creating and editing a custom lab, by mouse and by keyboard. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1800, height: 1100 } })

/** Replaces the first match in the open file through the editor's find widget. */
async function replaceInCode(page: Page, found: string, text: string) {
  await page.locator('.code-view').click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type(found)
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await page.keyboard.insertText(text)
}

/** Opens the custom lab dialog by keyboard. */
async function openDialog(page: Page) {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Find' }).fill('rename this lab')
  await expect(page.getByRole('option').first()).toContainText('Rename this lab')
  await page.keyboard.press('Enter')
}

/**
 * Checks that the editor behind the dialog has switched to an existing file and has no unsaved
 * changes.
 */
async function expectAnotherFile({ page, status }: AppPageObject) {
  await expect(page.locator('.code-view .view-lines')).toContainText('orrery')
  await expect(status).toContainText('Saved')
}

test('edits a custom lab, reports an error in it, and adds a service', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#retry')
  const panes = new AppPageObject(page)
  const dialog = page.getByRole('dialog', { name: 'Your lab' })
  const labs = path.join(orrery.dataFolder, 'labs')
  const text = (file: string) => readFileSync(path.join(labs, 'my-retry', file), 'utf8')

  await test.step('the copy opens, and its definition is editable', async () => {
    await expect(panes.note.getByRole('heading', { level: 1 })).toHaveText('Retry')
    await panes.chooseInLabMenu('Copy this lab')
    const title = page.getByRole('heading', { name: 'Retry (copy)', level: 1 })
    await expect(title).toBeVisible()
    await panes.variant('mine')
    await panes.showFile('lab.ts')
    const scenario = (await page.getByRole('button', { name: /^Scenario: / }).textContent()) ?? ''
    await replaceInCode(page, scenario, 'A night at the opera')
    await expect(page.getByText('Saved', { exact: true })).toBeVisible()
    await expect(page.getByText('A night at the opera').first()).toBeVisible()
    expect(text('lab.ts')).toContain('A night at the opera')
  })

  await test.step('an error is reported at its line, and the last valid lab stays loaded', async () => {
    await replaceInCode(page, 'scenarios', 'scenaries')
    const problems = page.getByRole('region', { name: 'Problems' })
    await expect(problems).toContainText(/lab\.ts \d\d+The lab has an unknown key 'scenaries'/)
    await panes.scenario('A night at the opera')
    await panes.focusEditor()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(problems).toHaveCount(0)
  })

  await test.step('a service is added and removed by keyboard', async () => {
    await openDialog(page)
    await expect(dialog.getByRole('textbox', { name: 'Title' })).toBeFocused()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('Patience')
    await page.keyboard.press('Enter')
    await dialog.getByRole('textbox', { name: /New service/ }).focus()
    await page.keyboard.type('audit')
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'audit', exact: true }).press('Enter')
    await expect(dialog).toBeHidden()
    await expect(page.getByRole('button', { name: 'File: audit.ts' })).toBeVisible()
    await expect(page.getByRole('heading', { name: 'Patience', level: 1 })).toBeVisible()
    await expect(panes.status).toContainText('Saved')
    expect(text('services/audit.ts')).toContain("fetch('http://audit:3000/")
    await openDialog(page)
    await dialog.getByRole('button', { name: 'Delete audit' }).press('Enter')
    await expect(dialog).toContainText('“audit” was deleted.')
    await expectAnotherFile(panes)
    expect(existsSync(path.join(labs, 'my-retry', 'services', 'audit.ts'))).toBe(false)
  })

  await test.step('its backup also restores its entry in lab.ts', async () => {
    expect(text('lab.ts')).not.toContain('audit')
    await page.keyboard.press('Escape')
    await panes.chooseIn(/^File: /, 'Restore a backup')
    const backups = page.getByRole('dialog')
    await expect(backups).toContainText('Before deleting services/audit.ts')
    await backups.getByRole('button', { name: /^Restore/ }).click()
    await expect.poll(() => text('lab.ts')).toContain('audit')
    await openDialog(page)
  })

  await test.step('the lab is deleted after a confirmation and then restored', async () => {
    await dialog.getByRole('button', { name: 'Delete this lab' }).press('Enter')
    await page.keyboard.press('Enter')
    const home = page.getByRole('navigation', { name: 'Labs' })
    await expect(home).toBeVisible()
    await expect(home).not.toContainText('Patience')
    expect(existsSync(path.join(orrery.dataFolder, 'bin', 'my-retry', 'lab.ts'))).toBe(true)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(page.getByRole('heading', { name: 'Patience', level: 1 })).toBeVisible()
    expect(text('lab.ts')).toContain('A night at the opera')
  })
})
