/** Tests the notes with a slow reader and with a quick one, who interrupts the preparations. */
import { expect, test } from './fixtures.ts'

test('Trace and a suggestion work whether or not their preparation has ended', async ({
  orrery,
}) => {
  const address = '#/courses/large-scale-systems/reliability?section=circuit-breakers'
  const page = await orrery.open(address, { viewport: { width: 1280, height: 720 } })
  const stage = page.locator('.course-stage')
  const click = (name: string) => stage.getByRole('button', { name, exact: true }).click()
  for (const [lab, readingMs] of [
    ['circuit-breaker', 3_000],
    ['dead-letter-queue', 400],
  ] as const) {
    await expect(stage.locator('figure')).toHaveAttribute('data-run', new RegExp(lab))
    await page.waitForTimeout(readingMs)
    await click('Trace')
    await expect(stage.locator('.trace-caption')).toHaveAttribute('data-written', 'true')
    await expect(stage.locator('.step-variable').first()).toBeVisible()
    await page.locator('.course-note.current').getByText('Show the change').click()
    await page.waitForTimeout(readingMs)
    await expect(stage.locator('.edit-outcome')).toBeHidden()
    await click('Run this change')
    await expect(stage.locator('.result-headline')).toBeVisible()
    await click('Figure')
    await page.keyboard.press('j')
  }
})
