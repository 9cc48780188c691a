/** Compiles learner TypeScript to JavaScript that a host can run, trace, and interrupt. */

import type { CompiledModule, CompileResult } from '../app/model/protocol/compiled-module.ts'
import type { ProbeLevel } from '../app/model/protocol/step-probes.ts'
import type { ModuleLineRange } from '../app/model/trace/source-lines.ts'
import { getStatementRange, hasTopLevelAwait } from './compile/ast-traversal.ts'
import { checkIdentifiers } from './compile/check-identifiers.ts'
import { extractLabLinks } from './compile/extract-lab-imports.ts'
import { extractModuleLinks } from './compile/extract-module-imports.ts'
import { convertSdkRequires } from './compile/extract-requires.ts'
import { instrumentSourceFile } from './compile/instrument.ts'
import { MeteringInstrumentation } from './compile/instrument-metering.ts'
import { ProbePlan } from './compile/probes/probe-plan.ts'
import {
  collectExports,
  extractSdkImports,
  rejectReassignedExports,
  stripServiceExports,
} from './compile/rewrite-imports-and-exports.ts'
import { analyzeScopes } from './compile/scopes.ts'
import { resolveSdkBindings } from './compile/sdk-bindings.ts'
import { type CompiledFileKind, SourceFile } from './compile/source-file.ts'
import {
  createNestingTooDeepProblem,
  type StripTypesResult,
  stripTypesAndParse,
} from './compile/strip-types.ts'

/**
 * Compiles a service file to the body of an async function and preserves its line numbers. The
 * function's parameters are the file's imports, the `$` variants of SDK functions, the guards, and
 * the virtual globals. An import can have an alias: `call as rpc` is passed as `rpc`, and calls to
 * it still become `$call(…)`.
 */
export function compileService(
  file: string,
  source: string,
  isMetered = false,
  probeLevel: ProbeLevel = false,
): CompileResult {
  return compile(file, source, 'service', 0, isMetered, probeLevel)
}

/**
 * Compiles a module that services import, in the same way as a service. The function resolves to an
 * array that contains the module's exports.
 */
export function compileImportedModule(
  file: string,
  source: string,
  { offset }: ModuleLineRange,
  isMetered = false,
  probeLevel: ProbeLevel = false,
): CompileResult {
  return compile(file, source, 'service', offset, isMetered, probeLevel)
}

/**
 * Compiles `lab.ts`, `checks.ts`, or `exercises.ts` to the body of a synchronous function and
 * preserves its line numbers. The function takes the file's imports and the guards, and returns the
 * file's exports as `{ default, … }`.
 */
export function compileLab(file: string, source: string): CompileResult {
  return compile(file, source, 'lab')
}

/** Recent files are compiled again with probes. No pass changes their trees. */
const recentTrees = new Map<string, StripTypesResult>()
const maxRecentTrees = 40

function parseService(file: string, source: string): StripTypesResult {
  let parsed = recentTrees.get(source) ?? stripTypesAndParse(file, source, true)
  if (parsed.ok) {
    const converted = convertSdkRequires(parsed.text, parsed.tree)
    if (converted !== parsed.text) parsed = stripTypesAndParse(file, converted, true)
  }
  if (parsed.ok) recentTrees.set(source, parsed)
  if (recentTrees.size > maxRecentTrees) recentTrees.delete(recentTrees.keys().next().value!)
  return parsed
}

/** `lineOffset` is 0 except in a module. */
function compile(
  file: string,
  source: string,
  kind: CompiledFileKind,
  lineOffset = 0,
  isMetered = false,
  probeLevel: ProbeLevel = false,
): CompileResult {
  const stripped =
    kind === 'service' ? parseService(file, source) : stripTypesAndParse(file, source, false)
  if (!stripped.ok) return stripped
  const sourceFile = new SourceFile(file, kind, stripped.text, stripped.tree)
  try {
    const module = emit(sourceFile, lineOffset, isMetered, probeLevel)
    const problem = sourceFile.getProblem()
    return problem ? { ok: false, problem, links: module.links ?? [] } : { ok: true, module }
  } catch (error) {
    // The passes are recursive, so deeply nested code overflows the stack. That is a compile error,
    // not an internal error.
    if (error instanceof RangeError)
      return { ok: false, problem: createNestingTooDeepProblem(file) }
    throw error
  }
}

function emit(
  sourceFile: SourceFile,
  lineOffset: number,
  isMetered: boolean,
  probeLevel: ProbeLevel,
): CompiledModule {
  const { file, kind, tree, edits, text } = sourceFile
  const names = analyzeScopes(tree)
  const isModule = lineOffset > 0
  const fileLinks = kind === 'service' ? extractModuleLinks(sourceFile, names, lineOffset) : null
  const linked = fileLinks !== null && (isModule || fileLinks.links.length > 0) ? fileLinks : null
  checkIdentifiers(sourceFile, names, linked?.globals)
  const imports = extractSdkImports(sourceFile)
  const links = kind === 'lab' ? extractLabLinks(sourceFile, names) : (linked?.links ?? [])
  let end = ''
  if (kind === 'lab') end = `;return${collectExports(sourceFile)}`
  else if (isModule) {
    rejectReassignedExports(sourceFile, names)
    end = `;return[${collectExports(sourceFile, linked!.reexports)}]`
  } else stripServiceExports(sourceFile)
  const bindings = kind === 'service' ? resolveSdkBindings(imports, names) : null
  const metering = isMetered ? new MeteringInstrumentation(sourceFile, names) : null
  const probes = probeLevel ? new ProbePlan(sourceFile, names, probeLevel === 'origins') : null
  instrumentSourceFile(
    sourceFile,
    bindings,
    linked && { kind: 'learner', lineOffset },
    metering,
    probes,
  )
  if (text.startsWith('#!')) edits.update(0, 2, '//')
  // The enclosing block lets a file declare names that are also parameters of its function, such as
  // `Date`.
  const range = getStatementRange(tree)
  if (range) {
    const { before = '', after = '' } = probes?.getFrameWrapper(tree) ?? {}
    edits.prependRight(range.start, `${before}{`)
    edits.appendLeft(range.end, `${end}}${after}`)
  }
  return {
    file,
    code: edits.toString(),
    imports,
    ...((isModule || links.length > 0) && { links }),
    ...(isModule && { isSynchronous: !hasTopLevelAwait(tree), isCommonJs: linked!.isCommonJs }),
    ...(probes && { probes: probes.table }),
    ...(isMetered && { isMetered }),
    ...(kind === 'lab' && { isLabFile: true }),
  }
}
