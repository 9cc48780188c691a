/** `npm run shots -- --figures`: how fast the window is. Printed, not judged. */
import type { Page } from '@playwright/test'
import { Panes } from './panes.ts'
import { Profile, type Start } from './starts.ts'
import { within } from './waits.ts'
import { test } from './window.ts'

const lab = 'transactional-outbox'
const starts = 5
const warmRuns = 10

test('figures: how fast the window starts', async ({ launchOptions, viewport, watch }) => {
  const cold: Start[] = []
  const warm: Start[] = []
  for (let round = 1; round <= starts; round++) {
    const profile = await Profile.open({ ...launchOptions, viewport }, watch)
    try {
      cold.push(await profile.start(lab))
      if (round < starts) continue
      tellStarts('Orrery just started, nothing in the browser’s cache', cold)
      // A browser may keep compiled code only from the second visit on.
      await profile.start(lab)
      while (warm.length < starts) warm.push(await profile.start(lab))
      tellStarts('opened again, from the cache', warm)
    } finally {
      await profile.remove()
    }
  }
})

test('figures: how fast the window answers', async ({ page, orrery }) => {
  orrery.preferTourDone()
  const panes = new Panes(page)
  await page.goto(`${await orrery.start({ isCold: false })}#${lab}`)
  await within(30, 'the lab did not open with its first run', panes.opened())

  const points: number[] = []
  for (let runs = 0; runs <= warmRuns; runs++) {
    const pointMs = await within(10, 'a click on Run changed nothing on the map', firstPoint(panes))
    await within(10, 'the run did not end', panes.finished())
    // The first is not warm.
    if (runs > 0) points.push(pointMs)
  }
  console.log(`Run click → the map: ${spread(points)}, best ${ms(Math.min(...points))}`)

  const answered = await within(30, 'SQL did not answer at ten instants', answers(panes))
  console.log(`the clock stops → the answer in SQL: ${spread(answered)}`)

  const keys = await within(40, 'Find did not answer', found(page))
  console.log(`a key in Find → what it found: ${spread(keys)}`)

  for (const messages of [17, 340]) {
    await within(10, 'Code did not come to the front', panes.show('Code'))
    await within(10, 'the code was not replaced', panes.replaceCode(manyEvents(messages)))
    const wholeMs = await within(60, 'the run of many events did not end', wholeRun(panes))
    const { of: events } = await panes.event()
    console.log(`${events.toLocaleString('en')} events: made and in sight in ${ms(wholeMs)}`)
    for (const view of ['Sequence', 'Trace', 'Charts'] as const) {
      await within(10, `${view} did not come to the front`, panes.show(view))
      const frames = spread(await within(40, 'the time bar did not follow', scrub(panes)))
      console.log(`  scrubbing them, with the map and ${view}: ${frames} a frame`)
    }
  }
})

/** An order service that does nothing but tick, with so many messages every ms. */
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

function spread(values: readonly number[]): string {
  const at = (share: number) => quantile(values, share).toFixed(1)
  return `median ${at(0.5)} ms, 95 % ${at(0.95)} ms`
}

function tellStarts(how: string, all: readonly Start[]): void {
  const tell = (what: string, key: keyof Start) => {
    const times = all.map((start) => start[key])
    const at = (share: number) => ms(quantile(times, share))
    console.log(`  ${what}: median ${at(0.5)}, from ${at(0)} to ${at(1)}`)
  }
  console.log(`${all.length} starts, ${how}`)
  tell('first paint', 'paintMs')
  tell('the text', 'textMs')
  tell('the code', 'codeMs')
  tell('editable: a click and a key, and the letter is there', 'typedMs')
}

/**
 * From the click on Run until the map shows something of the new run. The run before is wound to
 * its beginning: the same run at the same instant is the same map, and a run that arrives between
 * two frames would change nothing in it.
 */
async function firstPoint(panes: Panes): Promise<number> {
  await panes.away()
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
    document.querySelector<HTMLElement>('[data-tour=run]')!.click()
    await changed
    return performance.now() - clickedMs
  })
}

/** From the key that starts a run to its end on the stage. */
async function wholeRun(panes: Panes): Promise<number> {
  const startedMs = Date.now()
  await panes.page.keyboard.press('ControlOrMeta+Enter')
  await panes.drawn()
  await panes.finished()
  return Date.now() - startedMs
}

/** From letting go of the time bar to the answer that belongs to its event. */
async function answers(panes: Panes): Promise<number[]> {
  const { page } = panes
  await panes.show('Tables')
  await page.getByRole('button', { name: 'SQL', exact: true }).click()
  const field = page.getByRole('textbox', { name: 'Query' })
  await field.fill('select count(*) from orders')
  await field.press('ControlOrMeta+Enter')
  await page.getByRole('region', { name: 'Answer' }).locator('tbody td').waitFor()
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
      `Of the event ${event.toLocaleString('en')}`,
    )
    times.push((await answered.jsonValue()) as number)
  }
  return times
}

/** From each key of some words to the last change that it makes in the list. */
async function found(page: Page): Promise<number[]> {
  await page.keyboard.press('ControlOrMeta+k')
  const field = page.getByRole('combobox', { name: 'Find' })
  // The first search has all labs read.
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

/** Times between frames while the time bar is dragged to and fro, ms. */
async function scrub({ page, timeBar }: Panes): Promise<number[]> {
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
