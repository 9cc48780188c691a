/**
 * `npm run pattern:archive` archives the released revision of every lab whose code has changed.
 * With lab IDs, it archives those labs, whether or not they have changed.
 */
import path from 'node:path'
import { parseArgs } from 'node:util'
import { importSource, root } from '../import-source.mjs'

try {
  const { positionals } = parseArgs({ allowPositionals: true })
  /** @type {typeof import('./archive-from-git.ts')} */
  const { archiveLab, listLabsToArchive } = await importSource(
    'scripts/release/archive-from-git.ts',
  )
  const ids = positionals.length > 0 ? positionals : listLabsToArchive(path.join(root, 'patterns'))
  if (ids.length === 0) console.log('Every changed lab is already archived.')
  for (const id of ids) console.log(await archiveLab(root, id))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
