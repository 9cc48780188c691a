/**
 * `npm run shots -- --failures [--lab ID,ID]` saves one screenshot of each lab at the first failure
 * of the run that opens its lesson: a failed check or, if there is none, a fault or failed request.
 */
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { listLabIds } from '../../workers/read-labs.ts'
import { expect, browserTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const folder = process.env.ORRERY_SHOTS ?? path.join(e2eRepositoryRoot, 'out', 'shots')
const labs =
  process.env.ORRERY_LAB?.split(',') ?? listLabIds(path.join(e2eRepositoryRoot, 'patterns'))

test('takes a screenshot of each lab at its first failure', async ({ page, orrery }) => {
  test.setTimeout(120_000 * labs.length)
  mkdirSync(folder, { recursive: true })
  orrery.preferExplore()
  // With reduced motion, answering a prediction reveals the run without playing it.
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
  const panes = new AppPageObject(page)
  const url = await orrery.start()
  const problems: string[] = []
  for (const lab of labs) {
    try {
      const heading = await panes.note.getByRole('heading', { level: 1 }).allTextContents()
      await page.goto(`${url}#${lab}`)
      await expect(panes.note.getByRole('heading', { level: 1 })).not.toHaveText(heading[0] ?? '')
      await seekToFirstFailure(panes)
      console.log(`${lab}: ${await describeMap(panes)}`)
    } catch (error) {
      problems.push(`${lab}: ${(error as Error).message}`)
    }
    await page.screenshot({ path: path.join(folder, `${lab}-failure.png`) })
  }
  expect(problems).toEqual([])
})

async function seekToFirstFailure(panes: AppPageObject): Promise<void> {
  const { page, note, bar } = panes
  const card = bar.locator('.map-card').first()
  await expect(card).toBeVisible()
  // A question after the first section heading would switch to another run, often a passing one.
  const question = note.locator('section.question, h2').first().and(note.locator('section'))
  if ((await question.count()) > 0) {
    await question.locator('ol button').first().dispatchEvent('click')
    await expect(question).toHaveClass(/judged/)
  }
  await panes.waitForRunEnd()
  await page.keyboard.press('Home')
  await page.keyboard.press('F8')
  await panes.waitForRender()
  // A run without any failure is shown halfway through, where it is under load.
  if ((await panes.event()).at <= 1) await panes.dragTo(0.5)
  await page.mouse.move(0, 0)
  await expect(card).toBeVisible()
  await panes.waitForRender()
}

/** Lists what the map highlights, so that the log identifies the labs that show nothing. */
async function describeMap({ bar }: AppPageObject): Promise<string> {
  const texts = await bar.locator('.run-status b, .map-badge, .map-label').allTextContents()
  return [...new Set(texts.map((text) => text.trim()))].join(' | ') || 'NOTHING IS HIGHLIGHTED'
}
