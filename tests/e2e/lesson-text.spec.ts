/** Tests that a lesson's text fits its numbers and the printed page. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { copyLabWithFixtureLesson } from './copy-lab.ts'
import { expect, browserTest as test } from './fixtures.ts'

const createTable = (columns: number, word: string): string =>
  [word, '---', '1'].map((cell) => `${`| ${cell} `.repeat(columns)}|`).join('\n')

const lesson = `
In [this outage](@outage/pattern/end), [5](=failures "slider") failures are enough.

${createTable(12, 'measurement_name')}

${createTable(3, 'long_name_'.repeat(8))}
`

test('uses the singular after 1, and prints every column of a wide table', async ({ orrery }) => {
  const address = copyLabWithFixtureLesson(orrery, 'circuit-breaker')
  const file = path.join(orrery.dataFolder, 'labs', address.slice(1), 'note.md')
  const [, head] = readFileSync(file, 'utf8').split(/^---$/m)
  writeFileSync(file, `---${head}---\n${lesson}`)
  const page = await orrery.open(address)
  const paragraph = page.locator('[data-pane=note] p', { hasText: 'this outage' })
  await expect(paragraph).toContainText('5 failures are enough.')
  await paragraph.getByRole('slider').press('Home')
  await expect(paragraph).toContainText('1 failure is enough.')

  // The printed lesson exists only during the call, so the test keeps a copy.
  await page.evaluate(() => {
    window.print = () => {
      const copy = document.querySelector('.printed-lesson')!.cloneNode(true)
      document.body.append(Object.assign(copy, { id: 'paper' }))
    }
  })
  await page.keyboard.press('ControlOrMeta+p')
  const tables = page.locator('#paper table')
  await expect(tables).toHaveCount(2)
  const a4TextWidthPx = 658
  await page.setViewportSize({ width: a4TextWidthPx, height: 900 })
  await page.emulateMedia({ media: 'print' })
  for (const table of await tables.all()) {
    const { x, width } = (await table.boundingBox())!
    expect(x + width).toBeLessThanOrEqual(a4TextWidthPx)
  }
})
