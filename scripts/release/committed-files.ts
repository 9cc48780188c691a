/** Reads the files of earlier commits without touching the working tree. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'

export function runGit(root: string, args: readonly string[]): Buffer {
  try {
    return execFileSync('git', args, { cwd: root, maxBuffer: 256 << 20, stdio: 'pipe' })
  } catch (cause) {
    const advice = 'Check the commit. In a shallow clone, run git fetch --unshallow.'
    throw new Error(`The command "git ${args.join(' ')}" failed. ${advice}`, { cause })
  }
}

/** Calls `use` with a temporary folder that holds `paths` as they were at a commit. */
export async function withCommittedFiles<T>(
  root: string,
  commit: string,
  paths: readonly string[],
  use: (folder: string) => T | Promise<T>,
): Promise<T> {
  const input = runGit(root, ['archive', commit, '--', ...paths])
  const folder = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'orrery-release-')))
  try {
    execFileSync('tar', ['-xf', '-'], { cwd: folder, input })
    return await use(folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
