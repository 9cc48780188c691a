/** Instruments the bundle of an npm package. This happens at build time. */
import { createHash } from 'node:crypto'
import { parse } from 'acorn'
import { libraryLinkedGlobals } from '../../app/model/protocol/builtin-modules.ts'
import type { CompiledLibrary, ModuleLink } from '../../app/model/protocol/compiled-module.ts'
import { compilerReservedNames, linkedReservedNames } from './check-identifiers.ts'
import { instrumentSourceFile } from './instrument.ts'
import { analyzeScopes } from './scopes.ts'
import { resolveSdkBindings } from './sdk-bindings.ts'
import { SourceFile } from './source-file.ts'

/**
 * `bundle` is CommonJS code that exports one loader function for each specifier. Unavailable
 * globals are not rejected, because most uses of them are feature tests.
 */
export function compileLibrary(
  description: Omit<CompiledLibrary, 'module' | 'hash'>,
  bundle: string,
): CompiledLibrary {
  const text = `(require)=>{const module={exports:{}},{exports}=module;${bundle}\nreturn module.exports}`
  const tree = parse(text, { ecmaVersion: 2026, sourceType: 'script' })
  const sourceFile = new SourceFile(`${description.name}.js`, 'service', text, tree)
  const names = analyzeScopes(tree)
  for (const { name } of names.declarationOf.keys()) {
    if (compilerReservedNames.has(name) || linkedReservedNames.has(name)) {
      throw new Error(`${description.name} declares ${name}, which the compiler reserves.`)
    }
  }
  const links: ModuleLink[] = []
  for (const as of new Set(names.free.map(({ name }) => name))) {
    const global = libraryLinkedGlobals.get(as)
    if (global === undefined || description.specifiers.includes(global.from)) continue
    links.push({
      from: global.from,
      bindings: [{ name: global.name, as }],
      line: 0,
      encodedLine: 0,
    })
  }
  instrumentSourceFile(sourceFile, resolveSdkBindings([], names), { kind: 'library' })
  const problem = sourceFile.getProblem()
  if (problem !== null) throw new Error(problem.message)
  const code = `return ${sourceFile.edits.toString()}`
  return {
    ...description,
    hash: createHash('sha256').update(code).digest('hex').slice(0, 16),
    requires: [...new Set([...description.requires, ...links.map(({ from }) => from)])].sort(),
    module: { file: sourceFile.file, code, imports: [], links },
  }
}
