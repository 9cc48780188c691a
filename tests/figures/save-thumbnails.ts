/** Saves the catalog's thumbnails for `npm run thumbnails`. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { listLabIds } from '../../workers/read-labs.ts'
import { drawFigures } from './draw-figures.tsx'
import { createFigureSheet, figureSizes, launchSheetBrowser } from './figure-sheet.ts'

/** Twice the width of a card, for dense displays. */
const widthPx = 400

export async function saveThumbnails(root: string): Promise<void> {
  const chosen = process.argv.slice(2)
  const browser = await launchSheetBrowser()
  const page = await browser.newPage()
  const session = await page.context().newCDPSession(page)
  for (const lab of chosen.length > 0 ? chosen : listLabIds(path.join(root, 'patterns'))) {
    const sizes = [figureSizes.smallest]
    const figures = await drawFigures({ root, lab, addresses: [], sizes, maxRuns: 2 })
    // The moment with the most marks says the most at this size.
    const figure = figures.reduce((a, b) => (b.drawings[0]!.length > a.drawings[0]!.length ? b : a))
    for (const scheme of ['light', 'dark']) {
      await page.setContent(
        createFigureSheet(root, [figure], { size: 0, scheme, hasCaptions: false }),
      )
      await page.evaluate('document.fonts.ready')
      const box = (await page.locator('figure > svg').boundingBox())!
      const clip = { ...box, height: figureSizes.smallest[1], scale: widthPx / box.width }
      const { data } = await session.send('Page.captureScreenshot', {
        format: 'webp',
        quality: 70,
        clip,
      })
      writeFileSync(path.join(root, 'patterns', lab, `thumbnail.${scheme}.webp`), data, 'base64')
    }
    console.log(`${lab}: ${figure.name}`)
  }
  await browser.close()
}
