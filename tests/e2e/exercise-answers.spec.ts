/** Each exercise that declares `editable` starts from its own code and keeps its own answer. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { chargeOrder, createPaymentLabFolder, createShop } from '../fixtures/payment-lab.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const freePlay = createShop(chargeOrder, '// Free play.')
const solution = createShop(chargeOrder, "import './lib/extra' // My answer.")

test('the user solves one exercise, and the others keep their own code', async ({ orrery }) => {
  test.slow()
  const getPath = (name: string) => path.join(orrery.dataFolder, name)
  const files = Object.entries(createPaymentLabFolder()).map(([name, text]) => [
    `labs/payment/${name}`,
    text,
  ])
  for (const [name, text] of [...files, ['workspace/payment/shop.ts', freePlay]]) {
    mkdirSync(path.dirname(getPath(name!)), { recursive: true })
    writeFileSync(getPath(name!), text!)
  }
  const screenshot = async (name: string) => {
    const folder = process.env.ORRERY_SHOTS
    if (!folder) return
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme })
      await app.waitForRender()
      await page.screenshot({ path: path.join(folder, `answers-${name}-${colorScheme}.png`) })
    }
  }
  orrery.preferTourDone({ follow: false })
  const page = await orrery.open('#payment', { viewport: { width: 1280, height: 720 } })
  const app = new AppPageObject(page)
  const first = new ExercisePageObject(app, 'charge')
  const second = new ExercisePageObject(app, 'Charge/large')
  const { bar } = first
  await app.waitForLab()
  await app.expectCode('// Free play.')

  await test.step('the exercise opens with its starting code, which fails', async () => {
    await first.enter()
    await expect(bar).toContainText('Exercise: Charge each order')
    await app.expectCode('// Charge here.')
    expect(await first.grade()).toContain('A confirmed order was not charged.')
    await first.card.getByRole('button', { name: 'Show the failure' }).click()
    await app.waitForRunEnd()
    await app.show('Checks')
    await expect(app.checks.locator('li.failed')).toContainText('each confirmed order is charged')
    await app.show('Code')
  })

  await test.step('the environment is read-only', async () => {
    await first.openFile('bank.ts')
    await expect(bar).toContainText('bank.ts is read-only')
    await app.focusEditor()
    await page.keyboard.type('zzz')
    await expect(page.locator('.monaco-editor-overlaymessage')).toContainText('read-only')
    await screenshot('read-only')
    await expect(app.lines).not.toContainText('zzz')
  })

  await test.step('an answer with a new module is type-checked, compared, and graded', async () => {
    await first.typeAnswer(`${solution}import { missing } from './lib/notes'\n`, 'shop.ts')
    await expect(app.code).toContainText("has no exported member 'missing'", { timeout: 60_000 })
    await page.getByRole('button', { name: /^File:/ }).click()
    await page.getByRole('menuitem', { name: 'New file…' }).click()
    await page.getByRole('textbox', { name: 'Path' }).fill('lib/extra.ts')
    await page.keyboard.press('Enter')
    await first.typeAnswer(solution, 'shop.ts')
    await page.getByRole('button', { name: 'Compare', exact: false }).first().click()
    await expect(app.code.locator('.line-delete').filter({ hasText: 'Charge' })).not.toHaveCount(0)
    await expect(app.bar.getByText('B starting-code', { exact: true })).toBeVisible()
    await screenshot('diff')
    await page.getByRole('button', { name: 'Done' }).click()
    expect(await first.grade()).toMatch(/^Solved/)
    await screenshot('solved')
    expect(readdirSync(getPath('answers/payment/charge/lib'))).toEqual(['extra.ts'])
  })

  await test.step('Escape and a reload keep the answer open', async () => {
    await page.keyboard.press('Escape')
    await page.reload()
    await expect(bar).toContainText('Exercise: Charge each order', { timeout: 60_000 })
    await app.waitForLab()
    await app.expectCode('// My answer.')
  })

  await test.step('the second exercise is independent, and works by keyboard', async () => {
    await second.showCard()
    await second.card.getByRole('button', { name: 'Go to the code' }).press('Enter')
    await expect(bar).toContainText('Exercise: Charge large orders')
    await app.expectCode('// Charge here.')
    await expect(page.locator('.monaco-editor:focus-within')).toHaveCount(1)
    await page.keyboard.insertText('// Second answer.\n')
    await page.keyboard.press('ControlOrMeta+Enter')
    await app.waitForRunEnd()
    await expect(page.getByRole('tab', { name: /^Checks/ })).toContainText('1')
    await second.card.getByRole('button', { name: 'Check my solution' }).press('Enter')
    await expect(second.verdict).toContainText('was not charged', { timeout: 90_000 })

    await bar.getByRole('button', { name: 'Reset answer' }).press('Enter')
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
  })
})
