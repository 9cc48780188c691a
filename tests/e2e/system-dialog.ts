/** Operates a real open dialog with xdotool, which needs Linux and an X11 display. */
import { execFile, spawnSync } from 'node:child_process'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'

export const canOperateSystemDialogs = (): boolean =>
  process.platform === 'linux' &&
  !process.env.WAYLAND_DISPLAY &&
  spawnSync('xdotool', ['version']).error === undefined

/** Waits for the dialog that has this title, and types the file's path into it. */
export async function chooseInSystemDialog(
  displayEnvironment: Readonly<Record<string, string>>,
  title: string,
  file: string,
): Promise<void> {
  const options = { env: { ...process.env, ...displayEnvironment }, timeout: 60_000 }
  const xdotool = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)('xdotool', args, options)).stdout.trim()
  const query = ['--onlyvisible', '--limit', '1', '--name', `^${title}$`]
  const dialog = await xdotool('search', '--sync', ...query)
  // A dialog that is still loading can drop keys, so the path is typed until the dialog closes.
  await expect(async () => {
    await xdotool('windowfocus', '--sync', dialog, 'key', 'ctrl+l', 'ctrl+a')
    await xdotool('type', file)
    // Enter does not confirm this dialog, so the shortcut of the Open button is used.
    await xdotool('sleep', '0.5', 'key', 'alt+o')
    // A search that finds nothing fails.
    await expect
      .poll(() => xdotool('search', ...query).catch(() => ''), { timeout: 10_000 })
      .toBe('')
  }).toPass({ timeout: 60_000 })
}
