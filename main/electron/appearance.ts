/** Applies the theme and the zoom to the parts of the window that the page does not draw. */
import { type BrowserWindow, nativeTheme, type WebContents } from 'electron'

/** These are the values of `--chrome` in the page's `tokens.css`. */
const backgroundColors = { light: '#eceef0', dark: '#131518' } as const

/** A level scales the page by 20%, so these limits are about 50% and 300%. */
const [minZoomLevel, maxZoomLevel, zoomStep] = [-4, 6, 0.5]

export function setNativeTheme(theme: string): void {
  const source = theme === 'dark' || theme === 'light' ? theme : 'system'
  if (nativeTheme.themeSource !== source) nativeTheme.themeSource = source
}

/** The background is visible while the page loads and while the window grows. */
export function matchBackgroundToTheme(window: BrowserWindow): void {
  const paint = () =>
    window.setBackgroundColor(backgroundColors[nativeTheme.shouldUseDarkColors ? 'dark' : 'light'])
  paint()
  nativeTheme.on('updated', paint)
  window.once('closed', () => nativeTheme.off('updated', paint))
}

/** Chromium stores the level, so it is kept after a restart. */
export function zoomPage(webContents: WebContents, direction: 'in' | 'out' | 'reset'): void {
  const next = webContents.getZoomLevel() + (direction === 'in' ? zoomStep : -zoomStep)
  const level = direction === 'reset' ? 0 : Math.max(minZoomLevel, Math.min(next, maxZoomLevel))
  webContents.setZoomLevel(level)
}
