/** A lab of one's own, made and changed in the window: by mouse, then by keyboard alone. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { Panes } from './panes.ts'
import { expect, test } from './window.ts'

test.use({ viewport: { width: 1800, height: 1100 } })

/** Puts a text in place of the first that is found in the open file, as a reader types it. */
async function replaceInCode(page: Page, found: string, text: string) {
  await page.locator('.code-view .view-lines').click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type(found)
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await page.keyboard.insertText(text)
}

/** By key alone. */
async function openDialog(page: Page) {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Find' }).fill('rename this lab')
  await expect(page.getByRole('option').first()).toContainText('Rename this lab')
  await page.keyboard.press('Enter')
}

/** Behind the dialog the editor has gone to a file that is there, and has nothing to save. */
async function expectAnotherFile({ page, status }: Panes) {
  await expect(page.locator('.code-view .view-lines')).toContainText('orrery')
  await expect(status).toContainText('Saved')
}

test('own lab: its scenarios and checks are changed, a mistake is told, a service added', async ({
  context,
  orrery,
}) => {
  orrery.preferTourDone()
  const page = await context.newPage()
  await page.goto(`${await orrery.start()}#retry`)
  const panes = new Panes(page)
  const dialog = page.getByRole('dialog', { name: 'Your lab' })
  const labs = path.join(orrery.folder, 'data', 'labs')
  const text = (file: string) => readFileSync(path.join(labs, 'my-retry', file), 'utf8')

  await test.step('a copy opens, and all of it can be edited', async () => {
    await expect(page.getByRole('heading', { name: 'Retry' })).toBeVisible({ timeout: 90_000 })
    await page.getByRole('tab', { name: 'Sources' }).click()
    await page.getByRole('button', { name: 'Copy this lab' }).click()
    const title = page.getByRole('heading', { name: 'Retry, my way', level: 1 })
    // It is described before, and on a first start so are all others.
    await expect(title).toBeVisible({ timeout: 90_000 })
    await panes.choose('show mine')
    await page.getByRole('button', { name: /^File: / }).click()
    await page.getByRole('menuitem', { name: 'Edit lab.ts' }).click()
    const [, scenario = ''] = /title: '([^']+)'/.exec(text('lab.ts')) ?? []
    await replaceInCode(page, scenario, 'A night at the opera')
    await expect(page.getByText('Saved', { exact: true })).toBeVisible()
    await expect(page.getByText('A night at the opera').first()).toBeVisible()
    expect(text('lab.ts')).toContain('A night at the opera')
  })

  await test.step('a mistake is a sentence at its line, and the lab stays as it was', async () => {
    await replaceInCode(page, 'scenarios', 'scenaries')
    const problems = page.getByRole('region', { name: 'Problems' })
    await expect(problems).toContainText(/lab\.ts \d\d+The lab has an unknown key 'scenaries'/)
    await expect(page.getByText('A night at the opera').first()).toBeVisible()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(problems).toHaveCount(0)
  })

  await test.step('a service comes and goes by keyboard', async () => {
    await openDialog(page)
    await expect(dialog.getByRole('textbox', { name: 'Title' })).toBeFocused()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('Patience')
    await page.keyboard.press('Enter')
    await dialog.getByRole('textbox', { name: /Another service/ }).focus()
    await page.keyboard.type('audit')
    await page.keyboard.press('Enter')
    await expect(dialog).toBeHidden()
    await expect(page.getByRole('button', { name: 'File: audit.ts' })).toBeVisible()
    await expect(page.getByRole('heading', { name: 'Patience', level: 1 })).toBeVisible()
    expect(text('services/audit.ts')).toContain('audit greets')
    await openDialog(page)
    await dialog.getByRole('button', { name: 'Take audit.ts out of the lab' }).press('Enter')
    await expect(dialog).not.toContainText('audit.ts')
    expect(existsSync(path.join(labs, 'my-retry', 'services', 'audit.ts'))).toBe(false)
    await expectAnotherFile(panes)
  })

  await test.step('it is removed after one question, and had back', async () => {
    await dialog.getByRole('button', { name: 'Remove this lab' }).press('Enter')
    await page.keyboard.press('Enter')
    const home = page.getByRole('navigation', { name: 'Labs' })
    await expect(home).toBeVisible()
    await expect(home).not.toContainText('Patience')
    expect(existsSync(path.join(orrery.folder, 'data', 'bin', 'my-retry', 'lab.ts'))).toBe(true)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(page.getByRole('heading', { name: 'Patience', level: 1 })).toBeVisible()
    expect(text('lab.ts')).toContain('A night at the opera')
  })
})
