/** The user finds and reuses work from an earlier version of a lab. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const readSource = (file: string): string =>
  readFileSync(path.join(e2eRepositoryRoot, file), 'utf8')

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.join(folder, path.dirname(name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
}

test('reads earlier work in each layout, and copies it into the lab', async ({ orrery }) => {
  const stored = JSON.parse(readSource('tests/compatibility/2c0eb50f/data-folder.json'))
  const answer = 'answers/retry@2/cap-the-wait'
  writeFiles(orrery.dataFolder, {
    ...stored,
    [`${answer}/warehouse.ts`]: '// A removed service.\n',
    'answers.json': JSON.stringify({
      retry: { 'How often does it retry?': { said: 'Twice', shown: 'Once' } },
    }),
    'workspace/removed-lab/api.ts': '// A removed lab.\n',
  })
  const read = (file: string) => readFileSync(path.join(orrery.dataFolder, file), 'utf8')
  const page = await orrery.open('#retry?layout=read')
  const app = new AppPageObject(page)
  const button = page.getByRole('button', { name: 'Earlier work' })
  const dialog = page.getByRole('dialog', { name: 'Earlier work' })
  for (const layout of ['Explore', 'Solve', 'Read'] as const) {
    await app.showLayout(layout)
    await expect(button).toBeVisible()
  }

  await button.click()
  await dialog.getByText('Answers to predictions').click()
  await expect(dialog.getByRole('region', { name: 'How often' })).toContainText(
    'Your answer: Twice',
  )
  await dialog.getByText(/^Answer to/).click()
  await expect(dialog.getByRole('region', { name: 'shop.ts' })).toContainText('reserve(order)')
  await expect(dialog.getByRole('status')).toContainText('warehouse.ts cannot be copied')
  await dialog.getByRole('button', { name: 'Copy into the lab' }).click()
  await expect(page.getByText(/Orrery copied shop.ts. warehouse.ts cannot/)).toBeVisible()
  await expect(page.locator('[data-exercise]')).toContainText('solved in an earlier version')
  await app.expectCode('reserve(order)')
  expect(read('answers/retry@4/cap-the-wait/shop.ts')).toBe(stored[`${answer}/shop.ts`])
  expect(read(`${answer}/shop.ts`)).toBe(stored[`${answer}/shop.ts`])

  await page.getByRole('link', { name: 'Orrery' }).click()
  await page.getByRole('region', { name: 'Earlier work' }).getByRole('button').click()
  await dialog.getByText('api.ts', { exact: true }).click()
  await expect(dialog).toContainText('// A removed lab.')
  await expect(dialog.getByRole('button', { name: 'Copy into the lab' })).toHaveCount(0)
})

test('applies an edit again after its starting code has changed', async ({ orrery }) => {
  const current = readSource('patterns/retry/services/shop.ts')
  const old = `${current}\nconsole.log('from the old lab')\n`
  const change = "console.log('my change')\n"
  const file = 'workspace/retry@4/shop.ts'
  writeFiles(orrery.dataFolder, {
    [file]: change + old,
    [`${file}.start`]: old,
    'workspace/retry@4/variant.txt': 'pattern\n',
  })
  const page = await orrery.open('#retry?layout=explore&variant=mine')
  const bar = page.getByRole('region', { name: 'The starting code has changed' })
  await bar.getByRole('button', { name: 'Review changes…' }).click()
  await expect(page.getByRole('region', { name: 'What you changed' })).toContainText('my change')
  await expect(page.getByRole('region', { name: 'What the lab changed' })).toContainText('old lab')
  await page.getByRole('button', { name: 'Apply my changes again' }).click()
  await expect(page.getByText('Your changes were applied')).toBeVisible()
  await expect(bar).toHaveCount(0)
  expect(readFileSync(path.join(orrery.dataFolder, file), 'utf8')).toBe(change + current)
})

test('exports earlier work with its starting text', async ({ orrery }) => {
  const files = { 'shop.ts': '// Größe ✓', 'shop.ts.start': '// start', 'lib/limits.ts': '// lib' }
  writeFiles(path.join(orrery.dataFolder, 'workspace/retry@2'), files)
  const page = await orrery.open('#retry')
  await page.getByRole('button', { name: 'Earlier work' }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export as ZIP' }).click()
  const entries = Object.entries(unzipSync(readFileSync(await (await download).path())))
  expect(Object.fromEntries(entries.map(([name, bytes]) => [name, strFromU8(bytes)]))).toEqual(
    files,
  )
})
