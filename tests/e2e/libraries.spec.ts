/** Tests a service that uses a bundled library, from typing its import to stepping through it. */
import type { Request } from '@playwright/test'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const checkout = `import * as cockatiel from 'cockatiel'
import { knob, serve, state } from 'orrery'
import { callPayments } from './lib/payments-client.ts'

const breaker = cockatiel.circuitBreaker(cockatiel.handleAll, {
  halfOpenAfter: knob('openMs'),
  breaker: new cockatiel.ConsecutiveBreaker(knob('failures')),
})
state.breaker = 'closed'
breaker.onBreak(() => (state.breaker = 'open'))
breaker.onHalfOpen(() => (state.breaker = 'half-open'))
breaker.onReset(() => (state.breaker = 'closed'))

serve(async (request) => {
  const order = await request.json()
  // While the breaker is half-open, cockatiel would make other callers wait for the probe.
  if (breaker.state === cockatiel.CircuitState.HalfOpen) throw new cockatiel.BrokenCircuitError()
  const payment = await breaker.execute(() => callPayments(order, knob('timeoutMs')))
  return Response.json({ order: order.id, ...payment })
})
`

test('replaces the hand-written circuit breaker with cockatiel', async ({ orrery }) => {
  const requestedTypes: string[] = []
  const noteTypes = (request: Request) => {
    const [, name] = /\/types-(.+)-[\w-]{8}\.js$/.exec(request.url()) ?? []
    if (name !== undefined) requestedTypes.push(name)
  }
  orrery.preferExplore()
  const page = await orrery.open('#circuit-breaker', {
    beforeLoad: (blank) => blank.context().on('request', noteTypes),
  })
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.variant('pattern')
  await panes.showFile('checkout.ts')
  const problems = panes.code.getByRole('region', { name: 'Problems' })
  const suggestions = page.locator('.suggest-widget .monaco-list-row')

  await test.step('the type checker loads only the types that the lab imports', async () => {
    await panes.replaceCode("import { sleep } from 'orrery'\nawait sleep('long')\n")
    await expect(problems).toContainText('not assignable')
    expect(requestedTypes).toEqual(['hono'])
  })

  await test.step('the package name and its exports are completed', async () => {
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type("import * as cockatiel from '")
    // The list renders only its first rows, so a filter must bring the subpath into view.
    await expect(suggestions.first()).toBeVisible()
    await page.keyboard.type('driz')
    await expect(suggestions.filter({ hasText: 'drizzle-orm/pg-core' })).toBeVisible()
    await page.keyboard.press('Escape')
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type("import * as cockatiel from '")
    await expect(suggestions.first()).toBeVisible()
    await page.keyboard.type('cockat')
    await expect(suggestions).toHaveText(['cockatiel'])
    await page.keyboard.press('Tab')
    await page.keyboard.press('End')
    await page.keyboard.type('\ncockatiel.circ')
    await expect(suggestions.filter({ hasText: 'circuitBreaker' }).first()).toBeVisible()
    expect(requestedTypes).toEqual(['hono', 'cockatiel'])
    await page.keyboard.press('Escape')
  })

  await test.step("the code is checked against the library's types", async () => {
    await pasteCode(panes, checkout.replace("knob('openMs')", "'1s'"))
    await expect(problems).toContainText("Type 'string' is not assignable")
    await panes.lines.getByText('circuitBreaker').hover()
    await expect(page.locator('.monaco-hover').getByText('CircuitBreakerPolicy')).toBeVisible()
    await pasteCode(panes, checkout)
    await expect(problems).toHaveCount(0)
  })

  await test.step('the run passes its checks', async () => {
    await panes.bar.getByRole('button', { name: 'Run', exact: true }).click()
    await panes.waitForRunEnd()
    await expect(panes.checks).toContainText('sends no calls while it is open')
    await expect(panes.checks.locator('li.failed')).toHaveCount(0)
  })

  await test.step("a call that the library starts leads to the user's line", async () => {
    await panes.showFile('lib/payments-client.ts')
    await panes.dragTo(0.1)
    const stepAndCheck = async () => {
      await page.keyboard.press('ArrowRight')
      await panes.waitForRender()
      return readExecutingLine(panes)
    }
    // The interval lets the editor follow the cursor to the line.
    await expect.poll(stepAndCheck, { intervals: [200] }).toMatch(/response\s=\sawait/)
  })

  await test.step('a sweep of the code finds no violation', async () => {
    await page.keyboard.press('x')
    const dialog = page.getByRole('dialog', { name: 'Search for failures' })
    await dialog.getByText('Seeds', { exact: true }).first().click()
    await dialog.getByLabel('Seeds', { exact: true }).and(dialog.locator('input')).fill('5')
    await dialog.getByRole('button', { name: 'Search' }).click()
    await expect(dialog).toContainText(/\d+ runs: all requirements held\./)
    await page.keyboard.press('Escape')
    await expect(dialog).toBeHidden()
  })

  await test.step('an exercise grades the code over many runs', async () => {
    const exercise = new ExercisePageObject(panes, 'notice-sooner')
    await exercise.enter()
    await pasteCode(panes, checkout.replace("knob('timeoutMs')", '120'))
    expect(await exercise.grade()).toMatch(/^Solved/)
  })
  expect(requestedTypes).toEqual(['hono', 'cockatiel'])
})

/** Replaces the contents of the open file by pasting, which keeps the indentation. */
async function pasteCode(panes: AppPageObject, text: string): Promise<void> {
  const { page, lines, status } = panes
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.keyboard.press('Escape')
  await panes.focusEditor()
  for (const key of ['ControlOrMeta+a', 'Delete', 'ControlOrMeta+v']) await page.keyboard.press(key)
  // Monaco pastes asynchronously and cancels the paste if the cursor moves first.
  await expect(lines).toContainText('...payment')
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(status).toContainText('Saved')
}

/** Returns the first row of the line that the editor marks as executing. */
function readExecutingLine({ code }: AppPageObject): Promise<string> {
  return code.evaluate((pane) => {
    const top = pane.querySelector('.mark-line')?.getBoundingClientRect().top
    const rows = [...pane.querySelectorAll('.view-line')]
    const row = rows.find((candidate) => candidate.getBoundingClientRect().top === top)
    return row?.textContent ?? ''
  })
}
