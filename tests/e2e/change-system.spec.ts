/** A new service or replica takes one step, and the copy of the lab continues the experiment. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('changing the system keeps the code, the scenario, and the charts', async ({ orrery }) => {
  const page = await orrery.open('#transactional-outbox?variant=naive&scenario=broker-away', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const dialog = page.getByRole('dialog')
  await panes.show('Code')
  await panes.focusEditor()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.insertText('// My edit.\n')
  await panes.run()

  await test.step('the map offers replicas', async () => {
    await panes.chooseIn(/^Change the system/, 'Replicas…')
    await dialog.getByRole('spinbutton').fill('0')
    await expect(dialog.getByRole('alert')).toContainText('from 1 to')
    await dialog.getByRole('spinbutton').fill('3')
    expect(await findAxeViolations(page, { within: '.system-change' })).toEqual([])
  })
  await test.step('the copy runs the same code with three replicas', async () => {
    await button('Change and run').click()
    await expect(page).toHaveURL(/#my-transactional-outbox\?.*variant=mine&scenario=broker-away/)
    await panes.expectCode('// My edit.')
    await expect(page.locator('.result-verdict')).toContainText('Broker outage')
    await expect(panes.bar).toContainText('order 3')
    await expect(button('Step through the first difference')).toBeAttached()
    await expect(page.locator('.edit-picture')).toContainText('Stored orders minus shipments')
  })
  await test.step('the editor offers a new service', async () => {
    await panes.chooseIn(/^File: /, 'New service…')
    await dialog.getByRole('textbox').fill('order')
    await expect(button('Add and run')).toBeDisabled()
    await dialog.getByRole('textbox').fill('audit')
  })
  await test.step('the figure names the service that it omits', async () => {
    await button('Add and run').click()
    await panes.expectCode('Hello from audit')
    await page.locator('.picture-switch').getByText('Figure').click()
    await expect(page.locator('.figure-notes')).toContainText('omits the service audit')
  })
  await test.step('a read-only file of a course note offers a copy', async () => {
    await page.evaluate(() =>
      location.assign('#/courses/large-scale-systems/availability?section=the-nines'),
    )
    await button('Code').click()
    await expect(page.locator('.mark-subject').first()).toBeVisible()
    await panes.showFile('lab.ts')
    await expect(button('Edit in a copy')).toBeVisible()
  })
  await test.step('that copy opens at the same file', async () => {
    await button('Edit in a copy').click()
    await expect(page).toHaveURL(/#my-/)
    await panes.waitForRunEnd()
    await expect(button('File: lab.ts')).toBeVisible()
    await expect(button('Edit in a copy')).toBeHidden()
  })
  await test.step('a lesson stays in Read', async () => {
    await page.evaluate(() => location.assign('#retry?layout=read'))
    await button('Code').click()
    await panes.chooseIn(/^File: /, 'New service…')
    await dialog.getByRole('textbox').fill('audit')
    await button('Add and run').click()
    await expect(page).toHaveURL(/#my-retry\?layout=read/)
    await expect(page.locator('.result-verdict')).toContainText('in the scenario')
    await expect(button('File: audit.ts')).toBeVisible()
  })
})
