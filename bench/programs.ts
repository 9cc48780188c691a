/** Measures the verdict on the outbox's solution in Python, which needs `python3` and pip. */
import { execFileSync, execSync } from 'node:child_process'
import path from 'node:path'
import { createTemporaryFolder } from './command-line.ts'
import type { Sample } from './suites.ts'

export function measure(): Sample {
  const cwd = path.join(createTemporaryFolder(), 'outbox')
  const args = ['starter', 'transactional-outbox', 'build-the-outbox', cwd]
  const flags = ['--language', 'python', '--solution', '--json']
  const written = execFileSync(process.execPath, ['out/workers/cli.js', ...args, ...flags])
  const { setupCommands, checkCommand } = JSON.parse(String(written))
  for (const command of setupCommands) execSync(command, { cwd, stdio: 'pipe' })
  const startMs = performance.now()
  // The command throws unless the program passes.
  execSync(checkCommand, { cwd, stdio: 'pipe' })
  return { 'python-outbox': performance.now() - startMs }
}
