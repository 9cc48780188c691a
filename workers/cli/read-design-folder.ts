import { readdirSync } from 'node:fs'
import type { Challenge, DesignFiles } from '../../app/design/challenge/challenge-library.ts'
import { hasCurrentRules } from '../../app/design/challenge/challenge-revision.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import { parseSystem, systemFile } from '../../app/design/challenge/parse-system.ts'
import { challengePlatform, firstCompatibleVersion } from '../../app/design/challenge/platform.ts'
import { type BoardDesign, buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { getKit } from '../../app/design/whiteboard/kit-library.ts'
import { boardFile, maxBoardLength, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import type { JudgingRequest } from '../../app/judge/plan-design.ts'
import { describeMiscasedFile } from '../../app/model/lab/lab-files.ts'
import { UsageError } from './args/usage-error.ts'
import { joinFolderPath, statIfPresent } from './lab-folder/paths.ts'
import { readSourceText } from './read-code-folder.ts'
import { isTestOrDeclaration, readModules } from './read-modules.ts'

/**
 * Throws a {@link UsageError} if the board or the design in a folder names a revision that is
 * incompatible with the current one.
 */
export function requireCompatibleRevision(
  folder: string,
  { spec }: Challenge,
  warn: (line: string) => void,
): void {
  const text = readBoardText(folder, warn)
  const file = text === null ? systemFile : boardFile
  const { revision } =
    text === null
      ? parseSystem(readDesignFolder(folder, warn)[systemFile]!, spec)
      : parseBoard(text)
  const { version } = challengePlatform
  if (revision === undefined) {
    warn(`${file} names no revision, so the current rules apply, which are revision ${version}.`)
  } else if (revision < firstCompatibleVersion || revision > version) {
    throw new UsageError(
      `${file} is written for revision ${revision} of the challenge, but this version of Orrery ` +
        `has only revision ${version}. To use its rules, set revision to ${version} in that file.`,
    )
  } else if (!hasCurrentRules(revision)) {
    warn(
      `${file} is written for revision ${revision}, but revision ${version} applies, which can ` +
        `give another result. To accept that, set revision to ${version} in that file.`,
    )
  }
}

/** Returns the code in a folder, or the code that its board generates. */
export function readBoardOrDesign(
  { challenge, stage }: Pick<JudgingRequest, 'challenge' | 'stage'>,
  folder: string,
  warn: (line: string) => void,
): { files: DesignFiles; drawn?: BoardDesign } {
  const text = readBoardText(folder, warn)
  if (text === null) return { files: readDesignFolder(folder, warn) }
  const kit = getKit(challenge)
  const drawn = buildBoardDesign(kit, parseBoard(text, kit), stage)
  return { files: drawn.files, drawn }
}

/** Returns the text of `board.json`, or null if the folder has none or has a design in code. */
function readBoardText(folder: string, warn: (line: string) => void): string | null {
  if (!statIfPresent(joinFolderPath(folder, boardFile))?.isFile()) return null
  if (statIfPresent(joinFolderPath(folder, systemFile))) {
    warn(
      `${boardFile} is ignored because the folder also has ${systemFile}. To judge the board, move it to its own folder.`,
    )
    return null
  }
  return readBoardFile(folder)
}

/** Returns the text of `board.json`, or null if the folder has none. */
export function readBoardFile(folder: string): string | null {
  const stats = statIfPresent(joinFolderPath(folder, boardFile))
  if (!stats?.isFile()) return null
  // A character takes at most three bytes.
  if (stats.size <= 3 * maxBoardLength) return readSourceText(folder, boardFile)
  const reason = `The file has ${stats.size} bytes, but the limit is ${maxBoardLength} characters. Correct the file.`
  throw new DesignError(boardFile, undefined, reason)
}

/**
 * Reads `system.ts`, the service files, and the modules that they import. Throws a
 * {@link UsageError} if the folder is not a design.
 */
export function readDesignFolder(folder: string, warn: (line: string) => void): DesignFiles {
  if (!statIfPresent(folder)?.isDirectory())
    throw new UsageError(`${folder} does not exist or is not a folder. Specify a design's folder.`)
  const isFile = (name: string) => statIfPresent(joinFolderPath(folder, name))?.isFile()
  for (const name of readdirSync(folder)) {
    const isMiscased = /^[^.].*\.ts$/i.test(name) && name !== name.toLowerCase()
    if (isMiscased) warn(describeMiscasedFile(name))
  }
  if (!isFile(systemFile)) {
    throw new UsageError(
      `${folder} is not a design because it has no ${systemFile} and no ${boardFile}. To create a design, use challenge start <id> DIR.`,
    )
  }
  const read = (file: string) => readSourceText(folder, file)
  const names = readdirSync(folder)
    .filter((name) => /^[^.].*\.ts$/.test(name) && !isTestOrDeclaration(name) && isFile(name))
    .sort()
  const services = Object.fromEntries(names.map((name) => [name, read(name)]))
  const modules = readModules(folder, services, read, (file) => file.startsWith('blocks/'))
  for (const warning of modules.warnings) warn(warning)
  return { ...services, ...modules.code }
}
