import { findAxeViolations } from './axe.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1440, height: 900 } })

test('a failed exercise leads to its code, its run, and its moment', async ({ orrery }) => {
  const page = await orrery.open('#two-phase-commit')
  const app = new AppPageObject(page)
  await expect(page.locator('figcaption').first()).toBeVisible()
  const exercise = new ExercisePageObject(app, 'log-decisions')
  await exercise.enter()
  await exercise.grade()
  await expect(page.getByRole('region', { name: 'Variables' })).toBeVisible()
  await page.getByRole('button', { name: 'History', exact: true }).click()
  const history = page.getByRole('list', { name: 'History of t-502' })
  await expect(history).toContainText(/coordinator crashes.*'prepared' → 'aborted'/)
  await expect(history.locator('[data-kind=harm]')).toBeInViewport()
  await expect(app.code.locator('.line-note.fail')).toHaveCount(0)
  expect.soft(await findAxeViolations(page, { within: '.solve-failed-run' })).toEqual([])
  await history
    .getByRole('button', { name: /^bank\.ts:/ })
    .last()
    .click()
  await expect(page.getByRole('tab', { name: /^bank\.ts/, selected: true })).toBeVisible()

  await app.showLayout('Explore')
  await expect(page.locator('.run-status')).toContainText('Not met')
  await expect(page.getByText('Outdated')).toHaveCount(0)
  await app.show('Requirements')
  await app.checks
    .getByRole('button', { name: /history/i })
    .first()
    .click()
  await expect(history).toBeVisible()

  await app.showLayout('Solve')
  await page.getByRole('button', { name: 'Figure', exact: true }).click()
  await expect(page.locator('.solve-moment figure')).toContainText('t-502')
})

const deletesRow = `import { db, handle } from 'orrery'
await db.migrate('create table links (code text primary key, key text unique, url text)')
const insert = 'insert into links values ($1, $2, $3) on conflict (key) do update set key = $2 returning code'
const find = async (sql: string, values: string[]) => (await db.query(sql, values)).rows[0]
handle('shorten', ({ key, url }) => find(insert, [crypto.randomUUID().slice(0, 7), key, url]))
handle('resolve', async ({ code }) => (await find('select url from links where code = $1', [code])) ?? { url: null })
handle('disable', async ({ code }) => (await find('delete from links where code = $1', [code])) ?? {})
// Done.`

test('a failed design shows what happened to the key between two requests', async ({ orrery }) => {
  const page = await orrery.open('#challenge-url-shortener')
  const app = new AppPageObject(page)
  await app.show('Code')
  await page.getByRole('button', { name: 'Continue in code' }).click()
  await page.getByRole('tab', { name: 'api.ts' }).click()
  await app.replaceCode(deletesRow)
  await page.getByRole('button', { name: 'Check' }).click()
  const history = page.getByRole('list', { name: /^History of/ })
  await expect(history).toContainText(/shorten.*delete from links.*shorten/)
  await page.getByRole('button', { name: 'Show all machines' }).click()
  await expect(page.locator('.board-caption')).toContainText('got the codes')
})
