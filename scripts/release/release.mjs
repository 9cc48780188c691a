/**
 * `npm run release -- --next VERSION` adds the IDs of `HEAD`, or of the commit that `--commit`
 * names, to `resources/released-ids`, and gives the working tree the version of the next release.
 */
import { parseArgs } from 'node:util'
import { importSource, root } from '../import-source.mjs'

try {
  const { values } = parseArgs({
    options: { next: { type: 'string' }, commit: { type: 'string', default: 'HEAD' } },
  })
  if (values.next === undefined)
    throw new Error('The next version is missing. Example: npm run release -- --next 0.7.0')
  /** @type {typeof import('./record-release.ts')} */
  const { recordRelease } = await importSource('scripts/release/record-release.ts')
  console.log(await recordRelease(root, values.commit, values.next, importSource))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
