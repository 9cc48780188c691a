import type { LabFileMap } from '../model/lab/lab-files.ts'

/** Returns `file:line` for each line whose text is not in the starting code. */
export function listNewLines(code: LabFileMap, start: LabFileMap): string[] {
  return Object.entries(code).flatMap(([file, text]) => {
    const known = new Set(start[file]?.split('\n').map((line) => line.trim()))
    return text.split('\n').flatMap((line, i) => (known.has(line.trim()) ? [] : `${file}:${i + 1}`))
  })
}
