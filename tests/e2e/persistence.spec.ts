/** Tests that UI state and user data persist, and that failures to save are reported. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { exportAllData, openAbout } from './about-dialog.ts'
import { expect, isolatedTest, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('restores the state of a lab when the user returns to it', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#load-balancer')
  const panes = new AppPageObject(page)
  const { bar } = panes
  await panes.waitForLab()
  await page.keyboard.press('k')
  const seed = bar.getByRole('textbox', { name: 'Seed' })
  await expect(seed).toHaveValue('1')

  await test.step('a scenario switches to its variant and offers to switch back', async () => {
    await panes.variant('pattern')
    await bar.getByRole('button', { name: /^Scenario:/ }).focus()
    await page.keyboard.press('Enter')
    const naive = page.locator('[role=menuitemradio]:has([data-variant=naive])')
    await naive.focus()
    await page.keyboard.press('Enter')
    await expect(page.locator('.variant[data-variant=naive]')).toBeVisible()
    await page.getByRole('button', { name: /^Back to / }).click()
    await expect(page.locator('.variant[data-variant=pattern]')).toBeVisible()
  })

  await test.step('the run, its seed, and the selected event are restored', async () => {
    await seed.fill('7')
    await seed.press('Enter')
    await panes.run()
    await panes.dragTo(0.3)
    const left = await panes.event()
    await panes.open('retry')
    await page.keyboard.press('k')
    await expect(seed).toHaveValue('1')
    // The history contains only the lesson's first run.
    await panes.expectRunCount(1)
    await page.keyboard.press('ControlOrMeta+b')
    await panes.getLabLink('load-balancer').press('Enter')
    await panes.waitForRunEnd()
    await expect.poll(() => panes.event()).toEqual(left)
    await page.keyboard.press('k')
    await expect(seed).toHaveValue('7')
    await bar.getByRole('button', { name: /Reset to the scenario’s seed/ }).click()
    await expect(seed).toHaveValue('1')
  })
})

test('opens read-only if the data folder is not writable', async ({ orrery }) => {
  orrery.preferExplore()
  const data = orrery.dataFolder
  mkdirSync(path.join(data, 'notes'))
  writeFileSync(path.join(data, 'notes', 'retry.md'), 'Backoff.')
  // A file in place of the folder prevents writes for every user, including root.
  writeFileSync(path.join(data, 'workspace'), '')
  // With a variant in the URL, the lesson does not control the view, so the first file stays open.
  const page = await orrery.open('#retry?variant=once')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  const findNotice = (text: string) => page.locator('.notice').filter({ hasText: text })
  await expect(
    findNotice(`Nothing can be saved in ${data}: a part of its path is not a folder`),
  ).toBeVisible()
  await expect(findNotice('Your edits to retry@')).toHaveCount(0)
  await panes.focusEditor()
  await page.keyboard.insertText('// mine\n')
  await expect(
    findNotice('shop.ts could not be saved: a part of its path is not a folder'),
  ).toBeVisible()
  await expect(panes.status).toContainText('Not saved')
  // The main process still has the edit, and it also warns windows that open later.
  await page.reload()
  await panes.waitForLab()
  await expect(panes.lines).toContainText('// mine')
  await expect(panes.status).toContainText('Not saved')
  await expect(findNotice(`Nothing can be saved in ${data}`)).toBeVisible()
})

/** Writes files below a folder, which is created if necessary. */
function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    writeFileSync(path.join(folder, file), content)
  }
}

async function chooseImport(page: Page, content: string | Buffer): Promise<Locator> {
  const file = { name: 'data.json', mimeType: 'application/json', buffer: Buffer.from(content) }
  await openAbout(page)
  await new AppPageObject(page).chooseFile(file, () =>
    page.getByRole('button', { name: 'Import data' }).click(),
  )
  return page.getByRole('dialog', { name: 'Import data' })
}

