/** Tests the log with a lab that prints 100,000 lines. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const markup = '<b>ready</b> `now`'
const files = {
  'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({
  services: { shop: {}, stock: {} },
  scenarios: {
    orders: scenario({
      title: 'Orders',
      about: 'The client places 100 orders.',
      endMs: 1500,
      load: [constant({ to: 'shop', method: 'order', rate: 100, count: 100, payload: (n) => n })],
    }),
  },
})`,
  'services/shop.ts': `import { call, handle } from 'orrery'
console.log('${markup}')
handle('order', async (n: number) => {
  for (let item = 0; item < 1000; item++) console.log(\`Packed item-\${item} of order-\${n}.\`)
  await call('stock', 'check', n)
})`,
  'services/stock.ts': `import { handle } from 'orrery'
handle('check', (n: number) => {
  if (n > 90) console.error(\`order-\${n}\`, 'is late. '.repeat(100), 'The shelf is empty.')
})`,
}

test('groups, filters, searches, and opens lines', async ({ orrery }) => {
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(orrery.dataFolder, 'labs', 'noisy', name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const page = await orrery.open('#noisy?layout=explore', {
    viewport: { width: 1366, height: 768 },
  })
  const panes = new AppPageObject(page)
  await panes.show('Log')
  const log = page.getByRole('region', { name: 'Log' })
  const list = log.getByRole('treegrid')
  const lines = list.getByRole('row')
  const search = log.getByRole('searchbox')

  await test.step('similar lines form a group, and markup stays text', async () => {
    await expect(lines).toHaveText([/ready/, /100,000×Info/, /10×Error/])
    await expect(lines.first()).toContainText(markup)
    const lefts = await log
      .locator('.log-level')
      .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().left))
    expect(new Set(lefts).size).toBe(1)
  })

  await test.step('a search finds a line inside a group', async () => {
    await search.fill('item-777 order-42.')
    await expect(lines).toHaveText([/Packed item-777 of order-42\./])
    await search.fill('nothing like it')
    await log.getByRole('button', { name: 'Clear the filters' }).click()
    await expect(lines).toHaveCount(3)
  })

  await test.step('only a part of a long list is rendered', async () => {
    await log.getByRole('button', { name: 'Filter and group the log' }).click()
    await page.getByRole('menuitemcheckbox', { name: 'Group similar lines' }).click()
    await expect(lines.first()).toHaveAttribute('aria-setsize', '100011')
    await list.press('Home')
    await expect(lines.filter({ hasText: markup })).toBeInViewport()
    await list.press('End')
    await expect(lines.filter({ hasText: /order-100 is late/ })).toBeInViewport()
    expect(await lines.count()).toBeLessThan(60)
  })

  await test.step('an open line has its whole text and its source', async () => {
    await log.getByRole('checkbox', { name: /^Info/ }).uncheck()
    await expect(lines).toHaveCount(10)
    await list.press('Home')
    await list.press('Enter')
    await expect(lines.first()).toContainText('The shelf is empty.')
    await expect(lines.first().getByRole('button', { name: 'stock.ts:3' })).toBeVisible()
    expect(await findAxeViolations(page, { within: '.log' })).toEqual([])
  })

  await test.step('the log is unchanged after stepping through the request', async () => {
    await log.getByRole('button', { name: 'Step through this request' }).click()
    await expect(page.locator('.trace-request')).toContainText('order 91')
    await panes.show('Log')
    await expect(lines.first()).toHaveAttribute('aria-expanded', 'true')
  })
})
