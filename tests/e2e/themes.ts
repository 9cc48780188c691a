/** The color themes that the tests cover. */
import type { PageOptions } from './orrery.ts'

/** `forced` is the high-contrast mode of the operating system. */
export const testedThemes = ['dark', 'light', 'forced'] as const

/** Returns the media features that select a theme and disable animations. */
export function getThemeMedia(theme: (typeof testedThemes)[number]): PageOptions {
  return {
    colorScheme: theme === 'forced' ? 'dark' : theme,
    forcedColors: theme === 'forced' ? 'active' : 'none',
    reducedMotion: 'reduce',
  }
}
