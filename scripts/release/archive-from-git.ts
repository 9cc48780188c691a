/** Creates lab archives from the commits of releases. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { suggestAlternatives } from '../../app/model/lab/name-suggestions.ts'
import { encodeLabArchive, getLabArchivePath, readLabArchive } from '../../workers/lab-archive.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { withCommittedFiles } from './committed-files.ts'
import {
  findLostRevisions,
  listReleasedLabIds,
  listReleasedRevisions,
  readReleases,
} from './release-manifest.ts'

/** Returns the labs that have changed since a release whose revision is not archived yet. */
export function listLabsToArchive(patterns: string): string[] {
  const releases = readReleases(patterns)
  const shipped = listLabIds(patterns)
  return listReleasedLabIds(releases).filter((id) => {
    const current = shipped.includes(id) ? readLabFiles(patterns, id) : null
    return findLostRevisions(releases, id, current, readLabArchive(patterns, id)).length > 0
  })
}

/** Adds the released revisions that a lab's archive lacks, and returns a summary. */
export async function archiveLab(root: string, id: string): Promise<string> {
  const patterns = path.join(root, 'patterns')
  const releases = readReleases(patterns)
  const released = listReleasedRevisions(releases, id)
  if (released.length === 0) {
    const advice = suggestAlternatives(id, listReleasedLabIds(releases))
    throw new Error(`No release contains the lab "${id}": ${advice}`)
  }
  const archive = readLabArchive(patterns, id)
  const missing = released.filter((one) => !archive.some((old) => old.revision === one.revision))
  if (missing.length === 0) return `Every released revision of ${id} is already archived.`
  for (const { revision, release } of missing) {
    const { files } = await withCommittedFiles(root, release.commit, [`patterns/${id}`], (folder) =>
      readLabFiles(path.join(folder, 'patterns'), id),
    )
    archive.push({ revision, simulation: release.simulation, files })
  }
  const file = getLabArchivePath(patterns, id)
  writeFileSync(file, encodeLabArchive(archive))
  return `Wrote ${path.relative(root, file)}. The current revision of ${id} is ${archive.length + 1}.`
}
