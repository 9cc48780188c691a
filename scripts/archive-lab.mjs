/**
 * `npm run pattern:archive -- <lab>...` archives the released revisions of labs from Git.
 * `--superseded` omits the revision of the latest release. `--release COMMIT` adds a release to the
 * manifest instead.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { runnerImport } from 'vite'

const root = fileURLToPath(new URL('..', import.meta.url))

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { release: { type: 'string' }, superseded: { type: 'boolean', default: false } },
  })
  if (values.release === undefined && positionals.length === 0)
    throw new Error('The lab ID is missing. Example: npm run pattern:archive -- message-queue')
  /** @type {{ module: typeof import('./archive-from-git.ts') }} */
  const { module } = await runnerImport(path.join(root, 'scripts/archive-from-git.ts'), { root })
  if (values.release !== undefined) console.log(module.recordRelease(root, values.release))
  for (const id of positionals) console.log(module.archiveLab(root, id, values.superseded))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
