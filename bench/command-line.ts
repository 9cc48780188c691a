/** Runs the command line of the measured build. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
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

/** Writes a temporary lab with the code of each service, and returns its folder. */
export function writeLab(
  id: string,
  definition: string,
  services: Readonly<Record<string, string>>,
): string {
  const folder = path.join(createTemporaryFolder(), id)
  mkdirSync(path.join(folder, 'services'), { recursive: true })
  writeFileSync(path.join(folder, 'lab.ts'), definition)
  for (const [name, code] of Object.entries(services))
    writeFileSync(path.join(folder, 'services', `${name}.ts`), code)
  return folder
}
