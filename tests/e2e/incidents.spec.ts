import { readFileSync } from 'node:fs'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const symptom = 'Shipping stops, although nothing was deployed'
const spoilers = /GitHub|2,147,483,647|Transactional outbox/

test('a learner investigates an incident, repairs it, and reads the debrief', async ({
  orrery,
}) => {
  const page = await orrery.open('#/', { viewport: { width: 1280, height: 720 } })
  const app = new AppPageObject(page)
  const exercise = new ExercisePageObject(app, 'orders-stop-shipping')
  const views = page.getByRole('tablist', { name: 'Views of the incident' })
  const showView = (name: string) => views.getByRole('tab', { name }).click()
  const listed = page
    .getByRole('region', { name: 'Incidents' })
    .getByRole('listitem')
    .filter({ hasText: symptom })

  await test.step('it opens on the symptom and gives nothing away', async () => {
    await expect(listed).toContainText(/Easy · Published outage.*Idempotency/)
    await listed.getByRole('link', { name: symptom }).click()
    const overview = page.getByRole('region', { name: 'Overview' })
    await expect(overview).toContainText('failed, the first at')
    await page.getByRole('button', { name: 'More charts' }).click()
    await expect(page.locator('[data-chart=orders-and-shipments]')).toBeInViewport()
    await expect(page.locator('body')).not.toContainText(spoilers)
  })

  await test.step('a failed check does not move the editor to the cause', async () => {
    await showView('Code')
    expect(await exercise.grade()).toMatch(/^Not met/)
    await expect(
      page.getByRole('button', { name: 'Show the values of the failed run' }),
    ).toBeVisible()
    await expect(page.getByRole('tab', { name: 'order.ts', selected: true })).toBeVisible()
  })

  await test.step('the evidence is in Solve', async () => {
    await showView('Log')
    await expect(page.getByRole('searchbox', { name: 'Search the log' })).toBeVisible()
    await showView('Data')
    await expect(page.locator('[data-pictured=tables]')).toContainText('shipments')
    await showView('Trace')
    await page.locator('.trace-request').click()
    await page.locator('.request-list').getByRole('option').nth(1).click()
    await expect(page.locator('.trace-request')).toContainText('/orders')
    await expect(exercise.task).toBeVisible()
  })

  await test.step('the hints open one at a time', async () => {
    const hints = page.getByRole('region', { name: 'Hints' })
    for (const number of [1, 2, 3]) {
      await expect(hints).not.toContainText(spoilers)
      await hints.getByRole('button', { name: `Show hint ${number} of 3` }).click()
      await expect(hints.getByRole('listitem')).toHaveCount(number)
    }
    await expect(hints).toContainText('2,147,483,647')
  })

  await test.step('a pass opens the debrief', async () => {
    await showView('Code')
    const file = 'patterns/transactional-outbox/exercises/orders-stop-shipping/services/shipping.ts'
    const repair = "await db.migrate('alter table processed alter column message_id type bigint')"
    const answer = readFileSync(file, 'utf8').replace(
      'type Order',
      `import { db } from 'orrery'\n${repair}\ntype Order`,
    )
    await exercise.typeAnswer(answer, 'shipping.ts')
    expect(await exercise.grade()).toMatch(/^Solved/)
    const debrief = page.getByRole('region', { name: 'Debrief' })
    await expect(debrief).toContainText('GitHub, May 16, 2021')
    await expect(debrief).toContainText(/Your repair.*bigint.*The reference repair.*bigint/s)
    await expect(debrief.getByRole('link')).toHaveAttribute('href', /^https:\/\/github\.blog\//)
    await expect(page.getByRole('button', { name: /^Next: / })).toBeVisible()
  })

  await test.step('the answer can be handed in', async () => {
    await page.locator('.solve-toolbar').getByRole('button', { name: /^More/ }).click()
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: 'Save for handing in' }).click()
    expect(JSON.parse(readFileSync(await (await download).path(), 'utf8'))).toMatchObject({
      exercise: 'orders-stop-shipping',
      files: { 'shipping.ts': expect.stringContaining('bigint') },
    })
  })

  await test.step("Explore offers neither the lab's variants nor its live run", async () => {
    await page.keyboard.press('ControlOrMeta+3')
    const toolbar = page.getByRole('toolbar', { name: 'Run' })
    await expect(toolbar).toContainText('Sunday morning')
    await expect(toolbar).not.toContainText(/Go live|Variant/)
    await expect(page.locator('.top')).not.toContainText(/outbox/i)
    await page.getByRole('button', { name: 'Back to the exercise' }).click()
  })

  await test.step('Study marks it as solved, and the path offers it without counting it', async () => {
    await page.getByRole('link', { name: 'Study' }).click()
    await expect(listed).toContainText('Solved')
    await page.getByRole('link', { name: /^The interview path/ }).click()
    await expect(page.locator('.path-units > header small')).toHaveText(/^0 of \d+/)
    await page.getByRole('button', { name: /Coordinate several databases/ }).click()
    await expect(page.getByRole('region', { name: 'Optional incidents' })).toContainText(symptom)
  })
})