test('previews an import, allows canceling it, and reports its backup', async ({ orrery }) => {
  orrery.preferExplore()
  const data = orrery.dataFolder
  const note = Buffer.from('Größe', 'latin1')
  const answers = (said: string) => JSON.stringify({ retry: { 'Why?': { said, shown: null } } })
  writeFiles(data, { 'notes/saga.md': note, 'answers.json': answers('mine') })
  const page = await orrery.open('#retry')
  await new AppPageObject(page).waitForLab()
  const files = {
    'answers.json': answers('theirs'),
    'notes/CON.md': '',
    'notes/saga.md': 'theirs',
    'progress.json': 'null',
    'workspace/cqrs/shop.ts': '// theirs',
  }
  const exported = JSON.stringify({ orrery: 'data', format: 1, files }, null, 1)

  await test.step('an invalid export is explained', async () => {
    const dialog = await chooseImport(page, exported.slice(0, 70))
    await expect(dialog.getByRole('alert')).toContainText('not valid JSON at line 5, column 24')
    await page.keyboard.press('Escape')
    await expect(dialog).toBeHidden()
  })

  await test.step('canceling the preview changes nothing', async () => {
    const dialog = await chooseImport(page, exported)
    const list = (name: string) => dialog.getByRole('list', { name }).getByRole('listitem')
    await expect(dialog.locator('.data-conflict code')).toHaveText([
      'answers.json',
      'notes/saga.md',
    ])
    await expect(list('Rejected')).toHaveText([/CON\.md .* not safe/, /progress\.json .* object/])
    await dialog.getByText('Added (1)').click()
    await expect(list('Added')).toHaveText(['workspace/cqrs/shop.ts Contains code'])
    await expect(dialog).toContainText('--data FOLDER')
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await expect(dialog).toBeHidden()
    expect(readFileSync(path.join(data, 'notes/saga.md'))).toEqual(note)
  })

  await test.step('the import works by keyboard and names the backup', async () => {
    const dialog = await chooseImport(page, exported)
    await expect(dialog.getByRole('button', { name: 'Import everything else' })).toBeVisible()
    await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await dialog.getByRole('radio', { name: 'Keep all of mine' }).press('ArrowDown')
    await dialog.getByRole('button', { name: 'Cancel' }).focus()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('status')).toContainText('3 files were imported.')
    await expect(dialog.getByRole('status')).toContainText('2 files were rejected.')
    const backup = await dialog.locator('.data-path').innerText()
    expect(readFileSync(path.join(backup, 'notes/saga.md'))).toEqual(note)
    expect(readFileSync(path.join(backup, 'answers.json'), 'utf8')).toBe(answers('mine'))
    expect(readFileSync(path.join(data, 'notes/saga.md'), 'utf8')).toBe('theirs')
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')])
  })
})

// Only an app of its own has a lock and Chromium's files in the data folder.
isolatedTest(
  'exports and imports large and numerous files, and lists the omitted files',
  async ({ orrery }) => {
    orrery.preferExplore()
    const data = orrery.dataFolder
    const page = await orrery.open('#retry')
    await new AppPageObject(page).waitForLab()
    const reviews = Array.from({ length: 50_000 }, (_, count) => {
      const at = new Date(Date.UTC(2020, 0, 1, 0, count)).toISOString()
      return `${JSON.stringify({ lab: 'saga', question: `Größe ${count % 500}?`, grade: 3, at })}\n`
    })
    const files: Record<string, string | Buffer> = {
      'bin/my-retry/lab.ts': Buffer.from('// Köln', 'latin1'),
      'notes/big.md': 'Größe “x” 😀\n'.repeat(300_000),
      'reviews.jsonl': reviews.join(''),
    }
    for (let count = 0; count < 400; count++) files[`notes/lab-${count}.md`] = `Note ${count}`
    writeFiles(data, { ...files, 'notes/photo.png': '' })

    const download = await exportAllData(page)
    const exported = readFileSync(await download.path())
    const omitted = page.getByRole('list', { name: 'Not exported' })
    await expect(omitted).toHaveText('notes/photo.png Orrery does not use this path.')
    await page.keyboard.press('Escape')
    await expect(omitted).toBeHidden()

    for (const file of Object.keys(files)) rmSync(path.join(data, file))
    const dialog = await chooseImport(page, exported)
    await dialog.getByRole('button', { name: /^Import \d+ files$/ }).click()
    await expect(dialog.getByRole('status')).toHaveText(/^\d+ files were imported\.$/)
    for (const [file, content] of Object.entries(files)) {
      expect(readFileSync(path.join(data, file)).equals(Buffer.from(content)), file).toBe(true)
    }
  },
)
