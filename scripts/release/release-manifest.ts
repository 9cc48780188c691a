/** The manifest of released labs, which lets a test detect a changed lab that has no archive. */

import { readFileSync, writeFileSync } from 'node:fs'
import { fnv1a } from '../../app/analysis/formats/fnv1a.ts'
import { computeLabDigest } from '../../app/analysis/replay/lab-digest.ts'
import type { ArchivedRevision } from '../../app/content/rebase/lab-revision.ts'
import { normalizeCode } from '../../app/content/rebase/normalize-code.ts'
import { findSystemOfFile, listSystemNames } from '../../app/model/lab/exercise-systems.ts'
import { isServiceCode, listVariantNames } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

export interface Release {
  readonly commit: string
  readonly version: string
  readonly simulation: number
  readonly labs: Readonly<Record<string, ReleasedLab>>
  /** See {@link computeSystemDigests}. Releases before 0.8.0 lack it. */
  readonly systems?: Readonly<Record<string, string>>
}

/**
 * The revision that a release shipped and the digests of its code. The second digest ignores
 * comments and formatting. It matters only while the revision is current, so old releases lack it.
 */
type ReleasedLab = readonly [revision: number, digest: string, normalizedDigest?: string]

function getManifestPath(patternsFolder: string): string {
  return getResourcePath(patternsFolder, 'archives', 'releases.json')
}

/** Returns the releases, oldest first. */
export function readReleases(patternsFolder: string): Release[] {
  return JSON.parse(readFileSync(getManifestPath(patternsFolder), 'utf8'))
}

export function writeReleases(patternsFolder: string, releases: readonly Release[]): void {
  // Each lab is written on one line, as the formatter expects.
  const text = JSON.stringify(releases, null, 2).replace(/\[\s+(\d[^\]]*")\s+]/g, (_, items) => {
    return `[${items.replace(/\s+/g, ' ')}]`
  })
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

/** Like {@link computeCodeDigest}, but comments and formatting do not count. */
export function computeNormalizedDigest({ id, files }: LabFiles): string {
  const code = Object.entries(files)
    .filter(([file]) => file === 'lab.ts' || isServiceCode(file))
    .map(([file, text]) => [file, normalizeCode(text)])
  return computeCodeDigest({ id, files: Object.fromEntries(code) })
}

/**
 * Digests each exercise that has its own system, by `lab/exercise`. Comments and formatting do not
 * count. A new system needs no revision of its lab, but a change to a released one does.
 */
export function computeSystemDigests({ id, files }: LabFiles): Record<string, string> {
  const code = Object.entries(files)
    .filter(([file]) => isServiceCode(file) || findSystemOfFile(file) !== undefined)
    .map(([file, text]) => [file, normalizeCode(text)])
  const normalized = { id, files: Object.fromEntries(code) }
  return Object.fromEntries(
    listSystemNames(files).map((name) => [`${id}/${name}`, computeLabDigest(normalized, name)]),
  )
}

function hasReleasedCode(lab: LabFiles, { labs, systems = {} }: Release): boolean {
  const [, digest, normalizedDigest] = labs[lab.id]!
  if (computeCodeDigest(lab) !== digest && computeNormalizedDigest(lab) !== normalizedDigest)
    return false
  const current = computeSystemDigests(lab)
  return Object.entries(systems)
    .filter(([name]) => name.startsWith(`${lab.id}/`))
    .every(([name, released]) => current[name] === released)
}

/** Returns a lab's released revisions, oldest first, each with the last release that has it. */
export function listReleasedRevisions(releases: readonly Release[], id: string) {
  const byRevision = new Map<number, { revision: number; release: Release }>()
  for (const release of releases) {
    if (!Object.hasOwn(release.labs, id)) continue
    const [revision] = release.labs[id]!
    byRevision.set(revision, { revision, release })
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
  return listReleasedRevisions(releases, id).flatMap(({ revision, release }) => {
    const isCurrent = revision === archive.length + 1
    const files = isCurrent
      ? current?.files
      : archive.find((item) => item.revision === revision)?.files
    if (files !== undefined && hasReleasedCode({ id, files }, release)) return []
    return (
      `The code of ${id} differs from release ${release.commit}, and that revision is not ` +
      'archived. Run: npm run pattern:archive'
    )
  })
}
