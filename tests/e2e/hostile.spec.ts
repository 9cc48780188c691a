// @module-tag real-time
/** Tests that malicious or buggy service code cannot block the UI. */
import type { Page } from '@playwright/test'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

/**
 * The limit is generous because a busy machine stalls the UI briefly, whereas an infinite loop
 * would block it forever.
 */
const maxStallMs = 10_000

/** The number of events after which the test stops a message flood. */
const maxEvents = 30_000

/** Each stop replaces a lab process, which takes a second of CPU time. */
const stopCount = process.env.ORRERY_SUITE === 'thorough' ? 50 : 5

const hostile = {
  'an endless loop': "handle('placeOrder', async () => { while (true) {} })",
  'a list without end': `handle('placeOrder', async () => {
  const a = []
  const more = () => a.push(1)
  while (true) more()
})`,
  'a flood of messages': `every(1, async () => {
  for (let n = 0; n < 5000; n++) void publish('order.created', { id: String(n), n })
})`,
}

test('stays responsive with runaway code, and Stop always works', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#transactional-outbox')
  const panes = new AppPageObject(page)
  const run = panes.bar.getByRole('button', { name: 'Run', exact: true })
  const stop = panes.bar.getByRole('button', { name: 'Stop', exact: true })
  await panes.waitForLab()
  await panes.showFile('order.ts')
  // The first snippet replaces shipped code, which creates the user's variant.
  const measured: string[] = []

  for (const [what, code] of Object.entries(hostile)) {
    await test.step(what, async () => {
      await panes.replaceCode(`import { every, handle, publish } from 'orrery'\n\n${code}\n`)
      await watchFrames(page)
      await page.keyboard.press('ControlOrMeta+Enter')
      await expect(stop).toBeVisible()
      // Wait until the run ends or has produced enough events to put load on the UI.
      const isEnough = async () => (await run.isVisible()) || (await panes.event()).of > maxEvents
      await expect.poll(isEnough).toBe(true)
      await page.keyboard.press('ControlOrMeta+Shift+Enter')
      await expect(run).toBeVisible()
      const stalledMs = await longestFrame(page)
      measured.push(`${what}: ${Math.round(stalledMs)} ms`)
      expect(stalledMs, what).toBeLessThan(maxStallMs)
    })
  }

  await test.step(`stops a run ${stopCount} times`, async () => {
    await watchFrames(page)
    for (let times = 0; times < stopCount; times++) {
      await page.keyboard.press('ControlOrMeta+Enter')
      await expect(stop).toBeVisible()
      await page.keyboard.press('ControlOrMeta+Shift+Enter')
      await expect(run).toBeVisible()
    }
    const stalledMs = await longestFrame(page)
    measured.push(`Stop, ${stopCount} times: ${Math.round(stalledMs)} ms`)
    expect(stalledMs).toBeLessThan(maxStallMs)
  })

  await test.step('the next run succeeds', async () => {
    await panes.variant('pattern')
    await panes.run()
    await expect(panes.checks.locator('li.failed')).toHaveCount(0)
  })
  console.log(`longest time without a frame: ${measured.join(', ')}`)
})

/** Starts measuring the intervals between frames. */
async function watchFrames(page: Page): Promise<void> {
  await page.evaluate(() => {
    const probe = { longestMs: 0, lastMs: performance.now(), stopped: false }
    const before = Reflect.get(window, 'orreryFrames') as typeof probe | undefined
    if (before) before.stopped = true
    Reflect.set(window, 'orreryFrames', probe)
    const frame = (nowMs: number) => {
      probe.longestMs = Math.max(probe.longestMs, nowMs - probe.lastMs)
      probe.lastMs = nowMs
      if (!probe.stopped) requestAnimationFrame(frame)
    }
    requestAnimationFrame(frame)
  })
}

/** Returns the longest interval between frames since `watchFrames`, in milliseconds. */
function longestFrame(page: Page): Promise<number> {
  return page.evaluate(
    () => (Reflect.get(window, 'orreryFrames') as { longestMs: number }).longestMs,
  )
}
