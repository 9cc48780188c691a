/** Compiles learner TypeScript to JavaScript that a host can run, trace, and interrupt. */
import type { CompiledModule, CompileResult } from '../app/protocol/compiled-module.ts'
import { getStatementRange } from './compile/ast.ts'
import { checkIdentifiers } from './compile/check-names.ts'
import { instrumentSourceFile } from './compile/instrument.ts'
import { collectLabExports, extractSdkImports, stripServiceExports } from './compile/modules.ts'
import { analyzeScopes } from './compile/scopes.ts'
import { resolveSdkBindings } from './compile/sdk-bindings.ts'
import { type CompiledFileKind, SourceFile } from './compile/source-file.ts'
import { createNestingTooDeepProblem, stripTypesAndParse } from './compile/strip-types.ts'

/**
 * Compiles a service file to the body of an async function and preserves its line numbers. The
 * function's parameters are the file's imports, the `$` variants of SDK functions, the guards, and
 * the virtual globals. An import can have an alias: `call as rpc` is passed as `rpc`, and calls to
 * it still become `$call(…)`.
 */
export function compileService(file: string, source: string): CompileResult {
  return compile(file, source, 'service')
}

/**
 * Compiles `lab.ts`, `checks.ts`, or `exercises.ts` to the body of a synchronous function and
 * preserves its line numbers. The function takes the file's imports and the guards, and returns the
 * file's exports as `{ default, … }`.
 */
export function compileLab(file: string, source: string): CompileResult {
  return compile(file, source, 'lab')
}

function compile(file: string, source: string, kind: CompiledFileKind): CompileResult {
  const stripped = stripTypesAndParse(file, source, kind === 'service')
  if (!stripped.ok) return stripped
  const sourceFile = new SourceFile(file, kind, stripped.text, stripped.tree)
  try {
    const module = emit(sourceFile)
    const problem = sourceFile.firstProblem()
    return problem ? { ok: false, problem } : { ok: true, module }
  } catch (error) {
    // The passes are recursive, so deeply nested code overflows the stack. That is a compile error,
    // not an internal error.
    if (error instanceof RangeError)
      return { ok: false, problem: createNestingTooDeepProblem(file) }
    throw error
  }
}

function emit(sourceFile: SourceFile): CompiledModule {
  const { file, kind, tree, edits, text } = sourceFile
  const names = analyzeScopes(tree)
  checkIdentifiers(sourceFile, names)
  const imports = extractSdkImports(sourceFile)
  let end = ''
  if (kind === 'lab') end = collectLabExports(sourceFile)
  else stripServiceExports(sourceFile)
  instrumentSourceFile(sourceFile, kind === 'service' ? resolveSdkBindings(imports, names) : null)
  if (text.startsWith('#!')) edits.update(0, 2, '//')
  // The enclosing block lets a file declare names that are also parameters of its function, such as
  // `Date`.
  const range = getStatementRange(tree)
  if (range) {
    edits.prependRight(range.start, '{')
    edits.appendLeft(range.end, `${end}}`)
  }
  return { file, code: edits.toString(), imports }
}
