/** From a learner's TypeScript to code that a host can run, watch and stop. */
import type { Compiled, CompileResult } from '../app/protocol/compiled-module.ts'
import { extent } from './compile/ast.ts'
import { checkNames } from './compile/check-names.ts'
import { collectExports, dropExports, takeImports } from './compile/modules.ts'
import { rewrite } from './compile/rewrite.ts'
import { resolveNames } from './compile/scopes.ts'
import { meaningOf } from './compile/sdk-bindings.ts'
import { Draft, type FileKind } from './compile/source-file.ts'
import { strip, tooDeep } from './compile/strip.ts'

/**
 * Compiles a service file to the body of an async function, line for line, whose parameters are
 * its imports, all `$` twins and guards, and the run's globals. An imported word may be renamed:
 * `call as rpc` is passed as `rpc`, and a call of it becomes `$call(…)` all the same.
 */
export function compileService(file: string, source: string): CompileResult {
  return compile(file, source, 'service')
}

/**
 * Compiles `lab.ts`, `checks.ts` or `exercises.ts` to the body of a plain function, line for line,
 * whose parameters are its imports and the guards, and which returns the file's exports:
 * `{ default, … }`.
 */
export function compileLab(file: string, source: string): CompileResult {
  return compile(file, source, 'lab')
}

function compile(file: string, source: string, kind: FileKind): CompileResult {
  const stripped = strip(file, source, kind === 'service')
  if (!stripped.ok) return stripped
  const draft = new Draft(file, kind, stripped.text, stripped.tree)
  try {
    const module = emit(draft)
    const problem = draft.firstProblem()
    return problem ? { ok: false, problem } : { ok: true, module }
  } catch (error) {
    // The passes below recurse, so code nested beyond the stack ends here: it is the learner's.
    if (error instanceof RangeError) return { ok: false, problem: tooDeep(file) }
    throw error
  }
}

function emit(draft: Draft): Compiled {
  const { file, kind, tree, edits, text } = draft
  const names = resolveNames(tree)
  checkNames(draft, names)
  const imports = takeImports(draft)
  let end = ''
  if (kind === 'lab') end = collectExports(draft)
  else dropExports(draft)
  rewrite(draft, kind === 'service' ? meaningOf(imports, names) : null)
  if (text.startsWith('#!')) edits.update(0, 2, '//')
  // A block, so that a file may declare names that its function has as parameters, like `Date`.
  const around = extent(tree)
  if (around) {
    edits.prependRight(around.start, '{')
    edits.appendLeft(around.end, `${end}}`)
  }
  return { file, code: edits.toString(), imports }
}
