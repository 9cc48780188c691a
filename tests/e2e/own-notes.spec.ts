import { writeFileSync } from 'node:fs'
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

  await page.getByText('Basically a fuse.').selectText()
  await button('Make a card').click()
  await page.getByRole('textbox', { name: 'Question' }).fill('What is a breaker?')
  await page.keyboard.press('ControlOrMeta+Enter')
  await page.getByRole('link', { name: /^Review/ }).click()
  await expect(button('Circuit breaker 1')).toBeVisible()
  await expect(page.locator('.mark-entry')).toContainText('Ask about <b>zebras</b>')
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox').fill('zebras')
  await page.getByRole('option', { name: /zebras/ }).click()
  await expect.poll(readMarked).toContain('payments is down')
  await button('Open the lesson and its exercises').click()
  await expect(page.getByRole('heading', { level: 1, name: 'Circuit breaker' })).toBeVisible()
})
