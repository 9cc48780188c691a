/** Tests user data: exercise results, custom labs, and export and import. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getWorkFolderName } from '../support/workspace-folder.ts'
import { exportAllData } from './about-dialog.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

test('tracks best results and stars, copies a lab, and exports and imports all data', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const data = orrery.dataFolder
  const ordering = readFileSync(
    path.join(e2eRepositoryRoot, 'patterns/bounded-contexts/services/ordering.ts'),
    'utf8',
  )
  const solved = ordering
    .replace('onHand: number', 'onHand: number; reserved: number; damaged: number')
    .replace('stock.onHand', 'stock.onHand - stock.reserved - stock.damaged')
  const current = getWorkFolderName('bounded-contexts')
  const workspaceFile = `workspace/${current}/ordering.ts`
  const answerFile = `answers/${current}/translate-stock/ordering.ts`
  for (const name of [workspaceFile, answerFile]) {
    mkdirSync(path.dirname(path.join(data, name)), { recursive: true })
    writeFileSync(path.join(data, name), solved)
  }
  const before = {
    lab: 'bounded-contexts',
    exercise: 'translate-stock',
    at: '2026-01-01T00:00:00.000Z',
    solved: false,
    seeds: 5,
    measured: [{ title: 'wrong decisions', unit: '', value: 2, atMost: 0 }],
  }
  writeFileSync(path.join(data, 'results.jsonl'), `${JSON.stringify(before)}\n`)
  const page = await orrery.open('#bounded-contexts')
  const exercise = new ExercisePageObject(new AppPageObject(page), 'translate-stock')
  await exercise.enter()
  expect(await exercise.grade()).toMatch(/^Solved/)
  const { task, result } = exercise
  const target = task.getByRole('listitem').filter({ hasText: /^Wrong decisions/ })
  await expect(target).toContainText(/At most 0 · Measured: \d/)
  await result.getByRole('button', { name: 'Check with 50 seeds' }).click()
  await expect(task.getByRole('img', { name: /2 of 3 stars/ })).toBeVisible()

  await new AppPageObject(page).chooseInLabMenu('Copy this lab')
  await expect(page.getByRole('navigation', { name: 'Current item' })).toContainText('(copy)')
  await expect(page.getByRole('tab', { name: 'Solve', selected: true })).toBeVisible()
  const copy = path.join(data, 'workspace', 'my-bounded-contexts')
  expect(readFileSync(path.join(copy, 'ordering.ts'), 'utf8')).toBe(solved)
  await new AppPageObject(page).showPage('Labs')
  await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Your labs')

  const download = await exportAllData(page)
  const file = path.join(orrery.folder, 'all.json')
  await download.saveAs(file)
  const { files } = JSON.parse(readFileSync(file, 'utf8'))
  expect(files[workspaceFile]).toBe(solved)
  expect(files[answerFile]).toBe(solved)

  writeFileSync(path.join(data, workspaceFile), '// A later edit.')
  const loaded = page.waitForEvent('load')
  await new AppPageObject(page).chooseFile(file, () =>
    page.getByRole('button', { name: 'Import data' }).click(),
  )
  await page.getByRole('radio', { name: 'Use the imported version' }).check()
  await page.getByRole('button', { name: /^Import \d+ files?$/ }).click()
  await page.getByRole('button', { name: 'Close and reload' }).click()
  await loaded
  const back = readFileSync(path.join(data, workspaceFile), 'utf8')
  expect(back).toBe(solved)
})
