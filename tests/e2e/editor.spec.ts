/** Tests the maximized editor, the file tabs, the SDK reference, and building a new lab. */
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1440, height: 900 } })

async function expectAccessible(page: Page, within: string): Promise<void> {
  expect(await findAxeViolations(page, { within })).toEqual([])
}

/** Returns the number of whole lines that fit in the editor below its padding. */
const countLines = (page: Page) =>
  page.locator('.code-view .monaco-editor').evaluate((editor) => {
    const { top, bottom } = editor.getBoundingClientRect()
    const lineHeight = editor.querySelector('.view-line')?.clientHeight ?? Number.NaN
    return Math.floor((Math.min(bottom, innerHeight) - top - 10) / lineHeight)
  })

const serviceText = `import express from 'express'
import { db } from 'orrery'
await db.query('create table if not exists links (code text primary key)')
const app = express().use(express.json())
app.post('/orders', async (request, response) => {
  await db.query('insert into links values ($1)', [request.body.id])
  response.sendStatus(201)
})
app.listen(3000)`

test('maximizes the editor next to the reference', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#sharding')
  const panes = new AppPageObject(page)
  const exercise = new ExercisePageObject(panes, 'grow-quietly')
  const selectedTab = panes.code.getByRole('tab', { selected: true })
  await panes.waitForLab()
  await exercise.enter()
  await expect(page.locator('.line-numbers.active-line-number')).toHaveText('5')

  await test.step('one key makes room for the code', async () => {
    await page.keyboard.press('F9')
    await expect(page.locator('.map')).toHaveCount(0)
    await expect.poll(() => countLines(page)).toBeGreaterThanOrEqual(30)
    await page.setViewportSize({ width: 1280, height: 720 })
    await expect.poll(() => countLines(page)).toBeLessThan(30)
    expect(await countLines(page)).toBeGreaterThanOrEqual(22)
    await expect(panes.code.getByRole('textbox')).toBeFocused()
    await expect(exercise.bar).toBeVisible()
    await panes.bar.getByRole('button', { name: 'Run', exact: true }).click()
    await panes.waitForRunEnd()
    await expect(page.locator('.playback-and-status').getByText('Not met')).toBeInViewport()
  })

  await test.step('the tabs work by keyboard and mark read-only files', async () => {
    await selectedTab.press('End')
    await expect(selectedTab).toHaveAccessibleName('checks.ts (read-only)')
    await expect(selectedTab).toBeFocused()
    await expect(selectedTab).toBeInViewport({ ratio: 0.9 })
    await page.keyboard.press('ArrowRight')
    await expect(selectedTab).toHaveText('router.ts')
    await expectAccessible(page, '.file-tabs')
  })

  await test.step('the reference opens next to the code', async () => {
    await panes.chooseIn('Actions', 'SDK reference')
    const reference = page.getByRole('region', { name: 'SDK reference' })
    await expect(reference.getByRole('searchbox')).toBeFocused()
    await expectAccessible(page, '.sdk-reference')
    await page.keyboard.type('ServiceSpec')
    await page.keyboard.press('Enter')
    await expect(reference).toContainText('All replicas share')
    await reference.getByRole('link', { name: 'CpuCost' }).click()
    await expect(reference.getByRole('heading', { name: 'CpuCost' })).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(reference).toHaveCount(0)
    await expect(panes.code.getByRole('textbox')).toBeFocused()
  })

  await page.getByRole('button', { name: 'Restore the layout' }).click()
  await expect(page.locator('.map')).toBeVisible()
})

