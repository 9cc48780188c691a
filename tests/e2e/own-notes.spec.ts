import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findAxeViolations } from './axe.ts'
import { answerFileChooser } from './choose-file.ts'
import { desktopTest, expect } from './fixtures.ts'

const text = `# Resilience
# Circuit breakers
Basically a fuse. If payments is dead, stop calling it for a while.

<script>console.error('ran')</script>

![Sketch](https://notes.invalid/sketch.png)
# To ask on Thursday
Who is on call?`

desktopTest('own notes are paired, marked, and reloaded', async ({ orrery }, info) => {
  const file = info.outputPath('resilience.md')
  writeFileSync(file, text)
  const page = await orrery.open('#/', { viewport: { width: 1440, height: 900 } })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const readMarked = () =>
    page.evaluate(() => [...(CSS.highlights.get('mark-with-note') ?? [])].join())
  await answerFileChooser(page, file, () => button('File…').click())
  await expect(page.getByRole('combobox', { name: 'Paired with' })).toHaveText('Circuit breaker')
  await expect(page.locator('.figure-sentence')).not.toBeEmpty()
  await expect(page.getByRole('article')).toContainText(/<script>.*not loaded: Sketch/s)
  expect(await findAxeViolations(page)).toEqual([])

  await page.keyboard.press('Shift+H')
  await expect(button('Highlight')).toBeFocused()
  for (const key of ['ArrowDown', 'Tab', 'Enter']) await page.keyboard.press(key)
  await page.getByRole('textbox', { name: 'Your note' }).fill('Ask about <b>zebras</b>')
  await button('Done').click()
  await expect.poll(readMarked).toBe('If payments is dead, stop calling it for a while.')
  writeFileSync(file, text.replace('dead', 'down'))
  await expect.poll(readMarked).toBe('If payments is down, stop calling it for a while')
  writeFileSync(file, text.replace('\n', '\n```\n'))
  await expect.poll(readMarked).toBe('If payments is dead, stop calling it for a while.')
  writeFileSync(file, text.replace('dead', 'down'))
  await expect.poll(readMarked).toBe('If payments is down, stop calling it for a while')

  await desktopTest.step('a wider highlight does not hide the note', async () => {
    const paragraph = page.getByText('If payments is down')
    await paragraph.selectText()
    await button('Highlight').click()
    await expect.poll(() => page.evaluate(() => CSS.highlights.get('mark')?.size)).toBe(1)
    const { x, y } = await page.evaluate(() => {
      const [range] = CSS.highlights.get('mark-with-note')!
      return (range as Range).getClientRects()[0]!.toJSON()
    })
    await page.mouse.click(x + 4, y + 8)
    await expect(page.getByRole('textbox', { name: 'Your note' })).toHaveValue(/zebras/)
    await button('Done').click()
  })

  await page.getByText('Basically a fuse.').selectText()
  await button('Make a card').click()
  await page.getByRole('textbox', { name: 'Question' }).fill('What is a breaker?')
  await page.keyboard.press('ControlOrMeta+Enter')
  await page.getByRole('link', { name: /^Review/ }).click()
  await expect(button('Circuit breaker 1')).toBeVisible()
  await expect(page.locator('.mark-entry', { hasText: 'Ask about <b>zebras</b>' })).toBeVisible()
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox').fill('zebras')
  await page.getByRole('option', { name: /zebras/ }).click()
  await expect.poll(readMarked).toContain('payments is down')
  await button('Open the lesson and its exercises').click()
  await expect(page.getByRole('heading', { level: 1, name: 'Circuit breaker' })).toBeVisible()
})

desktopTest('a folder folds and fits, and its copies can be deleted', async ({ orrery }, info) => {
  const [released, folder] = [
    'tests/compatibility/374ebc343/detached-notes',
    info.outputPath('notes'),
  ]
  cpSync(`${released}/data`, orrery.dataFolder, { recursive: true })
  cpSync(`${released}/notes`, folder, { recursive: true })
  mkdirSync(`${folder}/more`)
  writeFileSync(
    `${folder}/more/quiz.md`,
    `> [!question]- Why?\n> Okapis.\n\n~~~\n+${'-'.repeat(80)}+\n~~~`,
  )
  const page = await orrery.open('#/', { viewport: { width: 1440, height: 900 } })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const readCopies = () =>
    readFileSync(path.join(orrery.dataFolder, 'notebook-files.jsonl'), 'utf8')
  await button('Delete the copy').click()
  await page
    .getByRole('dialog', { name: 'This may be the only copy' })
    .getByText('Delete the copy')
    .click()
  await button('Undo').click()
  await button('Restore').click()
  await button('Remove diary.md from Study').click()
  await button('Delete the copy').click()
  expect(readCopies()).toContain('A private thought.')
  await page.locator('.notice .icon-btn').click()
  await expect.poll(readCopies).not.toContain('A private thought.')

  await answerFileChooser(page, folder, () => button('Folder…').click())
  await button('Replace the earlier notes').click()
  await page.getByRole('link', { name: 'week-3', exact: true }).click()
  await expect.poll(() => page.evaluate(() => CSS.highlights.get('mark')?.size)).toBe(2)
  await button('Delete the copies').click()
  await page.getByRole('dialog').getByText('Delete the copies').click()
  await expect.poll(readCopies).not.toContain('Book the exam.')

  await button('more').click()
  await page.getByRole('link', { name: 'quiz', exact: true }).click()
  await expect(button('Show at full size')).toBeVisible()
  await expect(page.getByText('Okapis.')).toBeHidden()
  expect(
    await page.locator('.wide-block pre').evaluate((pre) => pre.scrollWidth - pre.clientWidth),
  ).toBe(0)
  expect(await findAxeViolations(page)).toEqual([])
})
