/**
 * Measures UI performance for `npm run shots -- --figures`. The results are printed and not
 * asserted.
 */
import type { Page } from '@playwright/test'
import { browserTest as test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'
import { awaitWithinSeconds } from './waits.ts'

const lab = 'transactional-outbox'
const warmRuns = 10

test('measures UI response times', async ({ page, orrery }) => {
  orrery.preferExplore()
  const panes = new AppPageObject(page)
  await page.goto(`${await orrery.start()}#${lab}`)
  await awaitWithinSeconds(30, 'the lab did not open with its first run', panes.waitForLab())

  const points: number[] = []
  for (let runs = 0; runs <= warmRuns; runs++) {
    const pointMs = await awaitWithinSeconds(
      10,
      'a click on Run changed nothing on the map',
      measureFirstFrame(panes),
    )
    await awaitWithinSeconds(10, 'the run did not end', panes.waitForRunEnd())
    // The first run is a warm-up.
    if (runs > 0) points.push(pointMs)
  }
  console.log(`Run click → the map: ${formatPercentiles(points)}, best ${ms(Math.min(...points))}`)

  const answered = await awaitWithinSeconds(
    30,
    'SQL did not answer at ten instants',
    measureQueries(panes),
  )
  console.log(`the clock stops → the answer in SQL: ${formatPercentiles(answered)}`)

  const keys = await awaitWithinSeconds(40, 'Find did not answer', found(page))
  console.log(`a key in Find → what it found: ${formatPercentiles(keys)}`)

  for (const messages of [17, 340]) {
    await awaitWithinSeconds(10, 'Code did not come to the front', panes.show('Code'))
    await awaitWithinSeconds(
      10,
      'the code was not replaced',
      panes.replaceCode(manyEvents(messages)),
    )
    const wholeMs = await awaitWithinSeconds(
      60,
      'the run of many events did not end',
      measureWholeRun(panes),
    )
    const { of: events } = await panes.event()
    console.log(`${events.toLocaleString('en')} events: made and in sight in ${ms(wholeMs)}`)
    for (const view of ['Trace', 'Charts'] as const) {
      await awaitWithinSeconds(10, `${view} did not come to the front`, panes.show(view))
      const frames = formatPercentiles(
        await awaitWithinSeconds(40, 'the time bar did not follow', scrub(panes)),
      )
      console.log(`  scrubbing them, with the map and ${view}: ${frames} a frame`)
    }
  }
})

/** Returns an order service that only publishes the given number of messages every millisecond. */
const manyEvents = (messages: number) => `import { every, handle, publish } from 'orrery'

handle('placeOrder', async () => ({ accepted: true }))
every(1, async () => {
  await Promise.all(Array.from({ length: ${messages} }, (_, n) => publish('tick', { n })))
})
`

const ms = (value: number) => `${Math.round(value)} ms`

function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.floor(share * (sorted.length - 1))] ?? Number.NaN
}

function formatPercentiles(values: readonly number[]): string {
  const at = (share: number) => quantile(values, share).toFixed(1)
  return `median ${at(0.5)} ms, 95 % ${at(0.95)} ms`
}

/**
 * Measures the time from a click on Run until the map shows the new run. The previous run is
 * rewound first, because an identical run at the same event would not change the map if it arrived
 * between two frames.
 */
async function measureFirstFrame(panes: AppPageObject): Promise<number> {
  await panes.clearFocus()
  await panes.page.keyboard.press('Home')
  await panes.page.waitForTimeout(500)
  return panes.page.evaluate(async () => {
    const instant = () => document.querySelector('.transport .readout b')?.textContent
    const before = instant()
    const changed = new Promise((resolve) => {
      const watch = new MutationObserver(() => {
        if (instant() === before) return
        watch.disconnect()
        requestAnimationFrame(resolve)
      })
      const all = { subtree: true, childList: true, characterData: true, attributes: true }
      watch.observe(document.querySelector('.map')!, all)
    })
    const clickedMs = performance.now()
    document.querySelector<HTMLElement>('.stage-head .btn.primary')!.click()
    await changed
    return performance.now() - clickedMs
  })
}

