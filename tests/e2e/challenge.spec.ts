/** A learner goes from the catalogue to a failed submission, its failing moment, and a pass. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const solution = `import { db, handle } from 'orrery'
await db.migrate('create table links (id serial primary key, key text unique, url text)')
const insert = 'insert into links (key, url) values ($1, $2) on conflict (key) do update set key = $1 returning id'
const find = async (sql: string, values: string[]) => (await db.query(sql, values)).rows[0]
const toId = (code: string) => (/^[0-9]{1,8}$/.test(code) ? code : '0')
handle('shorten', async ({ key, url }) => ({ code: String((await find(insert, [key, url])).id) }))
handle('resolve', async ({ code }) => ({ url: (await find('select url from links where id = $1', [toId(code)]))?.url ?? null }))
handle('disable', async ({ code }) => (await find('update links set url = null where id = $1', [toId(code)])) ?? {})
// Done.`

test('the user edits a design, inspects its failure, and passes a stage', async ({ orrery }) => {
  test.slow()
  // A challenge has its own layout, whichever one the labs open in.
  orrery.preferExplore({ lastLab: 'indexing', opensInExplore: false, lessonInExplore: false })
  const page = await orrery.open()
  const app = new AppPageObject(page)
  const brief = app.note
  const map = page.getByRole('region', { name: 'Architecture' })
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const choose = async (label: string, option: string | RegExp) => {
    await map.getByRole('combobox', { name: label }).click()
    await page.getByRole('option', { name: option, exact: true }).click()
  }
  const readFile = (name: string) =>
    readFileSync(path.join(orrery.dataFolder, 'workspace/challenge-url-shortener', name), 'utf8')
  const screenshot = async (name: string) => {
    const folder = process.env.ORRERY_SHOTS
    if (folder) await page.screenshot({ path: path.join(folder, `challenge-${name}.png`) })
  }
  const expectAccessible = async (within: string) =>
    expect.soft(await findAxeViolations(page, { within })).toEqual([])
  const submit = async (verdict: string) => {
    await button('Submit stage 1').click()
    await expect(brief.getByRole('progressbar')).toBeVisible()
    await screenshot('judging')
    await expect(brief.getByRole('heading', { name: verdict })).toBeVisible({ timeout: 240_000 })
  }
  const challenges = page.getByRole('navigation', { name: 'Design challenges' })

  await test.step('the brief reveals its answers and stores an estimate', async () => {
    await challenges.scrollIntoViewIfNeeded()
    await screenshot('catalogue')
    await challenges.getByRole('link', { name: /URL shortener Stage 1 of 4/ }).click()
    await app.expectCode("handle('shorten'")
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await screenshot('start')
    await expect(brief.getByText(/^The machines are deliberately slow/).last()).toBeVisible()
    await brief.getByText('How stale may a disabled link be?').click()
    await expect(brief.getByText(/It may still resolve/)).toBeVisible()
    await brief.getByLabel('Busy cores').fill('0.25')
    await brief.getByLabel('Busy databases').fill('0.5')
    await brief.getByLabel('Monthly bill').fill('55')
    await page.keyboard.press('Enter')
    await expect(brief).toContainText('The estimate is saved.')
  })

  await test.step('the map edits system.ts, and the bill follows', async () => {
    await expect(map).toContainText('$50 per month')
    await button(/^Service api/).press('Enter')
    await choose('Replicas', '3')
    await expect(map).toContainText('$70 per month Over the budget of $60')
    await button('Add machine').click()
    await page.getByRole('menuitem', { name: 'Add service' }).click()
    await page.getByRole('textbox', { name: 'Name' }).fill('store')
    await page.keyboard.press('Enter')
    await app.expectCode("handle('ping'")
    await choose('Storage', 'main')
    await button('Add block').click()
    await page.getByRole('menuitem', { name: /^blocks\/cache.ts Keeps recently used/ }).click()
    await app.expectCode('read-through LRU cache')
    await screenshot('architecture')
    await expectAccessible('.design-map')
    await button('Remove store').click()
    await expect(map).toContainText('$70 per month')
    await expect(app.status).toContainText('Saved')
    expect(readFile('store.ts')).toContain('ping')
    expect(readFile('api.ts')).toContain('shorten')
    expect(readFile('system.ts')).toContain("api: { replicas: 3, size: 'small'")
  })

  await test.step('typing in system.ts updates the map or shows the error', async () => {
    // The editor closes a bracket at the end of a typed line, so the object is on one line.
    const declare = (size: string) =>
      `// Typed\nexport default { entry: 'api', services: { api: { size: '${size}', database: 'main' } }, databases: { main: { zone: 'a' } } }\n// ${size}`
    await page.getByRole('tab', { name: 'system.ts' }).click()
    await app.replaceCode(declare('huge'))
    await expect(map).toContainText('system.ts, line 2')
    await screenshot('invalid')
    await app.replaceCode(declare('small'))
    await expect(map).toContainText('$50 per month')
  })

  await test.step('a failed requirement opens its failing moment', async () => {
    await submit('Stage 1 failed')
    // No lab is recommended for a handler that throws.
    await expect(brief).toContainText('Write the handler for shorten.')
    await expect(brief.getByRole('link')).toHaveCount(0)
    await button('Maximize the editor').click()
    await button('Show the failure').first().click()
    await app.waitForRunEnd()
    await expect(map.getByRole('button', { name: 'Last run', exact: true })).toBeVisible()
    const line = readFileSync(path.join(orrery.dataFolder, 'challenges.jsonl'), 'utf8')
    const event = Number(/"event":(\d+)/.exec(line)![1])
    await expect.poll(async () => (await app.event()).at).toBe(event)
    await screenshot('failure')
    await expectAccessible('.challenge')
  })

  await test.step('a pass reveals the reference design and the next stage', async () => {
    await app.show('Code')
    await page.getByRole('tab', { name: 'api.ts' }).click()
    await app.replaceCode(solution)
    await expect(brief).toContainText('The design has changed since this verdict.')
    await expect(button('Last run (outdated)')).toBeVisible()
    await page.emulateMedia({ colorScheme: 'dark' })
    await submit('Stage 1 passed')
    await expect(brief.getByRole('row', { name: /^Monthly bill/ })).toHaveText(/555050$/)
    await brief.getByText('lib/links.ts', { exact: true }).click()
    await expect(brief.getByText(/function createLink/)).toBeVisible()
    await brief.getByRole('heading', { name: 'Stage 1 passed' }).scrollIntoViewIfNeeded()
    await screenshot('passed')
    await button('Continue to stage 2').click()
    await expect(map).toContainText('Budget: $70')
    await expect(button('Scenario: Crashes')).toBeVisible()
    await screenshot('next-stage')
    await page.keyboard.press('ControlOrMeta+b')
    await expect(challenges).toContainText('URL shortener Stage 2 of 4')
    await challenges.scrollIntoViewIfNeeded()
    await screenshot('switcher')
    await page.keyboard.press('Escape')
  })

  await test.step('a later stage has hints and can start from the previous reference', async () => {
    await brief.getByRole('button', { name: 'Stage 4', exact: true }).click()
    await brief.getByText('Hints', { exact: true }).click()
    await expect(brief).not.toContainText('stored in two zones')
    await button('Show the next hint').click()
    await expect(brief).toContainText('stored in two zones')
    await button('Start from the reference design of stage 3').click()
    await expect(() => expect(readFile('api.ts')).toContain('blocks/cache.ts')).toPass()
    await brief.getByText('Reveal the reference design').click()
    await expect(brief).toContainText('Three stores in three zones')
    await screenshot('hints')
    await button('Show backups').click()
    await expect(page.getByRole('dialog')).toContainText('// Done.')
  })
})
