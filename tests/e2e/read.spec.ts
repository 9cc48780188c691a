/** Tests the Read layout and the ways into the other layouts. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, isolatedTest, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const viewport = { width: 1440, height: 900 }
test.use({ viewport })

/** Counts the visible controls outside the main tabs, the lesson, and the drawing. */
function countControls(page: Page): Promise<number> {
  const controls = 'a[href], button, input, select, summary, [role=slider]'
  return page
    .locator(controls)
    .evaluateAll(
      (all) =>
        all.filter(
          (one) =>
            one.checkVisibility() &&
            !one.closest(
              'article, svg, .figure-touch, .outline, .time-frame > :not(.time-bar), .time-bar *, .map-tools, .map-zoom, .main-tabs',
            ),
        ).length,
    )
}

test('shows a large figure with few controls, and Explore adds few more', async ({ orrery }) => {
  const page = await orrery.open('#rate-limiting')
  const panes = new AppPageObject(page)
  const { bar } = panes
  const figure = bar.getByRole('figure')
  const button = (name: string) => bar.getByRole('button', { name, exact: true })
  const layout = page.getByRole('tablist', { name: 'Layout' }).getByRole('tab', { selected: true })
  const variants = bar.getByRole('group', { name: 'Variant' }).getByRole('button')

  await test.step('the variant cannot be switched before the answer', async () => {
    await panes.note.getByRole('link', { name: 'has ended' }).click()
    await expect(bar).toContainText('The run continues when you answer.')
    await expect(layout).toHaveText('Read')
    await expect(variants).toHaveCount(0)
    await page.keyboard.press('u')
    await expect(variants).toHaveText(['No limit', 'Token bucket'])
  })

  await test.step('the figure fills 30% of the window, with at most 24 controls', async () => {
    const { width, height } = (await figure.boundingBox())!
    expect(width * height).toBeGreaterThan(0.3 * viewport.width * viewport.height)
    expect(await countControls(page)).toBeLessThanOrEqual(24)
  })

  await test.step('switching the variant keeps the time', async () => {
    const time = bar.locator('.figure-clock b')
    const before = await time.innerText()
    await button('No limit').click()
    await expect(figure.locator('figcaption')).toContainText('No limit')
    await expect(time).toHaveText(before)
  })

  await test.step('a run that differs from the controls is marked as outdated', async () => {
    await page.keyboard.press('n')
    await expect(bar).toContainText('This run is outdated')
    await bar.getByRole('button', { name: /^Run now/ }).click()
    await expect(bar).not.toContainText('This run is outdated')
  })

  await test.step('a reload stays in Read, and a shortcut for an instrument leaves it', async () => {
    await expect(page).toHaveURL(/layout=read&variant=open.*event=/)
    await page.reload()
    await expect(button('No limit')).toHaveAttribute('aria-pressed', 'true')
    await page.keyboard.press('k')
    await expect(layout).toHaveText('Explore')
    await expect(page.getByRole('region', { name: 'Experiment' }).locator(':focus')).toHaveCount(1)
    await page.keyboard.press('Escape')
  })

  await test.step('Explore shows the figure and the lesson on request', async () => {
    await panes.show('Code')
    await expect(panes.lines).not.toBeEmpty()
    const ownWork = page
      .locator('.run-result button')
      .or(page.getByRole('button', { name: /^(Change the system|Go live|Runs on)/ }))
    await expect(ownWork).toHaveCount(7)
    expect((await countControls(page)) - (await ownWork.count())).toBeLessThanOrEqual(30)
    await button('Figure').click()
    await expect(bar.locator('.map')).toHaveCount(0)
    await panes.chooseIn('Tools', 'Lesson')
    await expect(page.getByRole('article', { name: 'Lesson' })).toBeVisible()
    await panes.variant('naive')
    await expect(bar).toContainText('Outdated run')
  })
})

