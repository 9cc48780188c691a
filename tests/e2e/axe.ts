/** Runs the axe accessibility checker. */
import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

interface AxeScan {
  /** A selector that restricts the scan to a part of the page. */
  readonly within?: string
  /** Also reports minor and moderate violations. */
  readonly isStrict?: boolean
}

/** Returns the serious and critical violations with their selectors. */
export async function findAxeViolations(page: Page, scan: AxeScan = {}): Promise<string[]> {
  // The builder would compile axe again for every scan.
  const isLoaded = await page.evaluate(() => 'axe' in window)
  // The page has no frames, and computing selectors for passing nodes would take 80% of the time.
  const axe = new AxeBuilder({ page, ...(isLoaded && { axeSource: ';' }) })
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
  if (scan.within) axe.include(scan.within)
  const { violations } = await axe.analyze()
  return violations
    .filter(({ impact }) => scan.isStrict || impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(' | ')}`)
}
