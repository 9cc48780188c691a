/** True on macOS, where shortcuts use Cmd instead of Ctrl. */
export const isMacOS = typeof navigator !== 'undefined' && /Mac/.test(navigator.platform)

/** True in the Electron window. A browser provides its own menus, search, zoom, and history. */
export const isDesktopApp = typeof window !== 'undefined' && 'orrery' in window
