/** The color themes that the tests cover. */
import type { Page } from '@playwright/test'

/** `forced` is the high-contrast mode of the operating system. */
export const themes = ['dark', 'light', 'forced'] as const

/** Emulates a theme and disables animations. */
export function wear(page: Page, theme: (typeof themes)[number]): Promise<void> {
  return page.emulateMedia({
    colorScheme: theme === 'forced' ? 'dark' : theme,
    forcedColors: theme === 'forced' ? 'active' : 'none',
    reducedMotion: 'reduce',
  })
}
