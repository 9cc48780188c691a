/** The learner's work survives a second tab, a stopped server, and a stray Undo. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { decodeMessageFrame } from '../../app/contract/message-codec.ts'
import { pathUrlHash } from '../../renderer/base/store/main-pages.ts'
import { getWorkspaceFolder } from '../support/workspace-folder.ts'
import { answerFileChooser } from './choose-file.ts'
import { expect, browserTest as test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1366, height: 768 } })

const read = (folder: string, name: string): string =>
  existsSync(path.join(folder, name)) ? readFileSync(path.join(folder, name), 'utf8') : ''

test('Undo takes back only a rating that was just given, and names it', async ({
  page,
  orrery,
}) => {
  orrery.preferExplore()
  const earlier = `${JSON.stringify({ lab: 'retry', question: 'Why?', grade: 3, at: '2026-01-02T10:00:00.000Z' })}\n`
  writeFileSync(path.join(orrery.dataFolder, 'reviews.jsonl'), earlier)
  await page.goto(`${await orrery.start()}#retry`)
  await page.getByRole('tab', { name: /^Cards/ }).click()
  const card = page.getByRole('article', { name: 'Card' })
  await expect(card.getByRole('button', { name: 'Undo' })).toHaveCount(0)
  await card.press('ControlOrMeta+z')
  await expect(page.getByText('There is no recent rating to undo.')).toBeVisible()
  for (const key of ['Space', '2']) await card.press(key)
  await expect.poll(() => read(orrery.dataFolder, 'reviews.jsonl')).toContain('"grade":2')
  await card.press('ControlOrMeta+z')
  await expect(page.getByText('The rating Hard was taken back for this card')).toBeVisible()
  await card.press('ControlOrMeta+z')
  await expect.poll(() => read(orrery.dataFolder, 'reviews.jsonl')).toBe(earlier)
})

test('a rating, a card, and code are saved when the server is back', async ({
  page,
  orrery,
  watch,
}) => {
  await page.goto(`${await orrery.start()}#retry`)
  await page.locator('[data-pane=note] p').first().selectText()
  await page.getByRole('button', { name: 'Make a card' }).click()
  await page.getByRole('textbox', { name: 'Question' }).fill('What did I type?')
  // The figure's code loads lazily, and needs the server.
  await page.locator('figure[data-run]').first().waitFor()
  await page.waitForLoadState('networkidle')
  await orrery.stop()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('dialog')).toContainText('will be saved when it reconnects')
  await expect(page).toHaveURL(new RegExp(`^${await orrery.start()}`))
  await expect.poll(() => read(orrery.dataFolder, 'cards.jsonl')).toContain('What did I type?')

  await page.getByRole('tab', { name: /^Cards/ }).click()
  const card = page.getByRole('article', { name: 'Card' })
  await card.press('Space')
  await orrery.stop()
  await card.press('4')
  await expect(page).toHaveURL(new RegExp(`^${await orrery.start()}`))
  await expect
    .poll(() => read(orrery.dataFolder, 'reviews.jsonl').match(/"grade":4/g))
    .toHaveLength(1)

  // The file also changes on the disk in the meantime, which the tab's next page must report.
  const panes = new AppPageObject(page)
  await panes.showLayout('Explore')
  await page.getByRole('tab', { name: 'Code', exact: true }).click()
  await panes.focusEditor()
  await page.waitForLoadState('networkidle')
  await page.keyboard.insertText('// online\n')
  const workspace = path.join(orrery.dataFolder, getWorkspaceFolder('retry'))
  await expect.poll(() => read(workspace, 'shop.ts')).toContain('// online')
  await orrery.stop()
  writeFileSync(path.join(workspace, 'shop.ts'), '// external')
  await page.keyboard.insertText('// offline\n')
  await expect(panes.status).toContainText('Not saved')
  await expect(page).toHaveURL(new RegExp(`^${await orrery.start()}`))
  await expect(page.getByText(/the other version is in .*shop\.ts\.as-it-was-/)).toBeVisible()
  expect(read(workspace, 'shop.ts')).toContain('// offline')
  watch.allow(/ERR_CONNECTION_REFUSED|WebSocket/)
})

test('Review shows no empty state before the cards and highlights arrive', async ({
  page,
  orrery,
}) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>()
  await page.routeWebSocket(/socket/, (socket) => {
    const server = socket.connectToServer()
    socket.onMessage(async (frame) => {
      const { method } = decodeMessageFrame(new Uint8Array(frame as Buffer)) as { method: string }
      if (method === 'study' || method === 'listMarks') await released
      server.send(frame)
    })
  })
  await page.goto(`${await orrery.start()}#/review`)
  const review = page.locator('.review-page')
  const emptyTexts = review.getByText(/appears? here|Select text/)
  await expect(review.getByText('Loading…')).toHaveCount(4)
  await expect(emptyTexts).toHaveCount(0)
  release()
  await expect(emptyTexts).toHaveCount(3)
})

test('a tab keeps what another tab has saved since it was opened', async ({ page, orrery }) => {
  const card = { lab: 'retry', question: 'Why?', answer: 'Because.', source: '#/review' }
  orrery.writePreferences({})
  writeFileSync(path.join(orrery.dataFolder, 'cards.jsonl'), `${JSON.stringify(card)}\n`)
  const address = await orrery.start()
  const other = await page.context().newPage()
  const listPositions = () =>
    Object.keys(JSON.parse(read(orrery.dataFolder, 'preferences.json') || '{}').positions ?? {})
  for (const tab of [page, other]) await tab.goto(`${address}#/`)
  await other.evaluate(() => location.assign('#retry'))
  await expect.poll(listPositions).toEqual(['retry'])
  await page.evaluate(() => location.assign('#caching'))
  await expect.poll(listPositions).toEqual(['retry', 'caching'])

  const tabs = [page, other]
  await test.step('both tabs choose questions for the interview', async () => {
    for (const tab of tabs) await tab.evaluate((hash) => location.assign(hash), pathUrlHash)
    await page.getByRole('checkbox', { name: 'URL shortener' }).check()
    await other.getByRole('checkbox', { name: 'File sync' }).check()
    await page.getByLabel('Interview date').fill('2999-05-04')
    for (const tab of tabs) {
      await expect(tab.locator('.plan-choices li :checked')).toHaveCount(2)
      await expect(tab.getByLabel('Interview date')).toHaveValue('2999-05-04')
    }
  })

  await test.step('both tabs edit a card', async () => {
    const own = (tab: Page) => tab.getByRole('region', { name: 'Your cards' })
    const save = (tab: Page) => tab.getByRole('button', { name: /^Save/ }).click()
    const field = (tab: Page, name: string) => tab.getByRole('dialog').getByLabel(name)
    const edit = (tab: Page) => own(tab).getByRole('button', { name: 'Edit card' }).click()
    for (const tab of tabs) await tab.evaluate(() => location.assign('#/review'))
    for (const tab of tabs) await edit(tab)
    await field(page, 'Answer').fill('The answer of the first tab.')
    await field(other, 'Question').fill('The question of the second tab?')
    await save(other)
    await expect(other.getByRole('dialog')).toHaveCount(0)
    await expect(other.getByText('Your card has not been saved')).toHaveCount(0)
    await save(page)
    for (const tab of tabs) await expect(own(tab).getByRole('listitem')).toHaveText([/second tab/])
    await expect.poll(() => read(orrery.dataFolder, 'cards.jsonl')).toMatch(/second tab.*first tab/)

    for (const tab of tabs) await edit(tab)
    await field(page, 'Question').fill('One wording?')
    await field(other, 'Question').fill('Another wording?')
    await save(page)
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await save(other)
    await expect(own(page)).toContainText('Another wording?')
    await expect(page.getByText(/^A card was also changed.*cards\.jsonl\.as-it-was/)).toBeVisible()
  })

  await test.step('the number of due cards is the same after a reload in a lab', async () => {
    await other.evaluate(() => location.assign('#retry?layout=explore'))
    await other.reload()
    await expect(other.getByRole('img', { name: '1 card is due' })).toBeVisible()
    await page.getByRole('button', { name: 'Review cards' }).click()
    const card = page.getByRole('article', { name: 'Card' })
    for (const key of ['Space', '3']) await card.press(key)
    await expect(other.getByRole('img', { name: /due$/ })).toHaveCount(0)
  })
})

test('a similar file of notes causes a question', async ({ page, orrery }, info) => {
  const checklist = '- Ask for the requirements first.\n- Estimate the reads and the writes.\n\n'
  await page.goto(await orrery.start())
  for (const name of ['chat', 'shortener']) {
    const file = info.outputPath(name, 'notes.md')
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, `# ${name}\n\n${checklist}About ${name}.\n`)
    await page.evaluate(() => location.assign('#/'))
    await answerFileChooser(page, file, () => page.getByRole('button', { name: 'File…' }).click())
    if (name === 'shortener') await page.getByRole('button', { name: 'Keep both' }).click()
    await expect(page.getByRole('article')).toContainText(`About ${name}.`)
  }
  await page.evaluate(() => location.assign('#/'))
  await expect(page.getByRole('link', { name: /notes\.md/ })).toHaveCount(2)
})
