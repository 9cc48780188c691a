/**
 * Strips TypeScript types and parses the result. Every remaining character keeps its position. A
 * file with enums, namespaces, or parameter properties is compiled and keeps only its lines.
 */
import { createRequire } from 'node:module'
import { type Program, parse } from 'acorn'
import type { transformSync } from 'amaro'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import { setWasmFlags } from '../v8-flags.ts'
import { findMarkdownFence, markdownFenceMessage } from './pasted-code-errors.ts'
import { createSourceLineFinder, retainSourceLines } from './retain-lines.ts'
import { createCompileProblem } from './source-file.ts'
import {
  convertJsParserError,
  convertTypeStripperError,
  createSyntaxProblem,
} from './syntax-errors.ts'

/** The JavaScript text and its syntax tree, or a compile error. */
export type StripTypesResult =
  { ok: true; text: string; tree: Program } | { ok: false; problem: RunProblem }

const require = createRequire(import.meta.url)
let loaded: typeof transformSync | null = null

/** Most commands compile nothing in their own process, so the stripper loads on demand. */
const transform: typeof transformSync = (source, options) => {
  loaded ??= load()
  return loaded(source, options)
}

/**
 * Loads the stripper with `require`, because an import would compile its WebAssembly before the V8
 * flags are set.
 */
function load(): typeof transformSync {
  setWasmFlags()
  return (require('amaro') as { transformSync: typeof transformSync }).transformSync
}

/** Strips the types of a module and parses it. `topLevelAwait` is for services. */
export function stripTypesAndParse(
  file: string,
  source: string,
  topLevelAwait: boolean,
): StripTypesResult {
  // A parser accepts a Markdown fence as a chain of tagged templates, so fences are detected first.
  const fence = findMarkdownFence(source)
  if (fence >= 0)
    return { ok: false, problem: createSyntaxProblem(file, source, fence, markdownFenceMessage) }
  let text: string
  try {
    const converted = convertToJavaScript(file, source)
    if (typeof converted !== 'string') return { ok: false, problem: converted }
    text = converted
  } catch (error) {
    const problem = convertTypeStripperError(file, source, error, canParse)
    if (problem) return { ok: false, problem }
    reload()
    return { ok: false, problem: createNestingTooDeepProblem(file) }
  }
  try {
    const tree = parse(text, {
      ecmaVersion: 2026,
      sourceType: 'module',
      allowAwaitOutsideFunction: topLevelAwait,
    })
    return { ok: true, text, tree }
  } catch (error) {
    const problem = convertJsParserError(file, text, error)
    return { ok: false, problem: problem ?? createNestingTooDeepProblem(file) }
  }
}

function canParse(source: string): boolean {
  try {
    transform(source, { mode: 'transform' })
    return true
  } catch (error) {
    // Only a stack overflow has no code.
    if ((error as { code?: string }).code === undefined) reload()
    return false
  }
}

const syntaxThatGeneratesCode = /enum|namespace declaration|parameter property/

/** Throws the errors of the type stripper. */
function convertToJavaScript(file: string, source: string): string | RunProblem {
  try {
    return transform(source, { mode: 'strip-only' }).code
  } catch (error) {
    const { code, message } = error as { code?: string; message?: string }
    if (code !== 'UnsupportedSyntax' || !syntaxThatGeneratesCode.test(message ?? '')) throw error
  }
  const { code, map } = transform(source, { mode: 'transform', sourceMap: true })
  const findSourceLine = createSourceLineFinder(map!)
  try {
    return retainSourceLines(code, findSourceLine)
  } catch (error) {
    const problem = convertJsParserError(file, code, error)
    if (problem === null) return createNestingTooDeepProblem(file)
    // The problem refers to the generated code, in which a decorator's `@` has no mapping.
    const line = findSourceLine(problem.line!, problem.column!) ?? 1
    const message = problem.message.replace(/, line \d+:/, `, line ${line}:`)
    return { code: problem.code, message, file, line }
  }
}

/** Creates the error for code that overflows the stack of a recursive parser. */
export function createNestingTooDeepProblem(file: string): RunProblem {
  const reason =
    'brackets or operators are nested too deeply to parse. Split the expression into smaller parts'
  return createCompileProblem(file, 'syntax', 1, reason)
}

/** Reloads the stripper, because a WebAssembly module is unusable after a stack overflow. */
function reload(): void {
  for (const id of Object.keys(require.cache)) {
    if (/[\\/]amaro[\\/.]/.test(id)) delete require.cache[id]
  }
  loaded = load()
}
