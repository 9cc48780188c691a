import type { CompileResult } from '../../app/model/protocol/compiled-module.ts'
import {
  type ModuleLineRange,
  maxEncodedLine,
  moduleLineBase,
} from '../../app/model/trace/source-lines.ts'
import { createCompileProblem } from './source-file.ts'

/** Refuses a module whose lines a trace cannot number. The problem names the longest module. */
export function checkLineLimit(
  { offset, lineCount }: ModuleLineRange,
  all: readonly ModuleLineRange[],
): CompileResult | null {
  if (offset + lineCount <= maxEncodedLine) return null
  const longest = all.reduce((a, b) => (b.lineCount > a.lineCount ? b : a))
  const format = (count: number): string => count.toLocaleString('en-US')
  const reason =
    `this file has ${format(longest.lineCount)} lines, but the modules of a lab can have at ` +
    `most ${format(maxEncodedLine - moduleLineBase)} lines in total. Shorten it, or remove the ` +
    'modules that you do not need'
  return { ok: false, problem: createCompileProblem(longest.file, 'import', 1, reason) }
}
