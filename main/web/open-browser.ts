import { spawn } from 'node:child_process'

/** Opens a URL in the default browser and resolves to whether that succeeded. It never throws. */
export function openBrowser(url: string): Promise<boolean> {
  const command = getOpenCommand()
  if (command === null) return Promise.resolve(false)
  return new Promise((resolve) => {
    const [program, ...args] = command
    const child = spawn(program, [...args, url], { stdio: 'ignore', detached: true })
    child.once('error', () => resolve(false))
    // `xdg-open` exits immediately if there is no browser, but it may keep running if it starts
    // one.
    child.once('exit', (code) => resolve(code === 0))
    setTimeout(() => resolve(true), 3_000).unref()
    child.unref()
  })
}

function getOpenCommand(): [program: string, ...parameters: string[]] | null {
  if (process.platform === 'darwin') return ['open']
  if (process.platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler']
  const hasDisplay = process.env.DISPLAY !== undefined || process.env.WAYLAND_DISPLAY !== undefined
  return hasDisplay ? ['xdg-open'] : null
}
