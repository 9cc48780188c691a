/** Rebuilds a lab from the files that a replay contains. Nothing here evaluates them. */
import { selectSystemFiles } from '../../model/lab/exercise-systems.ts'
import {
  isServiceCode,
  type LabFileMap,
  labSettingsFile,
  patternVariantId,
  resolveVariantFiles,
} from '../../model/lab/lab-files.ts'
import { isSupportFile } from '../../model/lab/support-files.ts'
import type { LabFiles } from '../../model/protocol/run-types.ts'
import type { Replay } from './replay-format.ts'

type EmbeddedCode = Pick<Replay, 'variant' | 'code' | 'files'>

/** Exercises and their patches contain solutions, so a replay never has them. */
export function isEmbeddablePath(path: string): boolean {
  if (path === 'exercises.ts' || path.startsWith('exercises/')) return false
  if (isServiceCode(path) || isSupportFile(path)) return true
  return path === labSettingsFile || /^[a-z][\w-]*\.ts$/i.test(path)
}

/** Returns whether a replay can run without its lab. */
export const hasEmbeddedLab = ({ files = {} }: Pick<Replay, 'files'>): boolean =>
  Object.hasOwn(files, 'lab.ts')

/** Returns the service files and modules that ran, as far as the replay contains them. */
function listRecordedCode({ variant, code, files = {} }: EmbeddedCode): LabFileMap {
  return (
    resolveVariantFiles(files, variant, code) ?? resolveVariantFiles(files, patternVariantId, code)!
  )
}

/**
 * Returns the files of a lab in which the replay's variant exists. The replay lacks each file that
 * its variant or an edit has replaced, so the replacement takes that place as well.
 */
export function assembleEmbeddedLab(replay: EmbeddedCode): LabFileMap {
  const { variant, files } = replay
  const code = Object.entries(listRecordedCode(replay))
  const folders = variant === patternVariantId ? ['services'] : ['services', variant]
  const placed = folders.flatMap((folder) =>
    code.map(([name, text]) => [`${folder}/${name}`, text]),
  )
  return { ...Object.fromEntries(placed), ...files }
}

/** Returns whether a lab still has every file that the replay contains. */
export function hasEmbeddedFiles({ files }: LabFiles, replay: EmbeddedCode): boolean {
  const definition = selectSystemFiles(files, replay.variant)
  const code = resolveVariantFiles(files, replay.variant, replay.code) ?? {}
  const definitionFiles = Object.entries(replay.files ?? {}).filter(
    ([path]) => !isServiceCode(path),
  )
  return (
    definitionFiles.every(([path, text]) => definition[path] === text) &&
    Object.entries(listRecordedCode(replay)).every(([name, text]) => code[name] === text)
  )
}
