/** Each exercise that declares `editable` starts from its own code and keeps its own answer. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import {
  chargeLater,
  chargeOrder,
  createPaymentLabFolder,
  createShop,
} from '../fixtures/payment-lab.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const freePlay = createShop(chargeOrder, '// Free play.')
const solution = createShop(chargeOrder, "import './lib/extra' // My answer.")

test('the user solves one exercise, and the others keep their own code', async ({ orrery }) => {
  const getPath = (name: string) => path.join(orrery.dataFolder, name)
  const files = Object.entries(createPaymentLabFolder()).map(([name, text]) => [
    `labs/payment/${name}`,
    text,
  ])
  for (const [name, text] of [...files, ['workspace/payment/shop.ts', freePlay]]) {
    mkdirSync(path.dirname(getPath(name!)), { recursive: true })
    writeFileSync(getPath(name!), text!)
  }
  orrery.preferExplore({ follow: false })
  const page = await orrery.open('#payment', { viewport: { width: 1280, height: 720 } })
  const app = new AppPageObject(page)
  const first = new ExercisePageObject(app, 'charge')
  const second = new ExercisePageObject(app, 'Charge/large')
  const chooseAction = async (name: string) => {
    await page.getByRole('button', { name: 'More' }).click()
    await page.getByRole('menu').getByText(name).click()
  }
  await app.waitForLab()
  await app.expectCode('// Free play.')

  await test.step('the exercise opens with its starting code, which fails', async () => {
    await first.enter()
    await app.expectCode('// Charge here.')
    expect(await first.grade()).toContain('A confirmed order was not charged.')
    await page.getByRole('button', { name: 'Figure', exact: true }).click()
    await expect(page.getByRole('button', { name: 'Back to my code' })).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('button', { name: 'Figure', exact: true })).toBeFocused()
  })

  await test.step('the environment is read-only', async () => {
    await page.getByRole('button', { name: 'Files', exact: true }).click()
    await page.getByRole('menuitem', { name: 'bank.ts' }).click()
    await expect(page.getByRole('tab', { name: 'bank.ts (read-only)' })).toBeVisible()
    await app.focusEditor()
    await page.keyboard.type('zzz')
    await expect(page.locator('.monaco-editor-overlaymessage')).toContainText('read-only')
    await expect(app.lines).not.toContainText('zzz')
  })

  await test.step('a failure under a fault shows values and blames no line', async () => {
    await first.typeAnswer(createShop(chargeLater), 'shop.ts')
    expect(await first.grade()).toContain('Shop crashes at')
    await expect(app.code.locator('.mark-value').first()).toBeVisible()
    await expect(app.code.locator('.mark-line.fail')).toHaveCount(0)
    expect(await first.listMarks()).toEqual(['Held so far', 'Not met', 'Held so far'])
  })

  await test.step('an answer with a new module is type-checked, compared, and graded', async () => {
    await first.typeAnswer(`${solution}import { missing } from './lib/notes'\n`)
    await expect(app.code).toContainText("has no exported member 'missing'")
    await chooseAction('New file…')
    await page.getByRole('textbox', { name: 'Path' }).fill('lib/extra.ts')
    await page.keyboard.press('Enter')
    await first.typeAnswer(solution, 'shop.ts')
    await chooseAction('Show my changes')
    await expect(app.code.locator('.line-delete').filter({ hasText: 'Charge' })).not.toHaveCount(0)
    await page.getByRole('menuitemcheckbox', { name: 'Show my changes' }).click()
    await page.keyboard.press('Escape')
    expect(await first.grade()).toMatch(/^Solved/)
    expect(readdirSync(getPath('answers/payment/charge/lib'))).toEqual(['extra.ts'])
  })

  await test.step('a reload keeps the answer open', async () => {
    await page.reload()
    await expect(first.task).toBeVisible()
    await app.expectCode('// My answer.')
  })

  await test.step('the second exercise is independent', async () => {
    await second.enter()
    await app.expectCode('// Charge here.')
    await second.typeAnswer(createShop('// Second answer.'))
    expect(await second.grade()).toContain('was not charged')
    await page.getByRole('button', { name: 'Reset' }).press('Enter')
    await expect(app.lines).not.toContainText('Second')
    await page.getByRole('button', { name: 'Undo', exact: true }).press('Enter')
    await app.expectCode('// Second answer.')
  })

  await test.step("the lab's own code is unchanged", async () => {
    await second.leave()
    await app.expectCode('// Free play.')
    expect(readFileSync(getPath('workspace/payment/shop.ts'), 'utf8')).toBe(freePlay)
    expect(readFileSync(getPath('answers/payment/charge/shop.ts'), 'utf8')).toContain('My answer.')
    await second.enter()
    await app.expectCode('// Second answer.')
    await app.showLayout('Read')
    await expect(page).not.toHaveURL(/exercise=/)
  })
})
