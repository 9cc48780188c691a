/** Builds what is stale where there are sources; an installed Orrery was built before. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { run } from './run-child.mjs'

const builder = fileURLToPath(new URL('../../scripts/build.mjs', import.meta.url))

/** Builds `workers` or `all`; answers 0, or the exit code of a build that failed. */
export async function build(what) {
  if (!existsSync(builder)) return 0
  const { code } = await run(process.execPath, [builder, '--quiet', what], {
    cwd: path.dirname(builder),
  })
  return code
}
