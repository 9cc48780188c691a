/**
 * Runs the command line inside Electron's main process. It opens no window and does not use the
 * data folder, so it also works while the app is open.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { app } from 'electron'
import type { RunCommandLine } from '../../app/simulation/supervisor/command-line-host.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { createUtilityProcessFactory } from './utility-process.ts'

/** Runs a command and exits with its code. Call this function before the app is ready. */
export function runCommand(args: readonly string[], entryPointUrl: string): void {
  // Electron would show an uncaught error in a dialog and keep running.
  process.on('uncaughtException', exitWithError)
  // Until the command handles signals, Electron responds to one by quitting with exit code 0.
  app.once('before-quit', () => app.exit(1))
  app.setPath('userData', createProfileFolder())
  app.disableHardwareAcceleration()
  app.dock?.hide()
  execute(args, path.dirname(fileURLToPath(entryPointUrl))).catch(exitWithError)
}

async function execute(args: readonly string[], entryFolder: string): Promise<void> {
  // Chromium installs its signal handlers during startup, so the command's handlers come after it.
  await app.whenReady()
  for (const signal of ['SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => app.exit(128 + os.constants.signals[signal]))
  const paths = resolveInstallPaths(entryFolder, process.resourcesPath)
  const program = pathToFileURL(path.join(path.dirname(paths.labProcess), 'cli.js')).href
  const { runCommandLine }: { runCommandLine: RunCommandLine } = await import(program)
  const code = await runCommandLine(args, {
    fork: createUtilityProcessFactory(paths.labProcess, 'cold'),
    patternsFolder: paths.patterns,
    exit: (earlyCode) => app.exit(earlyCode),
  })
  // Unlike Node.js, Electron does not wait until a slow reader has received all output.
  for (const stream of [process.stdout, process.stderr])
    await new Promise((resolve) => stream.write('', resolve))
  app.exit(code)
}

/** Chromium needs a profile folder, which a command must not share with the window. */
function createProfileFolder(): string {
  // A command stores nothing there, but on Linux, Chromium would recreate a removed folder.
  if (process.platform === 'linux') return os.devNull
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-command-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  return folder
}

function exitWithError(error: Error): void {
  process.stderr.write(`${error.stack ?? error.message}\n`)
  app.exit(1)
}
