/** Builds the workers once, before the tests that start them. */
import { execFileSync } from 'node:child_process'
import { repositoryRoot } from './source-files.ts'

export function setup(): void {
  execFileSync(process.execPath, ['scripts/build.mjs', '--quiet', 'workers'], {
    cwd: repositoryRoot,
    stdio: 'inherit',
  })
}
