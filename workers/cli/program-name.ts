/** The command prefixes for messages that tell the user what to type. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { quoteShellArg } from './shell-quoting.ts'

// Both the source file and the built file are two folders below the project root.
const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..')
const isCheckout = existsSync(path.join(root, 'scripts', 'build.mjs'))
/** `npm run` changes to the project root, which would break relative paths from elsewhere. */
const canUseNpmScripts = isCheckout && process.cwd() === root
export const isDesktopProgram = process.versions.electron !== undefined
const installedCommand = isDesktopProgram ? 'orrery' : 'npx orrery'
const executable = isCheckout
  ? `node ${quoteShellArg(path.join(root, 'main', 'orrery.mjs'))}`
  : installedCommand

export const cliCommandPrefix = canUseNpmScripts ? 'npm run orrery --' : executable
export const openAppCommand = canUseNpmScripts ? 'npm start --' : executable
