/** Tests stepping through a request in the Trace view. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1440, height: 900 } })

test('follows an order through an outbox, a crash, and a duplicate', async ({ orrery }) => {
  const page = await orrery.open(
    '#transactional-outbox?variant=pattern&scenario=crash-between&seed=1&event=1',
  )
  const app = new AppPageObject(page)
  const trace = page.getByRole('region', { name: 'Trace', exact: true })
  const button = (name: string | RegExp) => trace.getByRole('button', { name })
  const stops = trace.getByRole('listbox', { name: 'Route of the request' }).getByRole('option')
  const line = trace.locator('.trace-line[aria-current]')
  const variables = trace.getByRole('region', { name: 'Variables' })
  const followed = button(/^Followed request/)
  const stepTo = async (code: string): Promise<void> => {
    for (let steps = 0; steps < 40 && !(await line.innerText()).includes(code); steps++)
      await page.keyboard.press('F11')
    await expect(line).toContainText(code)
  }
  await app.waitForRunEnd()

  await test.step('a request is found by its value, and the playhead follows its steps', async () => {
    await followed.click()
    await page.getByRole('searchbox').fill('o-503')
    await expect(page.getByRole('listbox', { name: 'Requests' }).getByRole('option')).toHaveCount(1)
    await page.keyboard.press('Enter')
    await expect(followed).toHaveText('POST /orders o-503')
    const { at } = await app.event()
    await stepTo('const { id, item, quantity }')
    await stepTo('rowCount: 1')
    await expect(trace.getByRole('table', { name: 'orders' })).toContainText(/o-503.*Not committed/)
    expect((await app.event()).at).toBeGreaterThan(at)
    await expect(variables).toContainText('o-503')
    await button('Go to the last change of id').first().click()
    await expect(line).toContainText('const { id, item, quantity } = await c.req.json')
    await line.locator('code').hover({ position: { x: 80, y: 8 } })
    await expect(page.getByRole('tooltip')).toContainText("id = 'o-503'")
  })

  await test.step('a crash at the publication makes the relay publish again', async () => {
    await stops.filter({ hasText: 'relay' }).click()
    await stepTo('publish(')
    while ((await button('Crash here').getAttribute('aria-disabled')) === 'true')
      await page.keyboard.press('F11')
    await button('Crash here').click()
    await expect(stops).toContainText([
      'Inserts rows into orders and outbox',
      'order crashes',
      'Publishes order.created to orders again',
      'Changes no row',
    ])
    await expect(followed).toHaveText('POST /orders o-503')
    await expect(stops.filter({ hasText: 'order crashes' })).toHaveAttribute(
      'aria-selected',
      'true',
    )
    await expect(trace.getByRole('status')).toContainText(
      'receives order.created again. The tables processed and shipments still get only one row each.',
    )
    await stops.filter({ hasText: 'Changes no row' }).first().click()
    await stepTo('0 === 0 is true')
    await expect(
      trace.locator('[data-skipped=true]', { hasText: 'insert into shipments' }),
    ).toHaveCount(1)
    expect(await findAxeViolations(page, { within: '.trace-view' })).toEqual([])
    await trace.getByRole('table', { name: 'processed' }).locator('.step-link').first().click()
    await expect(line).toContainText('rowCount: 1')
  })

  await test.step('a value leads back through the message and the outbox', async () => {
    await variables.getByRole('button', { name: "'o-503'", exact: true }).first().click()
    const origin = trace.getByRole('region', { name: 'Where did this value come from?' })
    await expect(origin).toContainText(/Message order.created.*Stored in outbox.*from outside/s)
    expect(await findAxeViolations(page, { within: '.trace-view' })).toEqual([])
    await page.keyboard.press('Escape')
  })

  await test.step('a line leads to its executions in other requests', async () => {
    await line.getByRole('button').click()
    await trace.getByRole('listbox', { name: /^Each execution/ }).press('Home')
    await expect(followed).toHaveText('POST /orders o-501')
    await button('Close').click()
    await button('Undo the crash').click()
    await expect(stops).toHaveCount(5)
    await expect(followed).toHaveText('POST /orders o-503')
  })

  await test.step('a span shows its statement and its line', async () => {
    await button('Waterfall').click()
    await trace.getByRole('option', { name: /insert into orders/ }).click()
    await expect(trace.getByRole('region', { name: 'Details of the span' })).toContainText(
      /on the critical path.*values \('o-503'/,
    )
    await expect(line).toContainText('await client.query(')
    await button('Sequence').click()
    await expect(app.steps).toContainText('o-503')
    await expect(app.steps).not.toContainText('o-504')
  })
})
