/** The colours a window is looked at in. */
import type { Page } from '@playwright/test'

/** Forced colours are those of a system with high contrast. */
export const themes = ['dark', 'light', 'forced'] as const

/** Has the page be in one of them, with nothing that moves. */
export function wear(page: Page, theme: (typeof themes)[number]): Promise<void> {
  return page.emulateMedia({
    colorScheme: theme === 'forced' ? 'dark' : theme,
    forcedColors: theme === 'forced' ? 'active' : 'none',
    reducedMotion: 'reduce',
  })
}
