/** A learner writes a design in code, inspects its failure, and passes a stage. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { challengePlatform } from '../../app/design/challenge/platform.ts'
import challenge from '../../resources/challenges/url-shortener/challenge.ts'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1280, height: 800 } })

const { sizes, prices, cacheSizes } = challengePlatform
const baseBill = sizes.small!.price + prices.database
/** Returns the start of a Markdown text, up to its first markup. */
const getPlainStart = (markdown: string) => /^[^`*[]{8,60}|[\w ,]{20,60}/.exec(markdown)![0].trim()

const solution = `import { db, handle } from 'orrery'
await db.migrate('create table links (id serial primary key, key text unique, url text)')
const insert = 'insert into links (key, url) values ($1, $2) on conflict (key) do update set key = $1 returning id'
const find = async (sql: string, values: string[]) => (await db.query(sql, values)).rows[0]
const toId = (code: string) => (/^[0-9]{1,8}$/.test(code) ? code : '0')
handle('shorten', async ({ key, url }) => ({ code: String((await find(insert, [key, url])).id) }))
handle('resolve', async ({ code }) => ({ url: (await find('select url from links where id = $1', [toId(code)]))?.url ?? null }))
handle('disable', async ({ code }) => (await find('update links set url = null where id = $1', [toId(code)])) ?? {})
// Done.`
// On line 4, the requests need 120% of the only core.
const workMs = Math.ceil(1_200 / challenge.trials.basic.rate)
const overloaded = solution
  .replace('db, handle', 'db, handle, work')
  .replace('=> (await db.query(sql', `=> (await work(${workMs}), await db.query(sql`)

test('the user edits a design, inspects its failure, and passes a stage', async ({ orrery }) => {
  // A challenge has its own layout, whichever one the labs open in.
  orrery.preferExplore({ lastLab: 'indexing', opensInExplore: false, lessonInExplore: false })
  // An earlier release recorded this pass. It moves to the bank, so that the shortener is new.
  const stored = JSON.parse(readFileSync('tests/compatibility/2c0eb50f/data-folder.json', 'utf8'))
  const records = path.join(orrery.dataFolder, 'challenges.jsonl')
  writeFileSync(records, stored['challenges.jsonl'].replaceAll('url-shortener', 'bank'))
  const page = await orrery.open('#challenge-url-shortener')
  const app = new AppPageObject(page)
  const brief = app.note
  const map = page.getByRole('region', { name: 'Architecture' })
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const choose = async (label: string, option: string | RegExp) => {
    await page.getByRole('combobox', { name: label }).click()
    await page.getByRole('option', { name: option, exact: true }).click()
  }
  const readFile = (name: string) =>
    readFileSync(path.join(orrery.dataFolder, 'workspace/challenge-url-shortener', name), 'utf8')
  const expectAccessible = async (within: string) =>
    expect.soft(await findAxeViolations(page, { within })).toEqual([])
  const submit = async (verdict: string) => {
    await button('Check').click()
    await expect(brief.getByRole('progressbar')).toBeVisible()
    await expect(brief.getByRole('heading', { name: verdict })).toBeVisible()
  }
  const form = page.getByRole('dialog', { name: /^Settings of/ })
  const showStage = async (name: RegExp) => {
    await button(/^Stage \d of 4/).click()
    await page.getByRole('menuitemradio', { name }).click()
  }

  await test.step('the brief reveals its answers and stores an estimate', async () => {
    await button('Export and other actions').click()
    await page.getByRole('menuitem', { name: 'Write the code from scratch' }).click()
    await expect(button('Back to the whiteboard')).toBeVisible()
    await app.show('Brief')
    await brief.getByText('Ask the interviewer').click()
    await brief.getByText('Your estimate and notes').click()
    const { question, answer } = challenge.questions[0]!
    await brief.getByText(question).click()
    await expect(brief.getByText(getPlainStart(answer))).toBeVisible()
    await brief.getByLabel('Busy cores').fill('0.25')
    await brief.getByLabel('Busy databases').fill('0.5')
    await brief.getByLabel('Monthly bill').fill('55')
    await page.keyboard.press('Enter')
    await expect(brief).toContainText('The estimate is saved.')
  })

  await test.step('the diagram edits system.ts, and the bill follows', async () => {
    const add = async (item: RegExp, name?: string) => {
      await page.keyboard.press('Escape')
      await button('Add machine').click()
      await page.getByRole('menuitem', { name: item }).click()
      if (name === undefined) return
      await page.getByRole('textbox', { name: 'Name' }).fill(name)
      await page.keyboard.press('Enter')
    }
    await expect(map).toContainText(`$${baseBill}  of`)
    await button(/^Service api/).press('Enter')
    await choose('Instances', '3')
    const bill = baseBill + 2 * sizes.small!.price
    await expect(map).toContainText(`$${bill}  of`)
    await add(/^Service \$/, 'store')
    await choose('Storage', 'main')
    await expect(map.getByRole('button', { name: /^Database main/ })).toHaveCount(1)
    await expect(map.locator('.overview-arrow')).toHaveCount(4)
    await button('Remove').click()
    await add(/^Shared cache \$/, 'hot')
    await expect(form).toContainText('redis://hot')
    await expect(map).toContainText(`$${bill + cacheSizes.small!.price}  of`)
    await add(/^Read replica of main/)
    await expect(form).toContainText('db.queryReplica')
    await add(/^Partitioned log/, 'clicks')
    await expect(button(/^Log clicks/)).toBeVisible()
    await add(/^Object store/)
    await choose('CDN', /^CDN/)
    await expect(map).toContainText('CDN')
    await form.getByRole('button', { name: 'Close' }).click()
    await expect(map).toContainText('Over the budget')
    await expectAccessible('.board')
    await button('Add block').click()
    await page.getByRole('menuitem', { name: /^blocks\/cache.ts Keeps recently used/ }).click()
    await app.expectCode('read-through LRU cache')
    await expect(app.status).toContainText('Saved')
    expect(readFile('store.ts')).toContain('ping')
    expect(readFile('system.ts')).toMatch(/api: \{ replicas: 3.*readReplicas: \['a'\].*cdn: true/s)
  })

  await test.step('typing in system.ts updates the diagram or shows the error', async () => {
    // The editor closes a bracket at the end of a typed line, so the object is on one line.
    const declare = (size: string) =>
      `// Typed\nexport default { entry: 'api', services: { api: { size: '${size}', database: 'main' } }, databases: { main: { zone: 'a' } } }\n// ${size}`
    await page.getByRole('tab', { name: 'system.ts' }).click()
    await app.replaceCode(declare('huge'))
    await button('Open system.ts, line 2').click()
    await app.replaceCode(declare('small'))
    await expect(map).toContainText(`$${baseBill}  of`)
  })

  await test.step('an overload names its cause and opens its beginning', async () => {
    await app.show('Code')
    await page.getByRole('tab', { name: 'api.ts' }).click()
    await app.replaceCode(overloaded)
    await submit('Stage 1 failed')
    await expect(map).toContainText(/api (gets|is).*\d+ waiting/)
    await brief.getByText('What used api').click()
    await button(/^Show the start of the overload/).click()
    await expect(map).toContainText('Not met:')
    const { overload } = JSON.parse(readFileSync(records, 'utf8').trim().split('\n').at(-1)!)
    await expect.poll(async () => (await app.event()).at).toBe(overload.moment.event)
    await expect(map).not.toContainText(/configure|\buser\b/)
    // With reduced motion, this goes to the end of the traffic, where the queue is longest.
    await button('Play the scenario').click()
    await expect(map).toContainText(/\d+ waiting/)
    await expectAccessible('.challenge')
    await expectAccessible('.board')
    await button('Save Figure').click()
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: /SVG/ }).click()
    expect(readFileSync(await (await download).path(), 'utf8')).toContain('Users')
    await app.show('Charts')
    const titles = page.locator('.chart figcaption b')
    await expect(titles.nth(0)).toContainText('Latency of each API method')
    await expect(titles.nth(1)).toHaveText('Utilization of each machine')
    await button('Back to my design').click()
    await expect(button('Check')).toBeVisible()
    await brief.getByText('What used api').click()
    await brief.getByRole('button', { name: 'api.ts:4' }).first().click()
    await app.expectCode(`work(${workMs})`)
  })

  await test.step('a pass reveals the reference design and the next stage', async () => {
    await app.replaceCode(solution)
    await expect(map).not.toContainText('waiting')
    await app.show('Result')
    await expect(brief).toContainText('The design has changed since this verdict.')

    await page.emulateMedia({ colorScheme: 'dark' })
    await submit('Stage 1 passed')
    await brief.getByText('Your estimate', { exact: true }).click()
    const bills = brief.getByRole('row', { name: /^Monthly bill/ })
    await expect(bills).toHaveText(new RegExp(`55${baseBill}\\d+$`))
    await expect(map.getByRole('region', { name: 'Reference design' })).toContainText('/s')
    await brief.getByRole('heading', { name: 'Stage 1 passed' }).scrollIntoViewIfNeeded()
    await brief.getByText('Reference design', { exact: true }).first().click()
    await brief.getByText('system.ts', { exact: true }).click()
    await expect(brief).toContainText("entry: '")
    await button(/^Stage 2:/).click()
    await expect(map).toContainText(`of $${challenge.stages[1]!.budget}`)
  })

  await test.step('a later stage has hints and can start from the previous reference', async () => {
    const { hints, explanation, debrief } = challenge.stages[3]!
    await showStage(/^Stage 4/)
    await brief.getByText('Hint 1 of 3').click()
    await expect(brief).not.toContainText(getPlainStart(hints[1]))
    await button('Show the next hint').click()
    await expect(brief).toContainText(getPlainStart(hints[1]))
    await button('Start from the reference design of stage 3').click()
    await expect(() => expect(readFile('api.ts')).not.toContain('// Done.')).toPass()
    await button('Show backups').click()
    await expect(page.getByRole('dialog')).toContainText('// Done.')
    await page.keyboard.press('Escape')
    await app.show('Brief')
    await button('Show the next hint').click()
    await button('Reveal the reference design').click()
    await brief.locator('summary', { hasText: 'Reference design' }).click()
    await expect(brief).toContainText(getPlainStart(explanation))
    await expect(brief).toContainText(debrief.followUps[0]!.question)
  })

  await test.step('a pass under an earlier platform version remains, with its label', async () => {
    await page.evaluate(() => location.assign('#challenge-bank'))
    await button('Stage 2 of 4').click()
    await expect(page.getByRole('menuitemradio').first()).toContainText(
      'Passed in code · platform version 1',
    )
  })
})
