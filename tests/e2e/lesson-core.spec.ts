/** Tests a lesson that has a core, feedback, a code excerpt, a slider, and collapsed sections. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { repositoryRoot } from '../support/source-files.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const lesson = `
A checkout service calls [a payment service](@outage/naive "Checkout latency") for every order.

> Payments [slows down](@brown-out/naive) and later [returns to its normal speed](@unslow). **What happens to checkout?** {#recovery}
> 1. It recovers immediately
>    - The queue still holds the earlier calls, and each new call waits behind them.
> 2. [It keeps failing](@check:checkout-recovers)
>    - Every call times out, and its retries keep the queue full.

## How it works

A breaker counts consecutive failures:

\`\`\`ts file="services/lib/circuit-breaker.ts" from="private recordSuccess" mark="this.failures = 0"
\`\`\`

In [this outage](@outage/pattern/end), the breaker stays open for [1 s](=openMs "slider"), and checkout makes [24](=callsInOutage) calls.

With the lab's own setting of [1 s](=openMs), [the same outage](@outage/pattern/end) has [24](=callsInOutage) calls, including each [probe](#probes).

## Summary

A breaker stops the calls to a failing service.

## Go deeper

### Probes

[One call](@outage/pattern/breaker=half-open) tests whether the service is back.

### Fallbacks

A fallback returns a substitute response.
`

test('reads a lesson with a core', async ({ orrery }) => {
  const folder = path.join(orrery.dataFolder, 'labs', 'my-breaker')
  cpSync(path.join(repositoryRoot, 'patterns', 'circuit-breaker'), folder, { recursive: true })
  const [, head] = readFileSync(path.join(folder, 'note.md'), 'utf8').split(/^---$/m)
  writeFileSync(path.join(folder, 'note.md'), `---${head}---\n${lesson}`)
  const page = await orrery.open('#my-breaker', { viewport: { width: 1440, height: 900 } })
  const panes = new AppPageObject(page)
  const { note, bar } = panes
  const question = note.getByRole('region', { name: 'What do you expect?' })
  const link = (name: string) => note.getByRole('link', { name, exact: true })
  const chartsTab = bar.getByRole('button', { name: 'Charts', pressed: true })

  await test.step('only a click on a link replaces the figure with its chart', async () => {
    await expect(link('a payment service')).toHaveAttribute('aria-current', 'location')
    await expect(chartsTab).toHaveCount(0)
    await link('a payment service').click()
    await expect(chartsTab).toBeVisible()
    await link('slows down').click()
    await expect(chartsTab).toHaveCount(0)
  })

  await test.step('the prediction hides the rest of the core and explains the answer', async () => {
    await expect(note.getByRole('heading', { name: 'Summary' })).toBeHidden()
    await question.getByRole('button', { name: 'It recovers immediately' }).click()
    await expect(question.getByRole('status')).toHaveText(
      'Not quite. The queue still holds the earlier calls, and each new call waits behind them.',
    )
    await expect(note.getByRole('heading', { name: 'Summary' })).toBeVisible()
    await expect(question).toHaveClass(/current/)
    await expect(question.getByText('Every call times out')).toBeHidden()
    await question.getByText('How this was measured').click()
    await expect(question.getByText('Every call times out')).toBeVisible()
    await expect(question.getByText(/“.*” was not met/)).toBeVisible()
  })

  await test.step('a slider changes only its own paragraph', async () => {
    const slider = note.getByRole('slider', { name: 'Open duration before a probe' })
    const own = note.locator('p', { hasText: 'the breaker stays open' })
    const other = note.locator('p', { hasText: 'With the lab' })
    await slider.press('End')
    await expect(own).not.toContainText('open for 1 s')
    await slider.fill('200')
    await expect(own).toContainText(/open for 0\.2 s, and checkout makes (?!24 )\d+ calls/)
    const changed = await own.innerText()
    await expect(other).toContainText('setting of 1 s, the same outage has 24 calls')
    await link('the same outage').click()
    await expect(link('the same outage')).toHaveAttribute('aria-current', 'location')
    await expect(own).toHaveText(changed, { useInnerText: true })
    await own.getByRole('button', { name: /reset to default/ }).click()
    await expect(own).toContainText('open for 1 s, and checkout makes 24 calls')
  })

  await test.step('a link and a search result open a collapsed section', async () => {
    await expect(link('One call')).toBeHidden()
    await link('probe').click()
    await expect(link('One call')).toBeInViewport()
    const fallback = note.getByText('A fallback returns a substitute response.')
    await expect(fallback).toBeHidden()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('"returns a substitute response"')
    await page.getByRole('option', { name: /A fallback returns a substitute response/ }).click()
    await expect(fallback).toBeInViewport()
  })

  await test.step('an excerpt shows the current code and opens it in the editor', async () => {
    await expect(note.locator('.code-excerpt .marked')).toHaveText('this.failures = 0')
    await note.getByRole('button', { name: 'Edit and run' }).click()
    await expect(page.locator('.view-lines').last()).toContainText('recordSuccess')
  })

  await test.step('the summary leads to the first exercise', async () => {
    await panes.showLayout('Explore')
    await panes.showLayout('Read')
    await note
      .getByRole('link', { name: /^Try it: exercise 1 of/ })
      .first()
      .click()
    await expect(page.getByRole('tab', { name: 'Solve' })).toHaveAttribute('aria-selected', 'true')
  })
})
