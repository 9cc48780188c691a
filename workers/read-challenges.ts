/** Reads the design challenges from disk. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import type { Replay } from '../app/analysis/replay/replay-format.ts'
import { type Challenge, listChallenges } from '../app/design/challenge/challenge-library.ts'
import { isRecordedWith } from '../app/design/challenge/design-replay.ts'
import { challengePlatform } from '../app/design/challenge/platform.ts'
import { getResourcePath } from './content-paths.ts'

/** `labsFolder` is the folder that contains the shipped labs. */
export function readChallenges(labsFolder: string): Challenge[] {
  const root = getResourcePath(labsFolder, 'challenges')
  const files = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => path.join(entry.parentPath, entry.name))
    .map((file): [string, string] => [
      path.relative(root, file).replaceAll(path.sep, '/'),
      readFileSync(file, 'utf8').replaceAll('\r\n', '\n'),
    ])
  return listChallenges(Object.fromEntries(files.sort(([a], [b]) => (a < b ? -1 : 1))))
}

export function getChallengeArchivePath(labsFolder: string, version: number): string {
  return getResourcePath(labsFolder, 'archives', 'challenges', `${version}.json.br`)
}

/**
 * Returns the challenges of a released platform version, or none if it has no archive. An archive
 * holds the `platform` and the `library` as they were released.
 */
export function readArchivedChallenges(labsFolder: string, version: number): Challenge[] {
  const file = getChallengeArchivePath(labsFolder, version)
  if (!existsSync(file)) return []
  const { platform, library } = JSON.parse(brotliDecompressSync(readFileSync(file)).toString())
  return listChallenges(library).map((challenge) => ({ ...challenge, archivedPlatform: platform }))
}

/** Returns the current or archived challenge with whose code a replay was recorded. */
export function findReplayChallenge(
  labsFolder: string,
  current: readonly Challenge[],
  replay: Replay,
): Challenge | undefined {
  const matches = (challenge: Challenge) => isRecordedWith(replay, challenge)
  let found = current.find(matches)
  // The current version can have an archive too, because not every edit affects a verdict.
  for (let { version } = challengePlatform; version > 0; version--)
    found ??= readArchivedChallenges(labsFolder, version).find(matches)
  return found
}
