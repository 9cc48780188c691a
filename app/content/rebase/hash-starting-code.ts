/** Identifies starting code without regard to its comments and formatting. */
import { hashText } from '../../analysis/formats/text-hash.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import {
  type EditableExercise,
  resolveStartingCode,
} from '../../simulation/judging/exercise/exercise-files.ts'
import { normalizeCode } from './normalize-code.ts'

/** The hash of each file, by its name. */
export type FileHashes = Readonly<Record<string, string>>

/** Users' data folders contain these hashes, so the result must never change. */
export const hashCode = (source: string): string => hashText(normalizeCode(source))

export function combineFileHashes(hashes: FileHashes): string {
  const lines = Object.entries(hashes).map(([file, hash]) => `${file} ${hash}`)
  return hashText(lines.sort().join('\n'))
}

/** Hashes the files that an exercise lets the learner edit. Throws if it does not match the lab. */
export function hashStartingCode(lab: LabFileMap, exercise: EditableExercise): string {
  const { files } = resolveStartingCode(lab, exercise)
  const hashes = exercise.editable.map((name) => [name, hashCode(files[name]!)])
  return combineFileHashes(Object.fromEntries(hashes))
}