test('builds a system from a new lab', async ({ orrery }) => {
  orrery.preferExplore({ opensInExplore: false, lessonInExplore: false })
  const page = await orrery.open('#/labs', { viewport: { width: 1366, height: 768 } })
  const panes = new AppPageObject(page)
  const dialog = page.getByRole('dialog', { name: 'Your lab' })
  const submit = async (field: string, text: string) => {
    await dialog.getByRole('textbox', { name: field }).fill(text)
    await page.keyboard.press('Enter')
  }
  await page.getByRole('button', { name: 'New lab' }).click()
  await panes.waitForRunEnd()
  await expect(page.locator('.playback-and-status')).toContainText('No requirement failed')
  await expect(page.getByRole('button', { name: 'File: api.ts' })).toBeVisible()
  await panes.run()
  expect(await countLines(page)).toBeGreaterThanOrEqual(20)
  await expect(page.locator('[data-map-node="queue:orders"] > *')).toBeInViewport()

  await test.step('services and scenarios change together with lab.ts', async () => {
    await panes.chooseInLabMenu('Manage lab')
    await submit('New service', 'cache')
    await submit('New scenario', 'Peak load')
    await expect(dialog.getByRole('button', { name: 'Peak load', exact: true })).toBeVisible()
    await dialog.getByRole('button', { name: 'Rename api' }).click()
    await submit('New name for api', 'shortener')
    await dialog.getByRole('button', { name: 'Delete cache' }).click()
    await dialog.getByRole('button', { name: 'Undo' }).click()
    await expect(dialog.getByRole('button', { name: 'cache', exact: true })).toBeVisible()
    await expectAccessible(page, '.own-lab')
    await dialog.getByRole('button', { name: 'shortener', exact: true }).click()
  })

  await test.step('an error shows how to add a database, and the new table appears', async () => {
    await page.keyboard.press('F9')
    await panes.replaceCode(serviceText)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(panes.code).toContainText("services: { 'shortener': { database: true } }")
    await panes.showFile('lab.ts')
    await panes.lines.getByText('shortener:').click()
    for (const key of ['End', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key)
    await page.keyboard.insertText(', database: true')
    await page.keyboard.press('ControlOrMeta+Enter')
    await panes.show('Data')
    await expect(panes.table('links')).toBeVisible()
    await panes.chooseIn(/^Speed/, 'Go to end')
    await expect.poll(() => panes.countRows('links')).toBeGreaterThan(10)
  })

  await test.step('the lesson is edited in the editor', async () => {
    await panes.show('Code')
    await panes.code.getByRole('tab', { name: 'note.md' }).click()
    await panes.focusEditor()
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.insertText('\nShort links redirect to long ones.')
    await expect(panes.note).toContainText('Short links redirect to long ones.')
    await expect(panes.note.locator('.fault')).toHaveCount(0)
    await expect(panes.status).toContainText('Saved')
  })
})

test('explains handle and call until the user dismisses the sentence', async ({ orrery }) => {
  orrery.preferExplore()
  const panes = new AppPageObject(await orrery.open('#object-store'))
  const note = panes.code.getByText('handle() stands for')
  await panes.waitForLab()
  await panes.showFile('store.ts')
  await expect(note).toHaveCount(0)
  await panes.showFile('site.ts')
  await expect(note).toBeVisible()
  await panes.code.getByRole('button', { name: 'Dismiss explanation' }).click()
  await panes.showFile('logger.ts')
  await expect(note).toHaveCount(0)
})

test('marks a mistake in a .proto file, and updates the types after an edit', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const panes = new AppPageObject(await orrery.open('#rpc-and-rest'))
  const { keyboard } = panes.page
  const replaceLine = async (text: string): Promise<void> => {
    for (const key of ['End', 'Shift+Home']) await keyboard.press(key)
    await keyboard.insertText(text)
  }
  await panes.waitForLab()
  await panes.showFile('proto/bank.proto')
  await panes.focusEditor()
  for (const key of ['ControlOrMeta+Home', ...Array(12).fill('ArrowDown')])
    await keyboard.press(key)
  await replaceLine('uint32 payer = 5;')
  await expect(panes.code).toContainText(/bank\.proto\s*13\s*The number 5 is reserved/)
  await replaceLine('uint32 payer = 1;')
  await expect(panes.code).toContainText("'from' does not exist")
})
