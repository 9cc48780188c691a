import os from 'node:os'
import path from 'node:path'

/** Returns the platform's application data folder for Orrery. */
export function defaultDataFolder(): string {
  const home = os.homedir()
  if (process.platform === 'darwin') {
    return path.join(home, 'Library', 'Application Support', 'Orrery')
  }
  if (process.platform === 'win32') {
    return path.join(process.env.LOCALAPPDATA ?? path.join(home, 'AppData', 'Local'), 'Orrery')
  }
  const data = process.env.XDG_DATA_HOME
  // The XDG specification requires relative paths to be ignored.
  const base = data !== undefined && path.isAbsolute(data) ? data : path.join(home, '.local/share')
  return path.join(base, 'orrery')
}
