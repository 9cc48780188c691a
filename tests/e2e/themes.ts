/** The color themes that the tests cover. */
import type { Page } from '@playwright/test'

/** `forced` is the high-contrast mode of the operating system. */
export const testedThemes = ['dark', 'light', 'forced'] as const

/** Emulates a theme and disables animations. */
export function emulateTheme(page: Page, theme: (typeof testedThemes)[number]): Promise<void> {
  return page.emulateMedia({
    colorScheme: theme === 'forced' ? 'dark' : theme,
    forcedColors: theme === 'forced' ? 'active' : 'none',
    reducedMotion: 'reduce',
  })
}
