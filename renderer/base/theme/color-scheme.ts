/**
 * Applies the dark, light, or system theme as an attribute of the root element, and notifies
 * components that draw their own colors.
 */
import { createNanoEvents } from 'nanoevents'
import type { ColorTheme } from '../store/preferences.ts'

const events = createNanoEvents<{ change: () => void }>()

/** Sets the color scheme and the display density. */
export function applyColorScheme(theme: ColorTheme, density: 'normal' | 'compact'): void {
  const { dataset } = document.documentElement
  if (dataset.scheme === theme && dataset.density === density) return
  dataset.scheme = theme
  dataset.density = density
  emitChange()
}

export function isDarkTheme(): boolean {
  const { scheme } = document.documentElement.dataset
  if (scheme === 'dark' || scheme === 'light') return scheme === 'dark'
  return matchMedia('(prefers-color-scheme: dark)').matches
}

/**
 * Calls `listener` when the color scheme changes, including system changes. Returns a function that
 * unsubscribes.
 */
export function onColorSchemeChange(listener: () => void): () => void {
  if (events.events.change === undefined) {
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', emitChange)
  }
  return events.on('change', listener)
}

function emitChange(): void {
  events.emit('change')
}

/** Resolves a color token to `#rrggbb`, for code that cannot use CSS variables. */
export function resolveColorTokenHex(token: string): string {
  const probe = document.createElement('i')
  probe.style.color = `var(--${token})`
  // In forced-colors mode, the probe would otherwise report the system color.
  probe.style.setProperty('forced-color-adjust', 'none')
  document.body.append(probe)
  const numbers = getComputedStyle(probe).color.match(/[\d.]+/g) ?? ['0', '0', '0']
  probe.remove()
  const hex = numbers.slice(0, 3).map((part) => Math.round(Number(part)).toString(16))
  return `#${hex.map((part) => part.padStart(2, '0')).join('')}`
}
