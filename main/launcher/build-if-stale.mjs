/** Rebuilds stale output in a source checkout. An installed copy of Orrery is already built. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runChildProcess } from './run-child.mjs'

const builder = fileURLToPath(new URL('../../scripts/build.mjs', import.meta.url))

/**
 * Builds `workers` or `all` and returns the build's exit code.
 * @param {'workers' | 'all'} target
 */
export async function buildIfStale(target) {
  if (!existsSync(builder)) return 0
  const { code } = await runChildProcess(process.execPath, [builder, '--quiet', target], {
    cwd: path.dirname(builder),
  })
  return code
}
