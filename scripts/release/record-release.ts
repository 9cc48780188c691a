/** Records the IDs under which a release stores progress, so that a test notices a lost one. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { listLabIds } from '../../workers/read-labs.ts'
import { withCommittedFiles } from './committed-files.ts'
import { listContentIds, recordContentIds } from './released-content-ids.ts'
import { readLabItems, recordReleasedIds } from './released-items.ts'

type ImportSource = <Module>(file: string) => Promise<Module>

/** Returns a summary. Recording a release again changes nothing. */
export function recordRelease(
  root: string,
  commit: string,
  nextVersion: string,
  importSource: ImportSource,
): Promise<string> {
  const patterns = path.join(root, 'patterns')
  return withCommittedFiles(root, commit, ['.'], async (folder) => {
    const { version } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
    assertLaterVersion(nextVersion, version)
    const released = path.join(folder, 'patterns')
    for (const id of listLabIds(released))
      recordReleasedIds(patterns, id, await readLabItems(path.join(released, id), importSource))
    recordContentIds(patterns, listContentIds(released))
    setVersion(root, nextVersion)
    return `Recorded the IDs of release ${version}. The version is now ${nextVersion}.`
  })
}

function assertLaterVersion(next: string, released: string): void {
  if (/^\d+\.\d+\.\d+$/.test(next) && next.localeCompare(released, 'en', { numeric: true }) > 0)
    return
  const expected = `three numbers, such as 1.2.0, and be later than ${released}`
  throw new Error(`The next version must have ${expected}, but it is "${next}".`)
}

function setVersion(root: string, version: string): void {
  for (const name of ['package.json', 'package-lock.json']) {
    const file = path.join(root, name)
    const manifest = JSON.parse(readFileSync(file, 'utf8'))
    manifest.version = version
    if (manifest.packages) manifest.packages[''].version = version
    writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`)
  }
}
