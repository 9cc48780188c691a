/** A learner draws several services in an interview, and the board does what they drew. */
import type { Locator, Page } from '@playwright/test'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ viewport: { width: 1366, height: 768 } })

async function skipToDesign(page: Page): Promise<void> {
  const next = page.locator('.interview-footer button')
  const tray = page.locator('.board-tray')
  await next.waitFor()
  while (await next.isVisible()) {
    await next.click()
    await next.or(tray).waitFor()
  }
}

test('boxes, names, and arrows stay as they were drawn, up to the debrief', async ({ orrery }) => {
  const page = await orrery.open('#/interview/online-shop')
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
  const box = (key: string) => page.locator(`.board-editor [data-item="${key}"]`)
  const plane = page.locator('.board-editor .overview-plane')
  const getCenter = async (element: Locator) => {
    const { x, y, width, height } = (await element.boundingBox())!
    return { x: x + width / 2, y: y + height / 2 }
  }
  const drag = async (source: Locator, to: { x: number; y: number }) => {
    await source.hover()
    await page.mouse.down()
    await page.mouse.move(to.x, to.y, { steps: 3 })
    await page.mouse.up()
  }
  const place = async (chip: string, machine: string) => {
    await button(chip).click()
    await page.getByRole('menuitem', { name: machine, exact: true }).click()
  }
  const dropped = new Map<string, { x: number; y: number }>()
  const add = async (tool: string, name: string, key: string, x: number, y: number) => {
    await drag(button(tool), { x, y })
    await page.getByRole('textbox', { name: 'Name' }).fill('')
    await expect(page.getByText('Enter a name.')).toBeVisible()
    await page.keyboard.type(name)
    await page.keyboard.press('Escape')
    dropped.set(key, { x, y })
  }
  const expectUnmoved = async () => {
    for (const [key, { x, y }] of dropped) {
      const center = await getCenter(box(key))
      expect.soft(Math.hypot(center.x - x, center.y - y), key).toBeLessThan(3)
    }
    await expect(plane).toHaveAttribute('data-scale', '1')
  }

  await test.step('an estimate that is only typed survives a reload', async () => {
    await button('Start the interview').click()
    await button('Skip the question').click()
    await button('Stop asking').click()
    await page.getByRole('textbox').fill('2k * 3')
    await page.reload()
    await expect(page.getByRole('textbox')).toHaveValue('2k * 3')
    await skipToDesign(page)
  })

  await test.step('each box stays where it was dropped, under its name', async () => {
    await add('Service', 'API Gateway', 'service/api-gateway', 700, 430)
    await add('Service', 'Checkout Service', 'service/checkout-service', 990, 430)
    await add('Service', 'Zahlungen "€"', 'service/zahlungen2', 990, 570)
    await add('Database', 'Shop DB', 'database/shop-db', 1260, 430)
    await page.getByRole('button', { name: /^Service Checkout Service/ }).click()
    await button(/remaining operations/).click()
    await page.keyboard.press('Escape')
    for (const table of ['products', 'orders', 'cart_items'])
      await place(`${table} has no database`, 'Shop DB')
    await expectUnmoved()
  })

  await test.step('an arrow assigns a step, and asks if several qualify', async () => {
    const connector = box('service/zahlungen2').locator('.overview-connector')
    await drag(connector, await getCenter(button(/^Table orders/)))
    const question = page.getByRole('dialog', { name: 'Which step does Zahlungen "€" run?' })
    await expect(question.getByRole('button', { name: /It runs in/ })).toHaveCount(3)
    expect.soft(await findAxeViolations(page)).toEqual([])
    await question.getByRole('button', { name: /^List orders/ }).click()
    await expect(button(/^Arrow listOrders from Zahlungen "€" to Shop DB/)).toBeVisible()
    await drag(connector, await getCenter(box('users/users')))
    await expect(page.getByText(/^Draw this arrow to a table/)).toBeVisible()
    await drag(connector, await getCenter(box('external/payments')))
    await expect(button(/^Arrow charge from Zahlungen "€" to payments/)).toBeVisible()
    await expectUnmoved()
  })

  await test.step('a reload keeps the steps to undo, and reports a stopped attempt', async () => {
    await button('Present').dblclick()
    await expect(page.getByRole('progressbar')).toBeVisible()
    await page.reload()
    await expect(page.getByText(/^The reload stopped the scenarios/)).toBeVisible()
    await button('Undo').click()
    await expect(button(/^Arrow charge from Checkout Service to payments/)).toBeVisible()
  })

  await test.step('Ctrl+Enter in an answer shows the failure that was asked about', async () => {
    await button('Present').dblclick()
    await expect(page.getByRole('textbox')).toBeFocused()
    await page.keyboard.type('The database is full.')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(page.getByText('The database is full.')).toBeInViewport()
    await expect(button('Back to my design')).toBeVisible()
    await expect(page.locator('.design-screen')).not.toContainText(
      /shop-db|checkout-service|placeOrder/,
      { useInnerText: true },
    )
    await button('Back to my design').click()
  })

  await test.step('the debrief lists exactly the changes, under the names of the board', async () => {
    await button(/^Service Zahlungen/).press('Delete')
    await button('Cache').click()
    await button(/^Arrow listProducts/).click()
    await page.getByRole('textbox', { name: 'TTL' }).fill('4 s')
    await page.getByRole('combobox', { name: 'In an outage' }).click()
    await page.getByRole('option', { name: 'skip it' }).click()
    await page.keyboard.press('Escape')
    await button('Zoom out').click()
    await expect(plane).toHaveAttribute('data-scale', '0.85')
    for (const name of ['Code', 'Brief']) await page.getByRole('tab', { name }).click()
    await expect(plane).toHaveAttribute('data-scale', '0.85')
    await button('Present').click()
    await expect(page.getByRole('textbox')).toBeFocused()
    await button('End').click()
    await button('End and show the debrief').click()
    await expect(page.getByRole('region', { name: 'Design', exact: true })).toContainText(
      '2 attempts',
    )
    await expect(page.locator('.interview-changes li')).toHaveText([
      /^Zahlungen "€": removed/,
      /^cache: added/,
      /^List orders: not assigned/,
      /^List products: Cache \(.*brand.*4 s/,
    ])
    const frame = page.getByRole('region', { name: 'Your last drawing' }).locator('.overview-frame')
    expect(await frame.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0)
  })
})

test('edited code is replaced only if the user chooses that', async ({ orrery }) => {
  const page = await orrery.open('#challenge-url-shortener')
  const app = new AppPageObject(page)
  const click = (name: string) => page.getByRole('button', { name }).click()
  const continueInCode = async () => {
    await expect(page.getByRole('button', { name: 'Arrange automatically' })).toBeVisible()
    await page.getByRole('tab', { name: 'Code' }).click()
    await click('Continue in code')
  }
  const editor = page.locator('.monaco-editor')
  await continueInCode()
  await click('Back to the whiteboard')
  await continueInCode()
  await page.getByRole('tab', { name: 'api.ts' }).click()
  await app.replaceCode('// My version')
  await click('Back to the whiteboard')
  await continueInCode()
  await click('Open my code')
  await page.getByRole('tab', { name: 'api.ts' }).click()
  await expect(editor).toContainText('My version')
  await click('Back to the whiteboard')
  await continueInCode()
  await click('Replace it with the board’s code')
  await page.getByRole('tab', { name: 'api.ts' }).click()
  await expect(editor).toContainText('migrate')
})

test('the result shows the wrong data that the interviewer asked about', async ({ orrery }) => {
  const page = await orrery.open('#/interview/bank')
  const click = (name: string | RegExp) => page.getByRole('button', { name }).first().click()
  await click('Start the interview')
  await skipToDesign(page)
  await click('Add a service')
  await click('remaining operations')
  // The interviewer would otherwise ask about the overload.
  await page.getByRole('combobox', { name: 'Instances' }).click()
  await page.getByRole('option', { name: '4', exact: true }).click()
  await page.keyboard.press('Escape')
  await click(/^Database$/)
  await page.keyboard.press('Enter')
  await click('remaining tables')
  await page.keyboard.press('Escape')
  await click(/^Undecided/)
  await page.getByRole('radio', { name: /^Row locks/ }).check()
  await page.keyboard.press('Escape')
  await click('Present')
  await expect(page.getByRole('textbox', { name: 'below zero' })).toBeFocused()
  await click('Skip the question')
  await expect(page.getByRole('heading', { name: 'below zero' })).toBeInViewport()
  await expect(page.getByRole('list', { name: /^History/ })).toBeVisible()
})

test('the whole box of a service accepts an operation', async ({ orrery }) => {
  const page = await orrery.open('#challenge-notifications')
  const click = (name: string | RegExp) => page.getByRole('button', { name }).first().click()
  await click('Export and other actions')
  await page.getByRole('menuitem', { name: /empty/i }).click()
  await click('Add a service')
  await page.keyboard.press('Escape')
  const box = page.locator('.board-editor [data-kind=service]')
  const parts = {
    notify: box,
    broadcast: box.locator('.board-choice'),
    subscribe: box.locator('.overview-slot'),
  }
  for (const [operation, part] of Object.entries(parts)) {
    await page.getByRole('button', { name: `${operation} has no service` }).hover()
    await page.mouse.down()
    const { x, y, width, height } = (await part.first().boundingBox())!
    await page.mouse.move(x + width / 2, y + height / 2, { steps: 3 })
    await page.mouse.up()
    await expect(box.locator('.overview-operation', { hasText: operation })).toBeVisible()
  }
})
