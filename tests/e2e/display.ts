/** Provides a display for the desktop app's windows. */
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { TestProcess } from './test-process.ts'

const { DISPLAY, WAYLAND_DISPLAY, PATH = '' } = process.env

/** Whether windows open on the user's display, where only one of them can have the focus. */
export const hasSharedDisplay = process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY)

export const canOpenWindows =
  hasSharedDisplay ||
  PATH.split(path.delimiter).some((folder) => existsSync(path.join(folder, 'Xvfb')))

export interface Display {
  /** The variables that make a program use this display. */
  readonly environment: Readonly<Record<string, string>>
  close(): Promise<unknown>
}

/** Returns the user's display or starts a private one, which has its own focus and clipboard. */
export async function openDisplay(): Promise<Display> {
  if (hasSharedDisplay) return { environment: {}, close: async () => {} }
  // Without `-noreset`, the server refuses connections for a moment after its last client exits.
  const args = ['-displayfd', '1', '-screen', '0', '1920x1200x24', '-nolisten', 'tcp', '-noreset']
  const server = new TestProcess(spawn('Xvfb', args, { stdio: ['ignore', 'pipe', 'pipe'] }))
  process.once('exit', () => server.child.kill())
  const number = await server.waitForOutput(/^(\d+)\n/m)
  return { environment: { DISPLAY: `:${number}` }, close: () => server.stop() }
}
