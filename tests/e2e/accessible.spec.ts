/** Tests that the UI works with assistive technology, high contrast, and zoom. */
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { findClippedElements, findTinyText } from './layout.ts'
import { AppPageObject } from './panes.ts'
import { getThemeMedia, testedThemes } from './themes.ts'

/** A scan takes over a second, so only `--thorough` scans each screen in every theme. */
function selectThemes(screenIndex: number) {
  if (process.env.ORRERY_SUITE === 'thorough') return testedThemes
  return testedThemes.filter((_, index) => index === screenIndex % testedThemes.length)
}

test('has no serious axe violations and no tiny text', async ({ orrery }) => {
  orrery.preferExplore({ 'workedThrough.transactional-outbox': true })
  const page = await orrery.open('#/labs')
  const panes = new AppPageObject(page)
  let screenCount = 0
  const expectAccessible = (where: string) =>
    test.step(where, async () => {
      for (const theme of selectThemes(screenCount++)) {
        await page.emulateMedia(getThemeMedia(theme))
        await panes.waitForRender()
        expect.soft(await findAxeViolations(page), `${where} (${theme})`).toEqual([])
      }
      // A chart is scaled for a moment after its pane has been resized.
      await expect.poll(() => findTinyText(page), { message: where }).toEqual([])
    })

  await expect(panes.labs).toContainText('Traffic')
  await expectAccessible('the catalogue')
  await panes.open('transactional-outbox')
  await expectAccessible('a lab')
  await panes.variant('naive')
  await panes.run()
  await page.keyboard.press('F8')
  await panes.showFile('order.ts')
  await expect(panes.code.locator('.mark-line').first()).toBeVisible()
  await expectAccessible('a run, at its failed check')
  for (const view of ['Charts', 'Trace', 'Log', 'Compare']) {
    await panes.show(view)
    await expectAccessible(view)
  }
  await page.locator('.compare-choices [data-variant=pattern]').click()
  for (const part of ['Outcomes', 'Counters', 'Events']) {
    await page.getByRole('button', { name: part, exact: true }).click()
    await expectAccessible(`both runs: ${part}`)
  }
  await panes.chooseIn('Actions', 'Compare the code')
  await expect(panes.code.locator('.monaco-diff-editor')).toBeVisible()
  await expectAccessible('the comparison')
  for (const [key, tool] of [
    ['k', 'Experiment'],
    ['b', 'Runs'],
  ] as const) {
    await panes.clearFocus()
    await page.keyboard.press(key)
    await expect(page.getByRole('region', { name: tool, exact: true })).toBeVisible()
    await expectAccessible(tool)
  }
  for (const [key, dialog] of [
    ['ControlOrMeta+b', 'the labs'],
    ['Shift+?', 'the keys'],
    ['ControlOrMeta+k', 'the search'],
  ] as const) {
    await panes.clearFocus()
    await page.keyboard.press(key)
    await expect(page.getByRole('dialog')).toBeVisible()
    await expectAccessible(dialog)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  }
  await checkStudyScreens(panes, expectAccessible)
})

/** Checks the screens that appear after the user has answered a question and returned home. */
async function checkStudyScreens(
  panes: AppPageObject,
  expectAccessible: (where: string) => Promise<void>,
): Promise<void> {
  const { page, note } = panes
  await note.getByRole('button', { name: 'It is stored and shipped late' }).click()
  await expect(note).toContainText('Your answer')
  await expectAccessible('an answered question')
  await panes.showLayout('Read')
  await expect(panes.bar.getByRole('figure')).toBeVisible()
  await expectAccessible('Read')
  await panes.showLayout('Explore')
  await page.getByRole('link', { name: 'Orrery', exact: true }).click()
  await expect(page.getByRole('link', { name: 'Continue exploring' })).toBeVisible()
  await expectAccessible('home')
  await page.getByRole('button', { name: 'Review cards' }).click()
  await note.getByRole('button', { name: /^Show the answer/ }).click()
  await expectAccessible('a card')
}

test('clips nothing at 1280 × 800', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('', { viewport: { width: 1280, height: 800 } })
  const panes = new AppPageObject(page)
  await expect(page.getByRole('link', { name: 'Read about rate limiting' })).toBeVisible()
  expect.soft(await findClippedElements(page), 'the first page').toEqual([])
  await panes.open('transactional-outbox')
  expect.soft(await findClippedElements(page), 'a lab').toEqual([])
  await panes.run()
  expect.soft(await findClippedElements(page), 'after a run').toEqual([])
  for (const view of ['Data', 'Charts', 'Requirements', 'Trace', 'Log', 'Compare']) {
    await panes.show(view)
    expect.soft(await findClippedElements(page), view).toEqual([])
  }
  for (const layout of ['Read', 'Cards'] as const) {
    await panes.showLayout(layout)
    expect.soft(await findClippedElements(page), layout).toEqual([])
  }
})

test.describe('at 200% zoom', () => {
  test.use({ viewport: { width: 640, height: 400 } })

  test('remains usable', async ({ orrery }) => {
    orrery.preferExplore()
    const page = await orrery.open()
    const panes = new AppPageObject(page)
    const expectNoClipping = async (where: string) =>
      expect.soft(await findClippedElements(page), where).toEqual([])

    await expect(page.getByRole('link', { name: 'Read about rate limiting' })).toBeVisible()
    await expectNoClipping('the first page')
    await panes.pick('transactional-outbox')
    await panes.show('Code')
    // The editor shows the imports of order.ts or, after a run, the current line of shipping.ts.
    await expect(panes.lines).toContainText(/getChannel|client\.query/)
    await panes.show('Lesson')
    await expect(panes.note.getByRole('heading', { level: 1 })).toHaveText('Transactional outbox')
    await expectNoClipping('Lesson')
    await panes.show('Code')
    await expect(panes.lines).toContainText(/getChannel|client\.query/)
    await expectNoClipping('Code')
    await panes.show('Run')
    await panes.bar.getByRole('button', { name: 'Run', exact: true }).click()
    await panes.waitForRunEnd()
    await expectNoClipping('Run')
    const { at } = await panes.event()
    await page.keyboard.press(',')
    await expect.poll(async () => (await panes.event()).at).toBe(at - 1)
    await panes.show('Data')
    await expect(panes.table('orders')).toBeVisible()
    await panes.show('Requirements')
    await expect(panes.checks.locator('li').first()).toBeVisible()
    await expectNoClipping('Requirements')
    await panes.showLayout('Read')
    await expectNoClipping('Read')
    await panes.show('Run')
    await expect(panes.bar.getByRole('figure')).toBeVisible()
    await expectNoClipping('Figure')
  })
})
