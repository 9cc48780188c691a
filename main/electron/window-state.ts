/** Stores the window's size and position between starts. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { app, type BrowserWindow, type Rectangle, screen } from 'electron'
import { z } from 'zod'
import { fitWindowBounds } from './window-bounds.ts'

const stateSchema = z.object({
  bounds: z.object({ x: z.int(), y: z.int(), width: z.int(), height: z.int() }),
  isMaximized: z.boolean(),
})
type WindowState = z.infer<typeof stateSchema>

/** The file is next to Chromium's files, because it describes this computer and is not exported. */
const getStateFile = (): string => path.join(app.getPath('userData'), 'window.json')

/** Returns the saved state, adjusted to the current displays. */
export function readWindowState(): WindowState {
  const workAreas: [Rectangle, ...Rectangle[]] = [
    screen.getPrimaryDisplay().workArea,
    ...screen.getAllDisplays().map(({ workArea }) => workArea),
  ]
  try {
    const { bounds, isMaximized } = stateSchema.parse(
      JSON.parse(readFileSync(getStateFile(), 'utf8')),
    )
    return { bounds: fitWindowBounds(bounds, workAreas), isMaximized }
  } catch {
    return { bounds: fitWindowBounds(null, workAreas), isMaximized: false }
  }
}

export function saveWindowStateOnClose(window: BrowserWindow): void {
  const save = () => {
    const state: WindowState = {
      bounds: window.getNormalBounds(),
      isMaximized: window.isMaximized(),
    }
    try {
      writeFileSync(getStateFile(), JSON.stringify(state))
    } catch {
      // The window then opens at its previous position.
    }
  }
  window.on('close', save)
  window.on('session-end', save)
}
