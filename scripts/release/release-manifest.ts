/** The manifest of released labs, which lets a test detect a changed lab that has no archive. */

import { readFileSync, writeFileSync } from 'node:fs'
import { fnv1a } from '../../app/analysis/formats/fnv1a.ts'
import { computeLabDigest } from '../../app/analysis/replay/lab-digest.ts'
import type { ArchivedRevision } from '../../app/content/revisions/lab-revision.ts'
import { listVariantNames } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

export interface Release {
  readonly commit: string
  readonly version: string
  readonly simulation: number
  /** The revision that the release shipped and the digest of its code, by lab ID. */
  readonly labs: Readonly<Record<string, readonly [revision: number, digest: string]>>
}

function getManifestPath(patternsFolder: string): string {
  return getResourcePath(patternsFolder, 'archives', 'releases.json')
}

/** Returns the releases, oldest first. */
export function readReleases(patternsFolder: string): Release[] {
  return JSON.parse(readFileSync(getManifestPath(patternsFolder), 'utf8'))
}

export function writeReleases(patternsFolder: string, releases: readonly Release[]): void {
  // Each lab is written on one line, as the formatter expects.
  const text = JSON.stringify(releases, null, 2).replace(/\[\s+(\d+),\s+(".*")\s+]/g, '[$1, $2]')
  writeFileSync(getManifestPath(patternsFolder), `${text}\n`)
}

export function listReleasedLabIds(releases: readonly Release[]): string[] {
  return [...new Set(releases.flatMap(({ labs }) => Object.keys(labs)))]
}

/** Digests `lab.ts` and the resolved code of each variant, regardless of how it is stored. */
export function computeCodeDigest(lab: LabFiles): string {
  const variants = listVariantNames(lab.files)
  return fnv1a(variants.map((name) => `${name} ${computeLabDigest(lab, name)}`).join('\n'))
}

/** Returns a lab's released revisions, oldest first, each with the last release that has it. */
export function listReleasedRevisions(releases: readonly Release[], id: string) {
  const byRevision = new Map<number, { revision: number; digest: string; release: Release }>()
  for (const release of releases) {
    if (!Object.hasOwn(release.labs, id)) continue
    const [revision, digest] = release.labs[id]!
    byRevision.set(revision, { revision, digest, release })
  }
  return [...byRevision.values()]
}

/**
 * Explains each released revision that is in neither the archive nor the lab's folder. `current` is
 * null if the lab was removed.
 */
export function findLostRevisions(
  releases: readonly Release[],
  id: string,
  current: LabFiles | null,
  archive: readonly ArchivedRevision[],
): string[] {
  return listReleasedRevisions(releases, id).flatMap(({ revision, digest, release }) => {
    const isCurrent = revision === archive.length + 1
    const files = isCurrent
      ? current?.files
      : archive.find((item) => item.revision === revision)?.files
    if (files !== undefined && computeCodeDigest({ id, files }) === digest) return []
    return (
      `The code of ${id} differs from release ${release.commit}, and that revision is not ` +
      'archived. Run: npm run pattern:archive'
    )
  })
}