test('an incident keeps its trigger secret, and compares a repair with the outage', async ({
  orrery,
}) => {
  const page = await orrery.open('#load-balancer?exercise=sudden-errors')
  const exercise = new ExercisePageObject(new AppPageObject(page), 'sudden-errors')
  const showView = (name: string) => page.getByRole('tab', { name, exact: true }).click()
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const overview = page.getByRole('region', { name: 'Overview' })
  const headline = overview.getByRole('heading', { level: 2 })
  const code = readFileSync(
    'patterns/load-balancer/exercises/sudden-errors/services/balancer.ts',
    'utf8',
  )
  const expectSecret = () => expect(page.locator('body')).not.toContainText(/clock/i)
  // Until the whole run has arrived, the headline describes a part of it.
  const outage = '71 of 97 requests from clients failed, the first at 1.18 s.'
  await expect(headline).toHaveText(outage)
  await expect(button('Your repair')).toBeDisabled()
  await expectSecret()

  await test.step('the keys select a range, whose requests open in Trace', async () => {
    await overview.getByRole('slider').press('ArrowRight')
    await expect(overview.getByRole('heading', { level: 3 })).toContainText('from 0 to')
    await expect(overview).toContainText(/0 of \d+ failed/)
    await overview.getByRole('slider').press('Escape')
    await overview
      .getByRole('button', { name: /500 Internal/ })
      .first()
      .click()
    await expect(page.locator('.trace-view')).toContainText('HTTP 500')
    await button('Sequence').click()
    await expectSecret()
  })

  await test.step('Send opens below the evidence', async () => {
    await showView('Overview')
    await button('Send').click()
    await expect(page.locator('form button[type=submit]')).toBeInViewport()
    await expect(headline).toBeInViewport()
    await expect(headline).toHaveText(outage)
    await button('Send').first().click()
  })

  await test.step('the table of events has no fault', async () => {
    await showView('Data')
    await button('SQL').click()
    await page.getByRole('combobox', { name: 'Database' }).click()
    await page.getByRole('option', { name: /whole run/i }).click()
    const field = page.getByRole('textbox', { name: 'Query' })
    await field.fill("select count(*) from events where kind in ('skew', 'unknown')")
    await field.press('ControlOrMeta+Enter')
    const count = page.getByRole('region', { name: 'Query result' }).locator('tbody td')
    await expect(count).toHaveText('0')
    await button('SQL').click()
  })

  await test.step('neither a failed check nor Explore names the fault', async () => {
    await showView('Code')
    await exercise.typeAnswer(`${code}\nconsole.log('started')\n`, 'balancer.ts')
    expect(await exercise.grade()).toMatch(/^Not met/)
    await button('History').click()
    await expectSecret()
    await page.keyboard.press('ControlOrMeta+3')
    await expect(page.getByText('so it opens after the debrief')).toBeVisible()
    await exercise.typeAnswer(code.replaceAll('Date.now()', 'performance.now()'), 'balancer.ts')
  })

  await test.step('the switch keeps the scales', async () => {
    await showView('Overview')
    await expect(headline).toHaveText(outage)
    await button('Your repair').click()
    await expect(headline).toContainText('None of')
    // A part of the run has the same headline, but smaller scales.
    await expect(page.getByRole('status').getByText('The run is in progress.')).toBeHidden()
    const scales = await overview.locator('.bin-plot > span').allInnerTexts()
    await button('The outage').click()
    await expect(headline).toHaveText(outage)
    await expect(overview.locator('.bin-plot > span')).toHaveText(scales)
  })

  await test.step('an unfinished run is covered, and a stopped one says so', async () => {
    await showView('Code')
    await exercise.typeAnswer(`${code}\nsetTimeout(() => { for (;;); }, 500)\n`, 'balancer.ts')
    await showView('Overview')
    await button('Your repair').click()
    await expect(page.getByRole('status').getByText('The run is in progress.')).toBeVisible()
    await expect(headline).toHaveText('The run stopped early.')
    await button('The outage').click()
  })

  await test.step('the debrief reveals the fault', async () => {
    await page.getByText('Debrief and solution').click()
    await expect(overview.getByRole('list', { name: 'Changes' })).toContainText(/clock/i)
  })
})
