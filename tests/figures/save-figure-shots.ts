/**
 * Saves pictures of a lab's figures for `npm run figures`, and reports problems with their text.
 */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { drawFigures } from './draw-figures.tsx'
import { createFigureSheet, figureSizes, launchSheetBrowser } from './figure-sheet.ts'
import { findTextProblems } from './find-text-problems.ts'

const flag = { type: 'boolean', default: false } as const

export async function saveFigureShots(root: string): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      dark: flag,
      small: flag,
      bare: flag,
      check: flag,
      edit: { type: 'string', multiple: true },
    },
  })
  const [lab, ...addresses] = positionals
  if (lab === undefined)
    throw new Error('The lab ID is missing. Example: npm run figures -- caching')
  const edits = (values.edit ?? []).map((edit) => edit.split('=') as [string, string])
  const code = Object.fromEntries(edits.map(([name, file]) => [name, readFileSync(file, 'utf8')]))
  const sizes = [figureSizes.usual, figureSizes.smallest]
  const figures = await drawFigures({ root, lab, addresses, sizes, code })

  const folder = path.join(root, 'out', 'figures', lab)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  const browser = await launchSheetBrowser()
  const page = await browser.newPage({ viewport: { width: 1_820, height: 1_560 } })
  for (const size of [0, 1]) {
    const options = { size, scheme: values.dark ? 'dark' : 'light', hasCaptions: !values.bare }
    await page.setContent(createFigureSheet(root, figures, options))
    await page.evaluate('document.fonts.ready')
    for (const problem of await page.evaluate(findTextProblems))
      console.log(`${sizes[size]!.join('×')}: ${problem}`)
    if (values.check || size !== Number(values.small)) continue
    for (const [index, section] of (await page.locator('section').all()).entries()) {
      const file = path.join(folder, `${index + 1}.png`)
      await section.screenshot({ path: file })
      console.log(file)
    }
  }
  await browser.close()
  console.log(`Drew ${figures.length} figures.`)
}
