/** Tests editing faults on the timeline. */

import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('drags a fault, moves it by keyboard, undoes the change, and moves its end', async ({
  orrery,
}) => {
  orrery.preferExplore()
  const page = await orrery.open('#mapreduce')
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.scenario('Worker crash in the map phase')
  await panes.run()

  await panes.zoomToWholeRun()
  const scenarioFault = page.getByRole('button', { name: /^Scenario fault: worker#2 crashes at/ })
  const userFault = page.getByRole('button', { name: /^Your fault: worker#2 crashes at/ })
  await test.step('a drag can be undone', async () => {
    const box = (await scenarioFault.boundingBox())!
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2)
    await page.mouse.down()
    await page.mouse.move(box.x + 80, box.y + box.height / 2, { steps: 6 })
    await page.mouse.up()
    await expect(userFault).toBeVisible()
    await expect(panes.bar).toContainText('Outdated run')
    await panes.clearFocus()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(scenarioFault).toBeVisible()
    await expect(panes.bar).not.toContainText('Outdated run')
    await expect(userFault).toHaveCount(0)
  })

  await test.step('shortcuts move and delete the fault', async () => {
    await scenarioFault.focus()
    await page.keyboard.press('ArrowRight')
    await expect(userFault).toBeVisible()
    await userFault.focus()
    await page.keyboard.press('Delete')
    await expect(userFault).toHaveCount(0)
    await panes.clearFocus()
    await page.keyboard.press('ControlOrMeta+z')
    await expect(userFault).toBeVisible()
  })

  await test.step("the end of a fault's time window can be moved", async () => {
    await panes.scenario('Slow worker')
    await panes.run()
    await panes.zoomToWholeRun()
    const end = page.getByRole('button', { name: /^End of: worker#3/ })
    await expect(end).toBeVisible()
    const before = await end.getAttribute('aria-label')
    await end.focus()
    await page.keyboard.press('Shift+ArrowLeft')
    await expect(end).not.toHaveAttribute('aria-label', before!)
  })
})
