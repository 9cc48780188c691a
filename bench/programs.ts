/** Measures verdicts on correct programs in Python, which need `python3` and pip. */
import { execFileSync, execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { createTemporaryFolder } from './command-line.ts'
import type { Sample } from './suites.ts'

/** The last command throws unless the program passes. */
function timeCheck(cwd: string, setupCommands: readonly string[], checkCommand: string): number {
  for (const command of setupCommands) execSync(command, { cwd, stdio: 'pipe' })
  const startMs = performance.now()
  execSync(checkCommand, { cwd, stdio: 'pipe' })
  return performance.now() - startMs
}

function timeTemplate(template: string): number {
  const cwd = path.join(createTemporaryFolder(), template)
  execFileSync(process.execPath, ['out/workers/cli.js', 'new', cwd, '--template', template])
  const readme = readFileSync(path.join(cwd, 'README.md'), 'utf8')
  const [, setup, sweep] = /```sh\n(.*)\n(.*)/.exec(readme)!
  return timeCheck(cwd, [setup!], sweep!.replace('flawed.py', 'corrected.py'))
}

function timeStarter(): number {
  const cwd = path.join(createTemporaryFolder(), 'outbox')
  const args = ['starter', 'transactional-outbox', 'build-the-outbox', cwd]
  const flags = ['--language', 'python', '--solution', '--json']
  const written = execFileSync(process.execPath, ['out/workers/cli.js', ...args, ...flags])
  const { setupCommands, checkCommand } = JSON.parse(String(written))
  return timeCheck(cwd, setupCommands, checkCommand)
}

export const measure = (): Sample => ({
  'python-outbox': timeStarter(),
  'sweep-webhook': timeTemplate('webhook'),
  'sweep-job': timeTemplate('job'),
})
