/** Rebuilds stale output in a source checkout. An installed copy of Orrery is already built. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runChildProcess } from './run-child.mjs'

const builder = fileURLToPath(new URL('../../scripts/build.mjs', import.meta.url))

/**
 * Builds a target and returns the build's exit code.
 * @param {'workers' | 'backend' | 'all'} target
 */
export async function buildIfStale(target) {
  if (!existsSync(builder)) return 0
  const { code } = await runChildProcess(
    process.execPath,
    [builder, '--quiet', target],
    { cwd: path.dirname(builder) },
    (child) => child.once('exit', (_, signal) => signal !== null && endProcessGroup(child.pid)),
  )
  return code
}

/**
 * Ends the programs that an interrupted build has started.
 * @param {number | undefined} leaderPid
 */
function endProcessGroup(leaderPid) {
  try {
    if (leaderPid !== undefined) process.kill(-leaderPid)
  } catch {
    // The group is already empty, or the platform has no process groups.
  }
}
