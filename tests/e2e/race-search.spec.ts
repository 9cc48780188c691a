/** The search for races decides a verdict in the window, and its history has columns. */
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createPaymentLabFolder } from '../fixtures/payment-lab.ts'
import {
  createBooth,
  readThenWrite,
  sellAtomically,
  ticketExerciseFiles,
} from '../fixtures/ticket-lab.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

test('a racy answer fails, and a pass says what was tried', async ({ orrery }) => {
  const files = { ...ticketExerciseFiles, 'note.md': createPaymentLabFolder()['note.md']! }
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(orrery.dataFolder, 'labs/tickets', name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const page = await orrery.open('#tickets?exercise=sell', {
    viewport: { width: 1366, height: 768 },
  })
  const app = new AppPageObject(page)
  const exercise = new ExercisePageObject(app, 'sell')
  await app.expectCode('advance')

  await exercise.typeAnswer(createBooth(`${readThenWrite}\nreturn ticket`), 'booth.ts')
  expect(await exercise.grade()).toContain('A ticket was sold twice.')
  await page.getByRole('button', { name: 'History', exact: true }).click()
  await expect(page.locator('.story-machines > strong')).toHaveText(['A', 'B'])
  await expect(page.locator('.story-rows')).toContainText('A fault holds it for')
  await page.keyboard.press('Escape')

  // The holds of that run fit no other code.
  const settings = page.getByRole('button', { name: /^Experiment/ })
  await app.showLayout('Explore')
  await expect(settings).toHaveText(/\d$/)
  await app.showLayout('Solve')
  await exercise.typeAnswer(createBooth(sellAtomically), 'booth.ts')
  await app.showLayout('Explore')
  await expect(settings).toHaveText('Experiment')
  await app.showLayout('Solve')
  await exercise.grade()
  await expect(page.getByText(/The search for races tried \d+ orders?/)).toBeVisible()
  await expect(page.getByText(/^Open the review/)).toBeInViewport({ ratio: 1 })
})
