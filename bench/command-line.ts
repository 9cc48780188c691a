/** Runs the command line of the measured build. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/** Returns the elapsed time of a command, or throws if it fails. */
export function timeCommand(...args: readonly string[]): number {
  const startMs = performance.now()
  execFileSync(process.execPath, ['out/workers/cli.js', ...args], {
    stdio: 'pipe',
    encoding: 'utf8',
  })
  return performance.now() - startMs
}

/** Creates a folder that is removed when the suite ends. */
export function createTemporaryFolder(): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-bench-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}
