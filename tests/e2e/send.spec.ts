/** A learner sends their own inputs into a run. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

test('inputs are answered, saved, and sent again after an edit', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  const form = page.getByRole('form', { name: 'Input' })
  const line = form.getByRole('textbox').first()
  const response = page.getByRole('region', { name: 'Response' })
  const inputs = page.getByRole('list', { name: 'Your inputs' }).getByRole('listitem')
  await panes.showLayout('Explore')
  await panes.variant('pattern')
  await panes.run()
  await panes.show('Code')
  await page.getByRole('tab', { name: 'Send' }).click()

  await form.getByRole('button', { name: 'Send', exact: true }).click()
  await expect(response).toContainText('201 Created')
  await expect(response).toContainText('shipping inserted one row into shipments')
  expect(await findAxeViolations(page, { within: '.run-result' })).toEqual([])
  await line.fill('curl localhost:3000/ping')
  await line.press('Enter')
  await expect(response).toContainText('404 Not Found')

  const file = path.join(e2eRepositoryRoot, 'patterns/transactional-outbox/services/order.ts')
  await panes.showFile('order.ts')
  await panes.replaceCode(`${readFileSync(file, 'utf8')}app.get('/ping', (c) => c.text('pong'))`)
  await panes.run()
  await expect(response).toContainText('pong')
  await expect(inputs.last()).toContainText('404 before your edit')

  await response.getByRole('button', { name: 'Step through it' }).click()
  await page.getByRole('button', { name: 'Edit and send again' }).click()
  await expect(line).toHaveValue('GET /ping')

  await page.reload()
  await panes.show('Code')
  await page.getByRole('tab', { name: 'Send' }).click()
  await expect(inputs).toHaveCount(2)

  await panes.showLayout('Solve')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await expect(line).toHaveValue('POST /orders')
  await expect(inputs).toHaveCount(0)
})

test('an outside credential becomes a placeholder before it is stored', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&layout=explore', {
    viewport: { width: 1366, height: 768 },
  })
  const panes = new AppPageObject(page)
  const line = page.getByRole('form', { name: 'Input' }).getByRole('textbox').first()
  await page.getByRole('button', { name: 'Go live' }).waitFor()
  await panes.run()
  await panes.show('Code')
  await page.getByRole('tab', { name: 'Send' }).click()
  await line.fill("curl 'localhost:3000/ping?key=REAL-one' -H 'Authorization: Bearer REAL-two'")
  await line.press('Enter')
  await expect(page.getByText('outside the lab: key, authorization.')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Response' })).toContainText('404 Not Found')
  await expect(line).toHaveValue(/^GET \/ping\?key=placeholder-\w+$/)
  const file = path.join(orrery.dataFolder, 'inputs.jsonl')
  await expect(() => expect(readFileSync(file, 'utf8')).toContain('Bearer placeholder-')).toPass()
  expect(readFileSync(file, 'utf8')).not.toContain('REAL')
})

test('after a Send, the playhead follows the retries, and the SQL console is current', async ({
  orrery,
}) => {
  const page = await orrery.open('#dead-letter-queue?variant=pattern&layout=explore')
  const panes = new AppPageObject(page)
  const form = page.getByRole('form', { name: 'Input' })
  const query = page.locator('.sql textarea')
  await page.getByRole('button', { name: 'Go live' }).waitFor()
  await panes.run()
  await panes.show('Data')
  await page.getByRole('button', { name: /SQL/ }).first().click()
  await query.fill(
    "select count(*) || ' of mine' as found from events e where e::text like '%mine-1%'",
  )
  await page.getByRole('button', { name: 'Run query' }).click()
  await expect(page.locator('.sql')).toContainText('0 of mine')

  await panes.show('Code')
  await page.getByRole('tab', { name: 'Send' }).click()
  await form.getByRole('combobox', { name: 'Recipient' }).click()
  await page.getByRole('option', { name: 'broker', exact: true }).click()
  await form.getByRole('textbox').first().fill('orders')
  await form.getByRole('textbox', { name: 'Message ID' }).fill('mine-1')
  await form.getByRole('textbox', { name: 'Body' }).fill('{"id":"mine-1","postalCode":"bad"}')
  await form.getByRole('textbox', { name: 'Send at (ms)' }).fill('100')
  await form.getByRole('button', { name: 'Send', exact: true }).click()
  await panes.show('Data')
  // Five attempts take a little more than a second.
  await expect(page.getByRole('toolbar', { name: 'Time' })).toContainText(/1\.1\d* s/)
  await expect(page.locator('.sql')).toContainText(/[1-9]\d* of mine/)
})

test('the result of a suggested edit ignores inputs', async ({ orrery }) => {
  const page = await orrery.open('#idempotency', { viewport: { width: 1440, height: 900 } })
  const { bar, note } = new AppPageObject(page)
  const outcome = page.getByRole('region', { name: 'What the change did' })
  const headline = outcome.locator('.result-headline')
  await expect(bar.locator('figcaption')).toBeVisible()
  await note
    .getByRole('button', { name: /^Show the answer/ })
    .first()
    .click()
  await note.getByRole('button', { name: 'Edit and run' }).first().click()
  await bar.getByRole('button', { name: 'Run this change', exact: true }).click()
  const before = await headline.textContent()

  await page.getByRole('tab', { name: 'Send' }).click()
  await page.getByRole('form', { name: 'Input' }).getByRole('textbox').first().press('Enter')
  await expect(page.getByRole('region', { name: 'Response' })).toBeVisible()
  await page.getByRole('tab', { name: 'Result' }).click()
  await expect(outcome).toContainText(/your inputs/i)
  await expect(headline).toHaveText(before!)
})

test('the form sends what it shows, and a long Send can be canceled', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&layout=explore')
  const panes = new AppPageObject(page)
  const form = page.getByRole('form', { name: 'Input' })
  const body = form.getByRole('textbox', { name: 'Body' })
  const response = page.getByRole('region', { name: 'Response' })
  await page.getByRole('button', { name: 'Go live' }).waitFor()
  await panes.run()
  await panes.show('Code')
  await page.getByRole('tab', { name: 'Send' }).click()
  const valid = await body.inputValue()
  await body.fill("{id: 'mine-1'}")
  await expect(form).toContainText('The body is not valid JSON')
  await body.press('ControlOrMeta+Enter')
  await expect(response).toContainText('400 Bad Request')
  await body.fill(valid)
  await expect(form).toContainText('Your changes have not been sent')
  await body.press('ControlOrMeta+Enter')
  await expect(response).toContainText('201 Created')
  await expect(form).not.toContainText(/not valid|not been sent/)

  // These letters are shortcuts outside the form.
  const address = page.url()
  await page.locator('.send-detail').click({ position: { x: 2, y: 2 } })
  await page.keyboard.type('named')
  await expect(response).toContainText('201 Created')
  expect(page.url()).toBe(address)

  await form.getByRole('combobox', { name: 'Recipient' }).click()
  await page.getByRole('option', { name: 'order database' }).click()
  const line = form.getByRole('textbox').first()
  await line.fill('select count(*) from generate_series(1, 99999) a, generate_series(1, 99999) b')
  await line.press('Enter')
  await expect(page.getByText('your own SQL has been running').first()).toBeAttached()
  await page.locator('.send-detail').getByRole('button', { name: 'Cancel' }).click()
  await expect(page.locator('.send-detail')).toContainText(/stopped/i)
  await expect(page.locator('.send-detail')).not.toContainText('Your inputs prevented')
  await page.getByRole('button', { name: 'Remove the input' }).click()
  await expect(page.getByRole('list', { name: 'Your inputs' })).not.toContainText('select count')
})
