/** Restricts a lab process with the permission model of Node.js, which Electron does not offer. */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** Lists the files and folders of Orrery and its packages that a lab process reads. */
export function listProgramPaths(): string[] {
  // Paths are relative to the built file in out/workers.
  const workers = path.dirname(fileURLToPath(import.meta.url))
  const own = ['.', '../libraries', '../postgres', '../.code-cache', '../../package.json']
  const packages = createRequire(import.meta.url).resolve.paths('pg') ?? []
  return [...own.map((name) => path.join(workers, name)), ...packages].filter((file) =>
    existsSync(file),
  )
}

/** With these flags, a process reads only `readable`, writes no file, and starts no program. */
export function listPermissionFlags(readable: readonly string[]): string[] {
  return [
    '--permission',
    '--allow-worker',
    // The warnings about these flags would appear in the explanation of a crash.
    '--no-warnings',
    ...readable.map((file) => `--allow-fs-read=${file}`),
  ]
}
