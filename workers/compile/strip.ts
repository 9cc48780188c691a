/** Strips TypeScript types and parses the result. Every remaining character keeps its position. */
import { createRequire } from 'node:module'
import { type Program, parse } from 'acorn'
import type { transformSync } from 'amaro'
import type { Problem } from '../../app/protocol/run.ts'
import { compileSparingly } from '../v8-flags.ts'
import { fenceIn, fenceReason } from './paste-errors.ts'
import { problemAt } from './source-file.ts'
import { parserProblem, place, stripperProblem } from './syntax-errors.ts'

/** The JavaScript text and its syntax tree, or a compile error. */
export type Stripped = { ok: true; text: string; tree: Program } | { ok: false; problem: Problem }

const require = createRequire(import.meta.url)
let transform = load()

/**
 * Loads the stripper with `require`, because an import would compile its WebAssembly before the V8
 * flags are set.
 */
function load(): typeof transformSync {
  compileSparingly()
  return (require('amaro') as { transformSync: typeof transformSync }).transformSync
}

/** Strips the types of a module and parses it. `topLevelAwait` is for services. */
export function strip(file: string, source: string, topLevelAwait: boolean): Stripped {
  // A parser accepts a Markdown fence as a chain of tagged templates, so fences are detected first.
  const fence = fenceIn(source)
  if (fence >= 0) return { ok: false, problem: place(file, source, fence, fenceReason) }
  let text: string
  try {
    text = transform(source, { mode: 'strip-only' }).code
  } catch (error) {
    const problem = stripperProblem(file, source, error)
    if (problem) return { ok: false, problem }
    reload()
    return { ok: false, problem: tooDeep(file) }
  }
  try {
    const tree = parse(text, {
      // The newest syntax that the oldest supported Node.js version can run.
      ecmaVersion: 2024,
      sourceType: 'module',
      allowAwaitOutsideFunction: topLevelAwait,
    })
    return { ok: true, text, tree }
  } catch (error) {
    const problem = parserProblem(file, text, error)
    return { ok: false, problem: problem ?? tooDeep(file) }
  }
}

/** Creates the error for code that overflows the stack of a recursive parser. */
export function tooDeep(file: string): Problem {
  const reason =
    'brackets or operators are nested too deeply to parse. Split the expression into smaller parts'
  return problemAt(file, 'syntax', 1, reason)
}

/** Reloads the stripper, because a WebAssembly module is unusable after a stack overflow. */
function reload(): void {
  for (const id of Object.keys(require.cache)) {
    if (/[\\/]amaro[\\/]/.test(id)) delete require.cache[id]
  }
  transform = load()
}
