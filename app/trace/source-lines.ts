/**
 * Maps the `line` of a trace event to a file and a line. A service's own file uses its real line
 * numbers. Each module has a range in the upper half of the 16-bit column, which all services of a
 * run share. Lines are not part of the fingerprint.
 */

/** Encoded lines above this value belong to modules. */
export const moduleLineBase = 32_768
/** The largest value of the `line` column. */
export const maxEncodedLine = 65_535

/** Line `n` of the module is encoded as `offset + n`. */
export interface ModuleLineRange {
  /** The path within `services/`, such as `lib/retry.ts`. */
  readonly file: string
  readonly offset: number
  readonly lineCount: number
}

export interface SourceLocation {
  readonly file: string
  readonly line: number
}

/** Assigns consecutive ranges to modules, given their paths and texts, in the order of the paths. */
export function assignModuleLines(
  modules: Readonly<Record<string, string>>,
): readonly ModuleLineRange[] {
  let offset = moduleLineBase
  return Object.keys(modules)
    .sort()
    .map((file) => {
      const lineCount = modules[file]!.split(/\r\n?|[\n\u2028\u2029]/).length
      const range = { file, offset, lineCount }
      offset += lineCount
      return range
    })
}

/** Decodes a line that was recorded by `program`, such as `shop` or `shop@v2`. */
export function decodeSourceLine(
  ranges: readonly ModuleLineRange[],
  program: string,
  line: number,
): SourceLocation {
  const range = ranges.find(({ offset, lineCount }) => line > offset && line <= offset + lineCount)
  if (range === undefined) return { file: `${program}.ts`, line }
  return { file: range.file, line: line - range.offset }
}