test('edits an excerpt and preserves the other saved edits', async ({ orrery }) => {
  const page = await orrery.open('#rate-limiting')
  const panes = new AppPageObject(page)
  const { bar, note } = panes
  const figure = bar.getByRole('figure')
  const editExcerpt = async (file: string) => {
    const excerpt = note.locator('.code-excerpt', { hasText: file }).first()
    await excerpt.getByRole('button', { name: 'Edit and run' }).click()
    const type = bar.getByRole('button', { name: 'Write it' })
    await expect(type.or(page.locator('.monaco-editor')).first()).toBeVisible()
    if (await type.isVisible()) await type.click()
    await expect(page.locator('.monaco-editor:focus-within')).toHaveCount(1)
  }
  const readSaved = (file: string, root = 'workspace') => {
    const workspace = path.join(orrery.dataFolder, root)
    const folder = readdirSync(workspace).find((name) => name.startsWith('rate-limiting'))!
    return readFileSync(path.join(workspace, folder, file), 'utf8')
  }
  await expect(figure.locator('figcaption')).toBeVisible()

  await test.step('the editor opens at the line, and the figure shows the edited run', async () => {
    await editExcerpt('lib/token-bucket.ts')
    await page.keyboard.insertText('// ')
    await panes.expectCode('// buckets.set(user')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(bar.locator('.result-headline')).toBeVisible()
    await bar.getByRole('button', { name: 'Figure', exact: true }).click()
    await expect(figure.locator('figcaption')).toContainText('your code', { ignoreCase: true })
    await expect(bar.getByRole('button', { name: 'Your code', pressed: true })).toBeVisible()
  })

  await test.step('an error appears below the previous figure', async () => {
    await bar.getByRole('button', { name: 'Code', exact: true }).click()
    await panes.focusEditor()
    await page.keyboard.press('End')
    await page.keyboard.insertText('\n)(')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(bar.locator('.edit-exception')).toContainText('lib/token-bucket.ts')
    await bar.getByRole('button', { name: 'Figure', exact: true }).click()
    await expect(bar.getByRole('alert')).toContainText('The previous run is still shown.')
  })

  await test.step('an excerpt of another variant keeps the earlier edit', async () => {
    const showAnswer = note
      .getByRole('button', { name: /^Show the answer/ })
      .filter({ visible: true })
    await showAnswer.first().click()
    await note.getByRole('heading', { name: /fixed window\?$/ }).click()
    await showAnswer.first().click()
    await editExcerpt('lib/rate-limiter.ts')
    await page.keyboard.insertText('// ')
    await expect(() =>
      expect(readSaved('variant--naive/lib/rate-limiter.ts', 'answers')).toMatch(
        /\/\/ counts\.clear/,
      ),
    ).toPass()
    expect(readSaved('lib/token-bucket.ts')).toContain('// buckets.set(user')
  })

  await test.step('Reset restores only this variant', async () => {
    await page.getByRole('button', { name: 'Reset', exact: true }).click()
    await expect(() =>
      expect(() => readSaved('variant--naive/lib/rate-limiter.ts', 'answers')).toThrow('ENOENT'),
    ).toPass()
    expect(readSaved('lib/token-bucket.ts')).toContain('// buckets.set(user')
  })
})

isolatedTest('the end of a hidden figure does not replace the file in Code', async ({ orrery }) => {
  const page = await orrery.open('#/')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.clock.install()
  await page.evaluate(() => location.assign('#reference-shop'))
  const pause = page.getByRole('figure').getByRole('button', { name: /^Pause/ })
  const show = (tab: string) => page.locator('.read-tabs').getByText(tab, { exact: true }).click()
  await expect(pause).toBeVisible()
  await show('Code')
  await page.locator('.view-line').first().waitFor()
  const file = await page.locator('.current-file').innerText()
  await page.clock.runFor(40_000)
  await expect(page.locator('.current-file')).toHaveText(file)
  await show('Figure')
  await expect(page.getByRole('figure')).toContainText('o-101 shipped')
})
