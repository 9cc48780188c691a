/** Tests the outcomes and charts of a comparison. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { findClippedElements } from './layout.ts'
import { AppPageObject } from './panes.ts'

test('opens on outcomes, folds timers, pairs the charts, and ends with a button', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open('#sharding', { viewport: { width: 1280, height: 720 } })
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.variant('naive')
  await panes.run()
  await panes.show('Compare')
  const view = page.getByRole('region', { name: 'Comparison' })
  await view.locator('.compare-choices [data-variant=pattern]').click()

  await test.step('the outcomes come first', async () => {
    const table = (name: string) => view.getByRole('table', { name })
    await expect(table('Requirements of both runs')).toContainText(/failed.*passed/)
    await expect(table('Errors')).toContainText('Failed client requests')
    await expect(table('Client latency')).toContainText(/P50.*ms.*P95.*ms.*P99.*ms/)
    await expect(table('Lab metrics')).toContainText('shard 5')
    expect(await findClippedElements(page)).toEqual([])
    expect(await findAxeViolations(page, { within: '.outcomes', isStrict: true })).toEqual([])
  })

  await test.step('timer events are folded', async () => {
    await view.getByRole('button', { name: 'Events', exact: true }).click()
    const line = view.getByRole('option').first()
    const folded = await line.getAttribute('aria-setsize')
    await expect(view).not.toContainText('timer tick')
    await view.getByRole('switch', { name: /^Timer events/ }).press('Space')
    await expect
      .poll(async () => Number(await line.getAttribute('aria-setsize')))
      .toBeGreaterThan(Number(folded))
  })

  await test.step('each run has its own plot, with the same distinct colors', async () => {
    await panes.show('Charts')
    await expect(panes.timeBar.locator('.lane-name', { hasText: 'router' })).toHaveCount(2)
    const chart = page.getByRole('figure').filter({ hasText: 'Orders in each shard' })
    await expect(chart.getByRole('list').first().locator('.cut')).toHaveText(
      [1, 2, 3, 4, 5].map((n) => `shard ${n}`),
    )
    const lines = chart.locator('.recharts-line-curve')
    await expect(lines).toHaveCount(10)
    const colors = await lines.evaluateAll((all) => all.map((l) => getComputedStyle(l).stroke))
    expect(new Set(colors.slice(0, 5)).size).toBe(5)
    expect(colors.slice(5)).toEqual(colors.slice(0, 5))
    await expect(page.locator('.charts path[d*=NaN]')).toHaveCount(0)
  })

  await panes.show('Compare')
  await view.getByRole('button', { name: 'Stop comparing' }).press('Enter')
  await expect(view).toContainText('Choose what to compare')
  await expect(view).toBeFocused()
  await expect(page.locator('.run-head')).toHaveCount(0)
})
