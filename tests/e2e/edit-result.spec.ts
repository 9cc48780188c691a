/** The panel under the editor says what an edit did, in the reader and in Explore. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

async function expectCodeAndException(page: Page): Promise<void> {
  const countLines = async () => (await page.locator('.code-view').boundingBox())!.height / 20
  await expect.poll(countLines).toBeGreaterThanOrEqual(16)
  for (const part of ['.result-verdict', '.edit-exception'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 })
}

test('an edit shows its effect, or says that it has none', async ({ orrery }) => {
  const page = await orrery.open('#/courses/large-scale-systems/availability?section=the-nines', {
    viewport: { width: 1440, height: 900 },
  })
  const press = (name: string) => page.getByRole('button', { name, exact: true }).press('Enter')
  const outcome = page.getByRole('region', { name: 'What the change did' })
  const caption = page.locator('.figure-sentence')
  const runWith = async (code: string) => {
    await page.locator('.monaco-editor').getByRole('textbox').first().focus()
    await page.keyboard.insertText(code)
    await page.keyboard.press('ControlOrMeta+Enter')
  }
  await expect(caption).not.toBeEmpty()
  const written = await caption.innerText()
  await press('Code')
  await expect(page.locator('.mark-subject').first()).toBeVisible()

  await runWith('Math.abs(1); ')
  await expect(outcome).toContainText(/Nothing changed.*The statement that you edited ran/)
  await expect(page.locator('.execution-counts')).toContainText(/\d×/)
  await press('Figure')
  await expect(caption).toHaveText(written)
  await press('Code')
  await expect(page.locator('.mark-changed').first()).toBeVisible()

  await runWith("console.log('checked'); ")
  await expect(outcome).toContainText('Only the output changed.')
  await runWith("throw new Error('broken'); ")
  await expect(outcome.locator('.edit-exception')).toContainText(/\.ts:\d+ Error: broken/)
  await expect(outcome.locator('.result-headline')).toContainText('Fails')
  expect((await page.locator('.code-view').boundingBox())!.height / 20).toBeGreaterThanOrEqual(24)
  expect(await findAxeViolations(page, { within: '.run-result' })).toEqual([])
  await page.setViewportSize({ width: 1280, height: 720 })
  await expectCodeAndException(page)
  await page.getByRole('tab', { name: /^Output/ }).click()
  await expect(
    page.getByRole('region', { name: 'Output' }).getByText('checked').first(),
  ).toBeInViewport()
  await page.getByRole('tab', { name: 'Result' }).click()
  await press('Step through the first difference')
  await expect(page.getByRole('region', { name: 'Variables' })).toBeVisible()
})

test('Explore reports each kind of mistake next to the code', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=pattern&scenario=bad-order', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  const outcome = page.getByRole('region', { name: 'What the change did' })
  const exception = outcome.locator('.edit-exception')
  const status = page.locator('.run-status')
  const source = readFileSync(
    path.join(e2eRepositoryRoot, 'patterns/transactional-outbox/services/order.ts'),
    'utf8',
  )
  const findLine = (text: string) => source.split('\n').findIndex((line) => line.includes(text)) + 1
  const runWith = async (text: string | RegExp, replacement: string) => {
    await panes.focusEditor()
    await panes.pasteFile(source.replace(text, replacement))
    await expect(page.getByText('Your latest changes have not run.')).toBeVisible()
    await page.keyboard.press('ControlOrMeta+Enter')
  }

  await test.step('the panel is collapsed before an edit', async () => {
    await panes.show('Code')
    await panes.focusEditor()
    await panes.run()
    await expect(page.getByRole('button', { name: 'Expand the panel' })).toBeVisible()
  })
  await test.step('an exception that Hono catches', async () => {
    await runWith('c.json({ id }', 'c.json({ id: id.order.id }')
    await expect(exception).toContainText(`order.ts:${findLine('c.json({ id }')} TypeError`)
    await expect(outcome).toContainText('got status 500')
    await expectCodeAndException(page)
    await exception.getByRole('button').click()
    await expect(page.locator('.mark-exception').first()).toBeVisible()
  })
  await test.step('an exception that Express catches', async () => {
    const route = "express().post('/orders', () => JSON.parse('{')).listen(3000)"
    await runWith(/^serve\(.*/m, `${route}\nimport express from 'express'`)
    await expect(exception).toContainText(`order.ts:${findLine('serve({')} SyntaxError`)
  })
  await test.step('an exception that the service catches', async () => {
    await runWith("publish('orders'", "publish('order'")
    await expect(outcome).toContainText('Now fails:')
    await expect(exception).toContainText(/order\.ts:\d+.*NOT_FOUND/)
  })
  await test.step('a renamed route', async () => {
    await runWith("'/orders'", "'/order'")
    await expect(outcome).toContainText(/requests for POST \/orders got status 404/)
  })
  await test.step('checks that cannot be evaluated', async () => {
    await runWith(/await db\.migrate.*/s, 'serve({ fetch: new Hono().fetch, port: 3000 })')
    await expect(outcome).toContainText(/Not evaluated:.*orders/)
    await expect(status).toContainText(/\d.* not evaluated/)
    await expect(status).not.toHaveAttribute('data-state', 'passed')
  })
  await test.step('an envelope around each message', async () => {
    await runWith('topic, payload, { messageId', 'topic, { data: payload }, { messageId')
    await expect(outcome).toContainText(/Not evaluated:.*reads payload\.\w+ in .*has put data/)
  })
  await test.step('a syntax error', async () => {
    await runWith('new Hono()', 'new Hono(')
    await expect(outcome).toContainText('The code did not run.')
    await expect(status).toContainText('order.ts')
  })
  await test.step('a bug that only another scenario shows', async () => {
    await runWith('messageId: message_id', 'messageId: crypto.randomUUID()')
    await expect(outcome).toContainText('No requirement fails in the scenario “Invalid order”.')
    await expect(outcome).toContainText('Fails in “Order service crash after publishing”')
  })
  await test.step('that scenario opens with one click', async () => {
    await outcome.getByRole('button', { name: 'Show it' }).first().click()
    await expect(outcome).toContainText('Now fails:')
  })
  await test.step('a harmless edit', async () => {
    await runWith(
      'void poll()',
      "import { metric } from 'orrery'\nmetric.gauge('lucky', 7)\nvoid poll()",
    )
    await expect(outcome).toContainText(/No requirement fails in the \d+ other scenarios/)
    await expect(exception).toHaveCount(0)
  })
  await test.step('an added metric comes first', async () => {
    await panes.show('Charts')
    await expect(page.locator('.chart-opening .chart').first()).toContainText(/lucky/i)
  })
})

test('an outage reveals a swallowed error that no scenario causes', async ({ orrery }) => {
  const page = await orrery.open('#sidecar')
  const panes = new AppPageObject(page)
  await panes.showLayout('Explore')
  await panes.variant('pattern')
  await panes.show('Code')
  await panes.showFile('shipper.ts')
  await panes.caretAfter('{ timeoutMs: 400 })')
  await page.keyboard.insertText('.catch(log)')
  await panes.run()
  const outcome = page.getByRole('region', { name: 'What the change did' })
  await expect(outcome).toContainText(/Fails in “.*an outage of collector”/)
  await outcome.getByRole('button', { name: 'Show it' }).click()
  await expect(outcome).toContainText('Now fails:')
})
