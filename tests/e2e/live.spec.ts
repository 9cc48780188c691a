/** The window follows a live run, and then steps through it. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Client } from '../kafka/programs/client.ts'
import { python, runShell } from '../live/run-shell.ts'
import { findAxeViolations } from './axe.ts'
import { desktopTest, expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

test('an order from a terminal appears live, and again in Trace', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const clock = page.getByRole('timer')
  await panes.showLayout('Explore')
  await panes.variant('pattern')
  await press('Go live')
  const command = await page.locator('.live-command pre').first().innerText()
  await press('Crash shipping')
  expect(await runShell(command)).toContain('201 Created')
  await expect(page.getByRole('figure')).toContainText('1 stored, 0 shipped')
  expect(await findAxeViolations(page, { within: '.live-screen' })).toEqual([])
  await press('Restart shipping')
  await expect(page.getByRole('figure')).toContainText('1 stored, 1 shipped')

  const file = path.join(e2eRepositoryRoot, 'patterns/transactional-outbox/services/order.ts')
  await page.getByRole('tab', { name: 'Code' }).click()
  // The lesson's first run opens another file, if it has ended before the live run starts.
  await panes.showFile('order.ts')
  await panes.replaceCode('const open = (')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('The previous code is still live')).toBeVisible()
  await expect(clock).toContainText('Live for')
  await panes.replaceCode(readFileSync(file, 'utf8').replaceAll('201', '202'))
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('list', { name: 'Activity' })).not.toContainText('POST')
  await expect(clock).toContainText('Live for')
  expect(await runShell(command)).toContain('202 Accepted')

  await press('Stop and step through')
  await expect(page.getByRole('region', { name: 'Trace' })).toContainText('POST /orders mine-1')
  await expect(panes.bar).toContainText('No requirement failed')
  expect(await runShell(command)).toContain('Failed to connect')
})

test('the map shows a queue that an outside client declares', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&layout=explore')
  await page.getByRole('button', { name: 'Go live' }).click()
  const map = page.locator('.live-screen .map-place')
  await page.locator('.live-command pre').first().waitFor()
  await page.getByRole('button', { name: 'Map', exact: true }).click()
  await expect(map).toContainText('topic exchange')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('button', { name: /^Copy: Connect your own consumer/ }).click()
  const url = await page.evaluate(() => navigator.clipboard.readText())
  const program = `import pika
channel = pika.BlockingConnection(pika.URLParameters("${url}")).channel()
channel.queue_declare("my-audit", durable=True)
channel.queue_bind("my-audit", "orders", "#")`
  expect(await runShell(python, program)).toBe('')
  await expect(map).toContainText('my-audit')
})

test('a Kafka client connects with the listed address', async ({ orrery }) => {
  const page = await orrery.open('#stream-windows?variant=pattern&layout=explore')
  await page.getByRole('button', { name: 'Go live' }).click()
  await page.getByText('All addresses').click()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('button', { name: 'Copy: kafka' }).click()
  const url = await page.evaluate(() => navigator.clipboard.readText())
  const client = new Client(url, 'alerts', async () => {})
  await client.send([{ key: 'press-1', value: '{}' }])
  await client.close()
  await expect(page.getByRole('list', { name: 'Activity' })).toContainText('alerts')
})

test('repeated reads share a row, and quitting saves the recording', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&layout=explore')
  await page.getByRole('button', { name: 'Go live' }).click()
  const command = await page.locator('.live-command pre').first().innerText()
  expect(await runShell(command)).toContain('201 Created')
  for (let read = 0; read < 3; read++) await fetch(/http:[\w/.:]+/.exec(command)![0])
  await expect(page.getByRole('list', { name: 'Activity' })).toContainText(/GET \/orders\s*3 times/)
  await orrery.quit()
  const replays = path.join(orrery.dataFolder, 'runs')
  const saved = readdirSync(replays, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.orrery'),
  )
  expect(saved).toHaveLength(1)
  expect(readFileSync(path.join(replays, saved[0]!), 'utf8')).toContain('mine-1')
})

test('a reload ends the live run, and says once where its recording is', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&layout=explore')
  const goLive = page.getByRole('button', { name: 'Go live' })
  const notice = page.getByText('its recording is saved')
  await goLive.click()
  const command = await page.locator('.live-command pre').first().innerText()
  expect(await runShell(command)).toContain('201 Created')
  await page.waitForFunction(() => sessionStorage.length > 0)
  await page.reload()
  await expect(notice).toBeVisible()
  await page.locator('.notice').getByRole('button', { name: 'Pinned runs' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /live run/i })
    .first()
    .click()
  await expect(page.locator('.replay-line')).toContainText('identical')
  await expect(page.getByText('Outdated run')).toBeHidden()
  await page.reload()
  await goLive.waitFor()
  await expect(notice).toBeHidden()
})

desktopTest('the recording survives a killed app, and opens again', async ({ orrery }) => {
  const address = '#transactional-outbox?variant=pattern&layout=explore'
  const killed = await orrery.open(address)
  await killed.getByRole('button', { name: 'Go live' }).click()
  const command = await killed.locator('.live-command pre').first().innerText()
  expect(await runShell(command)).toContain('201 Created')
  await expect.poll(() => runShell(`cat '${orrery.dataFolder}'/runs/*`)).toContain('mine-1')
  await orrery.window.process.kill()

  const page = await orrery.open(address)
  await page.getByRole('button', { name: 'Go live' }).waitFor()
  await page.keyboard.press('ControlOrMeta+Shift+O')
  await page.getByRole('button', { name: /Unfinished live run/ }).click()
  await expect(page.locator('.replay-line')).toContainText('The live run had not ended')
})

test('a reader takes their own route live in the shop, and returns to the lesson', async ({
  orrery,
}) => {
  const page = await orrery.open('#reference-shop')
  const panes = new AppPageObject(page)
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const showCode = () => page.locator('.read-tabs').getByText('Code', { exact: true }).click()
  await expect(page.locator('figure[data-run]')).toBeVisible()
  await showCode()
  await page.locator('.current-file').click()
  await expect(page.getByRole('menuitem', { name: 'Restore a backup…' })).toBeAttached()
  await page.getByRole('menuitemradio', { name: /^gateway\.ts/ }).click()
  await page.locator('.code-view').click()
  const file = path.join(e2eRepositoryRoot, 'patterns/reference-shop/services/gateway.ts')
  await panes.pasteFile(`${readFileSync(file, 'utf8')}app.post('/ping', (c) => c.text('pong'))`)
  await expect(page.locator('.excerpt-head')).toContainText('Your code')
  await press('Try it live')

  const buy = await page.locator('.live-command pre', { hasText: '/buy' }).innerText()
  const login = /http\S+/.exec(await page.getByText('To call the gateway').innerText())![0]
  const headers = { authorization: `Bearer ${(await (await fetch(login)).json()).token}` }
  expect((await fetch(new URL('/cart', login), { headers })).status).toBe(200)
  expect(await runShell(buy.replace('lamp', 'lmap'))).toContain('There is no such product.')
  expect(await runShell(buy.replace('lamp', 'mug'))).toContain('orderId')
  expect(await (await fetch(new URL('/ping', login), { method: 'POST' })).text()).toBe('pong')
  await expect(page.getByRole('list', { name: 'Activity' })).toContainText('POST /ping')
  await expect(page.getByRole('figure')).toContainText('o-101 shipped')

  await press('Stop and step through')
  await expect(page.getByRole('region', { name: 'Trace' })).toContainText('POST /ping')
  await panes.show('Code')
  await page.getByRole('tab', { name: 'Result' }).click()
  await expect(page.locator('.result-verdict')).toHaveText(
    'No requirement fails in the live recording.',
  )
  await panes.showLayout('Read')
  await expect(page.getByRole('figure')).toContainText('One order')
  await showCode()
  await press('Continue editing')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.edit-outcome')).toContainText(/other scenarios/i)
  await expect(page.locator('.result-verdict')).toContainText('in the scenario “One order”')
})
