/** Tests that the map shows faults, saturation, failed checks, and scaled rates. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { findTinyText } from './layout.ts'
import { AppPageObject } from './panes.ts'

test('the map shows what has failed at the playhead', async ({ orrery }) => {
  orrery.preferTourDone()
  const page = await orrery.open('#global-load-balancing', {
    viewport: { width: 1280, height: 720 },
  })
  const panes = new AppPageObject(page)
  const map = page.locator('.map')
  const getCard = (name: string) => map.getByRole('option', { name: new RegExp(`^${name}`) })
  const callout = map.getByRole('button', { name: /^Check failed/ })
  const answerAndSeekToFailure = async () => {
    const question = panes.note.locator('section.question').first()
    await question.getByRole('listitem').first().getByRole('button').click()
    await expect(question).toHaveClass(/judged/)
    await page.keyboard.press('Home')
    await expect(map.locator('[data-health]')).toHaveCount(0)
    await expect(callout).toHaveCount(0)
    await page.keyboard.press('F8')
  }

  await test.step('an unanswered prediction hides the failed check', async () => {
    await expect(getCard('gate 1')).toBeVisible()
    await page.keyboard.press('End')
    await panes.waitForRender()
    await expect(callout).toHaveCount(0)
  })

  await test.step('a partitioned region is down, and the others stay calm', async () => {
    await answerAndSeekToFailure()
    await expect(getCard('gate 1')).toContainText('region unreachable')
    await expect(getCard('gate 1')).not.toContainText('idle')
    await expect(getCard('berlin')).toContainText('100% errors')
    await expect(getCard('server america')).toContainText(/\d+% CPU/)
    await expect(getCard('server america')).not.toHaveAttribute('data-health')
    await expect(map.getByRole('img', { name: /gate#1: partitioned/ }).first()).toBeVisible()
    await expect(callout).toBeInViewport()
    expect(await findAxeViolations(page, { within: '.map' })).toEqual([])
    expect(await findTinyText(page)).toEqual([])
  })

  await test.step('the callout opens the checks and can be hidden', async () => {
    await panes.show('Sequence')
    await callout.press('Enter')
    await expect(panes.checks).toBeVisible()
    await map.getByRole('button', { name: 'Hide this message' }).click()
    await expect(callout).toHaveCount(0)
  })

  await test.step('a scaled load shows the full rate, and the bottleneck stands out', async () => {
    await page.evaluate(() => location.assign('#shop-evolution'))
    await expect(getCard('customers')).toContainText('scale 1:1,000')
    await answerAndSeekToFailure()
    await expect(getCard('customers')).toContainText(/≈\d+,000\/s/)
    await expect(getCard('shop')).toContainText('database saturated')
  })
})
