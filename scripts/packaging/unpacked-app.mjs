import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** Returns the path of the program that `npm run package -- --dir` builds on this system. */
export function getUnpackedProgram() {
  const suffix = process.arch === 'x64' ? '' : `-${process.arch}`
  /** @type {Partial<Record<NodeJS.Platform, string>>} */
  const programs = {
    darwin: `mac${suffix}/Orrery.app/Contents/MacOS/Orrery`,
    win32: `win${suffix}-unpacked/Orrery.exe`,
  }
  return path.join(root, 'dist', programs[process.platform] ?? `linux${suffix}-unpacked/orrery`)
}