/** Measures the time from the Run shortcut until the finished run is shown. */
async function measureWholeRun(panes: AppPageObject): Promise<number> {
  const startedMs = Date.now()
  await panes.page.keyboard.press('ControlOrMeta+Enter')
  await panes.waitForRender()
  await panes.waitForRunEnd()
  return Date.now() - startedMs
}

/** Measures the time from releasing the timeline until the query result for that event is shown. */
async function measureQueries(panes: AppPageObject): Promise<number[]> {
  const { page } = panes
  await panes.show('Data')
  await page.getByRole('button', { name: 'SQL', exact: true }).click()
  const field = page.getByRole('textbox', { name: 'Query' })
  await field.fill('select count(*) from orders')
  await field.press('ControlOrMeta+Enter')
  await page.getByRole('region', { name: 'Query result' }).locator('tbody td').waitFor()
  await page.evaluate(() => {
    const stopped = () => Reflect.set(window, 'orreryStopped', performance.now())
    window.addEventListener('pointerup', stopped, { capture: true })
  })
  const times: number[] = []
  for (let at = 1; at <= warmRuns; at++) {
    await panes.dragTo(((at * 7) % warmRuns) / warmRuns)
    const { at: event } = await panes.event()
    const answered = await page.waitForFunction(
      (title) => {
        const isThere = document.querySelector('.sql-standing')?.getAttribute('title') === title
        return isThere && performance.now() - (Reflect.get(window, 'orreryStopped') as number)
      },
      `Result for event ${event.toLocaleString('en')}`,
    )
    times.push((await answered.jsonValue()) as number)
  }
  return times
}

/** Measures the time from each keystroke in the search field to the last change in the results. */
async function found(page: Page): Promise<number[]> {
  await page.keyboard.press('ControlOrMeta+k')
  const field = page.getByRole('combobox', { name: 'Find' })
  // The first search loads all labs.
  await field.fill('shipments order_id')
  await page.getByRole('dialog').getByRole('option').first().waitFor()
  await page.waitForTimeout(5_000)
  await field.fill('')
  const last = await page.evaluateHandle(() => {
    const times = { key: 0, change: 0 }
    const stamp = (what: keyof typeof times) => () => Reflect.set(times, what, performance.now())
    window.addEventListener('keydown', stamp('key'), { capture: true })
    const all = { childList: true, subtree: true, characterData: true }
    new MutationObserver(stamp('change')).observe(document.querySelector('.palette')!, all)
    return times
  })
  const times: number[] = []
  for (const key of 'the queue waits for publish') {
    await page.keyboard.type(key)
    await page.waitForTimeout(400)
    times.push(await last.evaluate(({ key, change }) => change - key))
  }
  await page.keyboard.press('Escape')
  return times.filter((ms) => ms > 0)
}

/** Measures the frame intervals, in milliseconds, while the timeline is dragged back and forth. */
async function scrub({ page, timeBar }: AppPageObject): Promise<number[]> {
  const box = (await timeBar.boundingBox())!
  const y = box.y + box.height / 2
  await page.mouse.move(box.x + 20, y)
  await page.mouse.down()
  await page.evaluate(() => {
    const times: number[] = []
    Reflect.set(window, 'orreryTimes', times)
    const frame = (nowMs: number) => {
      times.push(nowMs)
      if (Reflect.get(window, 'orreryTimes') === times) requestAnimationFrame(frame)
    }
    requestAnimationFrame(frame)
  })
  for (let sweep = 0; sweep < 3; sweep++) {
    await page.mouse.move(box.x + box.width - 20, y, { steps: 60 })
    await page.mouse.move(box.x + 20, y, { steps: 60 })
  }
  await page.mouse.up()
  const times = await page.evaluate(() => {
    const found = Reflect.get(window, 'orreryTimes') as number[]
    Reflect.set(window, 'orreryTimes', null)
    return found
  })
  return times.slice(1).map((at, i) => at - times[i]!)
}
