/** Tests that the map, the timeline, the charts, and the trace show what failed in a run. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { findOverlappingText, findTinyText } from './layout.ts'
import { AppPageObject } from './panes.ts'

test('the map shows what has failed at the playhead', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#global-load-balancing', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  const map = page.locator('.map')
  const getCard = (name: string) => map.getByRole('option', { name: new RegExp(`^${name}`) })
  const status = page.locator('.run-status')
  const answerAndSeekToFailure = async (hasText = '') => {
    const question = panes.note.locator('section.question', { hasText }).first()
    await question.getByRole('listitem').first().getByRole('button').click()
    await expect(question).toHaveClass(/judged/)
    await page.keyboard.press('Home')
    await expect(map.locator('[data-health]')).toHaveCount(0)
    await status.getByRole('button', { name: 'Go to the violation' }).click()
  }

  await test.step('an unanswered prediction does not lock Explore', async () => {
    await expect(getCard('gate 1')).toBeVisible()
    await panes.note.getByRole('heading', { name: 'How long a failover takes' }).click()
    await panes.note.getByText('selects a region by location alone').click()
    await page.keyboard.press('End')
    await panes.waitForRender()
    await expect(status).toContainText('Not met')
  })

  await test.step('a partitioned region is down, and the others stay calm', async () => {
    await answerAndSeekToFailure('When do requests from Berlin succeed again?')
    await expect(getCard('gate 1')).toContainText('unreachable')
    await expect(getCard('gate 1')).not.toContainText('idle')
    await expect(getCard('berlin')).toContainText('100% errors')
    await expect(getCard('server 2')).toContainText(/\d+% CPU/)
    await expect(getCard('server 2')).not.toHaveAttribute('data-health')
    await expect(map.getByRole('img', { name: /gate#1: partitioned/ }).first()).toBeVisible()
    await expect(status).toContainText('Not met:')
    expect(await findOverlappingText(map)).toEqual([])
    expect(await findAxeViolations(page, { within: '.map' })).toEqual([])
    // Beside the lesson, the whole system fits only at a reduced size.
    for (const card of await map.getByRole('option').all()) await expect(card).toBeInViewport()
    await page.getByRole('button', { name: 'Zoom in' }).click()
    expect(await findTinyText(page)).toEqual([])
  })

  await test.step('a scaled load shows the full rate, and the bottleneck stands out', async () => {
    await page.evaluate(() => location.assign('#shop-evolution'))
    await expect(panes.note).toContainText('The shop has 18 servers')
    await answerAndSeekToFailure()
    await expect(page.locator('.map-scale')).toContainText('represents 1,000 real requests')
    await expect(getCard('customers')).toContainText(/≈\d+,000\/s/)
    await expect(getCard('shop')).toContainText('database saturated')
    expect(await findOverlappingText(map)).toEqual([])
  })

  await test.step('the map and the timeline show every replica', async () => {
    await page.evaluate(() =>
      location.assign('#load-balancer?scenario=server-dies&variant=naive&seed=1&event=5'),
    )
    await expect(panes.note).toContainText('loses power')
    await panes.waitForRunEnd()
    await status.getByRole('button', { name: 'Go to the violation' }).click()
    await expect(getCard('server ×5')).toContainText('1 of 5 crashed')
    await expect(getCard('balancer')).toContainText(/2[0-2]% errors/)
    await expect(panes.timeBar.locator('.lane-name', { hasText: /^server \d/ })).toHaveCount(5)
    expect(await findOverlappingText(map)).toEqual([])
  })

  await test.step('the charts overlay the other variant, name the fault, and zoom', async () => {
    await panes.show('Charts')
    const charts = page.locator('.charts')
    const button = (name: string) => charts.getByRole('button', { name, exact: true }).first()
    await expect(charts.getByRole('figure')).toHaveCount(3)
    await expect(charts.locator('.chart-fault-names')).toContainText('server 2')
    const failures = charts.locator('[data-chart=failures]')
    await expect(failures.getByRole('listitem')).toHaveText([
      'No health checkstotal 22',
      'Health checkstotal 7',
    ])
    const plot = failures.locator('.chart-now')
    await plot.hover()
    await expect(failures.getByRole('tooltip')).toContainText(/checks\d+/)
    await plot.dragTo(plot, { targetPosition: { x: 5, y: 20 } })
    await expect(failures).not.toContainText('22')
    await button('Zoom out').click()
    await expect(failures).toContainText('22')
    await button('All metrics').click()
    await expect(charts).toContainText('CPU utilization')
    await button('All metrics').click()
    expect(await findAxeViolations(page, { within: '.charts' })).toEqual([])
    await button('Table').click()
    await button('Open request').press('Enter')
    await expect(page.locator('[data-pictured=trace]')).toBeVisible()
  })

  await test.step('the trace finds the slowest failed request', async () => {
    await panes.show('Trace')
    await page.getByRole('button', { name: /^Followed request/ }).click()
    await page.getByRole('button', { name: /^Failed \d+/ }).click()
    await page.getByRole('button', { name: 'Duration' }).click()
    const requests = page.getByRole('listbox', { name: 'Requests' })
    await expect(requests.getByRole('option', { selected: true })).toContainText(/5041(\.\d+)? s/)
    await requests.press('Enter')
    await page.getByRole('button', { name: 'Waterfall' }).click()
    await expect(page.getByRole('listbox', { name: 'Spans of the request' })).toContainText('✕')
    expect(await findAxeViolations(page, { within: '.trace-view' })).toEqual([])
  })
})

test("the shop's map stays legible next to Data and the open timeline", async ({ orrery }) => {
  const page = await orrery.open('#reference-shop?layout=explore', {
    viewport: { width: 1366, height: 768 },
  })
  const panes = new AppPageObject(page)
  await panes.waitForRunEnd()
  await page.getByRole('button', { name: 'Map', exact: true }).click()
  await panes.show('Data')
  await page.getByRole('button', { name: 'Timeline', exact: true }).click()
  await expect(panes.timeBar).toBeVisible()
  const sheet = page.locator('.map-sheet')
  await expect.poll(() => sheet.evaluate((it) => it.currentCSSZoom)).toBeGreaterThan(0.75)
  for (const card of await sheet.getByRole('option').all()) await expect(card).toBeInViewport()
})
