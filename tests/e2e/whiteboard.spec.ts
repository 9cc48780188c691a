/** A learner draws a design with the mouse and the keyboard, fails a stage, and passes it. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1280, height: 720 } })

test('the user draws a design, reads its failure, and passes a stage', async ({ orrery }) => {
  const getFile = (challenge: string) =>
    path.join(orrery.dataFolder, 'boards', challenge, 'board.json')
  const file = getFile('url-shortener')
  const page = await orrery.open('#challenge-url-shortener')
  const board = page.getByRole('region', { name: 'Architecture' })
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key)
  }
  const choose = async (name: string, option: string) => {
    await page.getByRole('combobox', { name, exact: true }).click()
    await page.getByRole('option', { name: option, exact: true }).click()
  }
  const expectAccessible = async () => expect.soft(await findAxeViolations(page)).toEqual([])
  const submit = async (name: string) => {
    await press('ControlOrMeta+Enter')
    await expect(page.getByRole('heading', { name })).toBeVisible()
  }
  const cache = button(/^Cache on findLink/)

  await test.step('the starting board runs, and a meaningless drop is explained', async () => {
    await expect(board).toContainText('The busiest machine is')
    await button('Queue').click()
    await button(/^Arrow findLink/).click()
    await expect(page.getByText(/^The caller needs the result of “Find link”/)).toBeVisible()
    await expect(button('Undo')).toBeDisabled()
  })

  await test.step('a dragged part changes the code, and is one step with its settings', async () => {
    await page.getByRole('tab', { name: 'Code' }).click()
    await button('Cache').dragTo(button(/^Arrow findLink/), { steps: 4 })
    await expect(board).toContainText('$70 of $60')
    await expect(board).not.toContainText('% busy')
    await choose('In an outage', 'skip it')
    const ttl = page.getByRole('textbox', { name: 'TTL' })
    const type = async (text: string) => {
      await ttl.selectText()
      await ttl.pressSequentially(text)
    }
    await type('2 soon\n')
    await expect(page.locator('.number-problem')).toContainText('from 100 ms to 60 s.')
    await press('Tab')
    await expect(ttl).toHaveValue('')
    await type('2,400 ms\n')
    for (const text of ['5 min', '300 s', '50 ms', '300', '5 s * 60']) {
      await type(text)
      await press('Tab')
      await expect(page.getByText('“TTL” was not changed.')).toContainText(text)
      await expect(ttl).toHaveValue('2.4 s')
    }
    await expect(page.locator('[data-here=true]')).toContainText('2400')
    await expectAccessible()
    await press('Escape')
    await expect(cache).toBeFocused()
    await page.locator('.design-code').getByText('2400').click()
    await expect(cache).toHaveAttribute('data-selected', 'true')
    await expect.poll(() => readFileSync(file, 'utf8')).toContain('2400')
    await page.reload()
    await expect(cache).toBeVisible()
    await press('ControlOrMeta+z')
    await expect(board).toContainText('$50 of $60')
    await expect(button('Undo')).toBeDisabled()
  })

  await test.step('the keyboard follows a route, and adds and removes a part', async () => {
    await button('Resolve').press('Enter')
    await button(/^Service api/).focus()
    await press('ArrowRight', 'ArrowRight')
    await expect(button(/^Arrow findLink/)).toBeFocused()
    await button('Replica').press('Space')
    await expect(button(/^Arrow findLink/)).toBeFocused()
    await press('Space')
    const popover = page.getByRole('dialog', { name: 'Replica on “Find link”' })
    await expect(popover).toBeFocused()
    await press('Escape')
    await button('Check').press('Enter')
    await expect(popover).toBeFocused()
    // The delete key of a Mac has this name.
    await press('Backspace')
    await expect(button(/^Arrow findLink/)).toBeFocused()
    await expect(board).toContainText('$50 of $60')
  })

  await test.step('boxes and notes move without a new preview, and are stored', async () => {
    const readDrawing = () => JSON.parse(readFileSync(file, 'utf8')).drawing
    const database = button(/^Database main/)
    const getTop = async () => (await database.boundingBox())!.y
    await expect(board).toContainText('The busiest machine is')
    const { x, y } = (await database.boundingBox())!
    await page.mouse.move(x + 9, y + 9)
    await page.mouse.down()
    await page.mouse.move(x + 9, y + 69, { steps: 3 })
    await page.mouse.up()
    await expect.poll(getTop).toBeCloseTo(y + 60, -1)
    await database.press('Shift+ArrowUp')
    await expect.poll(getTop).toBeLessThan(y + 45)
    expect(await board.textContent()).toContain('The busiest machine is')
    await press('ControlOrMeta+z')
    await expect.poll(getTop).toBeCloseTo(y + 60, -1)
    await expect.poll(() => readDrawing()?.positions['database/main'].y).toBeGreaterThan(45)
    await button('Arrange automatically').click()
    await expect.poll(() => readDrawing().positions?.['database/main'].y).toBe(0)
    await button('Note').press('Space')
    await expect(button('Any empty space')).toBeFocused()
    await press('Space')
    await expect(page.getByRole('textbox', { name: 'Text of the note' })).toBeFocused()
    await page.keyboard.type('Reads dominate')
    await press('Escape')
    await expect(button('Reads dominate')).toBeFocused()
    await expect.poll(readDrawing).toMatchObject({ notes: [{ text: 'Reads dominate' }] })
  })

  await test.step('the lanes show only the selected operation', async () => {
    await button('Routes').click()
    await expect(page.locator('.board-label')).toHaveText(['Find link'])
    await button('Shorten').click()
    await expect(page.locator('.board-label')).toHaveText(['Save link'])
    await button('Overview').click()
  })

  await test.step('a failure lists its decisions, and an edit closes it', async () => {
    await submit('Stage 1 failed')
    const history = page.getByRole('list', { name: /^History of/ })
    await expect(history).toContainText(
      /“Save link” commits.*sends the same request as A.*A second row/,
    )
    await expectAccessible()
    await button('Show all machines in this run').click()
    await expect(page.locator('.overview-step[data-harm=true]')).toContainText(
      /Save link.*A second row/,
    )
    await expectAccessible()
    await button('Show the history').click()
    await button(/^Table links/).click()
    for (const column of ['key', 'code'])
      await page.getByLabel(`Index on ${column}`).getByText('unique').click()
    await expect(history).toHaveCount(0)
    await submit('Stage 1 passed')
    await expect(board).toContainText(/Both designs pass.*Random code.*Hash of the key/)
    await expect(page.locator('.debrief .overview .board-number')).toHaveText(['1', '2', '1', '2'])
    await expectAccessible()
  })

  await test.step('a crash is previewed, and the board is saved as an image', async () => {
    await button(/^Stage 2:/).click()
    await button(/^Service api/).click()
    await button('Crash api').click()
    await expect(board).toContainText('api is down.')
    await button('Export and other actions').click()
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: 'Save as SVG' }).click()
    expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/balancer.*Reads dominate/s)
  })

  await test.step('the passed stage can be handed in from the next one', async () => {
    await button('Export and other actions').click()
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: 'stage 1, as it passed' }).click()
    expect(JSON.parse(readFileSync(await (await download).path(), 'utf8')).stage).toBe(1)
  })

  await test.step('a damaged file is kept until the user replaces it', async () => {
    writeFileSync(file, '{ "version": 1,')
    await page.reload()
    await expect(page.getByText('The saved board cannot be read')).toBeVisible()
    expect(readFileSync(file, 'utf8')).toBe('{ "version": 1,')
    await button('Start over').click()
    await expect(button(/^Service api/)).toBeVisible()
  })

  await test.step('a part that is dropped on a line goes to the nearest step', async () => {
    await button('Shorten').click()
    await button('Transaction').click()
    const line = page.locator('g[data-arrow="service/api>database/main"]')
    const { x, y, height } = (await line.boundingBox())!
    await page.mouse.click(x + 20, y + height / 2)
    await expect(button('Transaction on clearLinks')).toBeVisible()
  })

  await test.step('a board can be imported', async () => {
    await button('Export and other actions').click()
    await new AppPageObject(page).chooseFile(
      path.resolve('resources/challenges/url-shortener/whiteboard/stage-3.json'),
      () => page.getByRole('menuitem', { name: 'Import a board' }).click(),
    )
    await expect(cache).toBeVisible()
  })

  await test.step('a design is drawn on an empty board, which keeps the earlier one', async () => {
    const pick = (name: string) => page.getByRole('menuitem', { name, exact: true }).click()
    await button('Export and other actions').click()
    await pick('Start from an empty board')
    await expect(board).toContainText('Drag a service onto the board.')
    await expect(board).not.toContainText('Load balancer')
    await expectAccessible()
    await press('ControlOrMeta+Enter')
    await expect(button(/^Add a service/)).toBeFocused()
    await press('Enter')
    await expect(page.getByRole('dialog', { name: 'Settings of api' })).toBeFocused()
    await press('Escape')
    await button('shorten has no service').dragTo(button(/^Service api/), { steps: 4 })
    await button('resolve has no service').press('Enter')
    await expect(page.getByRole('menuitem', { name: 'api', exact: true })).toBeFocused()
    await press('Enter')
    await expect(button('disable has no service')).toBeFocused()
    await expect.poll(() => readFileSync(file, 'utf8')).toContain('"resolve": "api"')
    await page.reload()
    await expect(board).toContainText('Three things are missing before this design can run.')
    await button('disable has no service').click()
    await pick('api')
    await button('links has no database').click()
    await pick('a new database')
    await button(/^Undecided/).click()
    await page.getByRole('radio').first().check()
    await press('Escape')
    await expect(board).toContainText('The busiest machine is')
    await button('Replica').dragTo(button(/^Database db/), { steps: 4 })
    await expect(page.getByRole('dialog', { name: 'Replica' })).toContainText('Or add a standby')
    await expectAccessible()
    await press('Escape')
    await button('Export and other actions').click()
    await page
      .getByRole('menuitem', { name: /^Restore the backup/ })
      .first()
      .click()
    await expect(cache).toBeVisible()
  })

  await test.step('the most crowded reference board fits a small window', async () => {
    cpSync(
      'resources/challenges/video-processing/whiteboard/stage-4.json',
      getFile('video-processing'),
    )
    await page.evaluate(() => location.assign('#challenge-video-processing'))
    await expect(button(/^CDN on/)).toBeInViewport({ ratio: 0.99 })
    await expect(button(/^Database main/)).toBeInViewport({ ratio: 0.99 })
  })
})
