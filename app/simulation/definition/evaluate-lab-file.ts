/** Evaluates `lab.ts`, `checks.ts`, `exercises.ts`, or a patch, and supplies its imports. */
import type { CompiledModule, ModuleFunctionFactory } from '../../model/protocol/compiled-module.ts'
import type { RunProblem } from '../../model/protocol/run-types.ts'
import { exponentiate } from '../math/power.ts'
import { trackBuiltinWrite } from '../platform/globals/builtin-isolation.ts'
import { countLabLoopIteration } from '../platform/loop-budget.ts'
import { labDefinitionBuilders } from './lab-builders.ts'

/** The exports of a lab file by name, including `default`. */
export type LabFileExports = Readonly<Record<string, unknown>>

/** Returns a problem for the first imported name that its file does not export, or null. */
export function findMissingImport(
  { file, links = [] }: CompiledModule,
  evaluated: Readonly<Record<string, LabFileExports>>,
): RunProblem | null {
  for (const { from, bindings, line } of links) {
    const missing = bindings.find(
      ({ name }) => name !== '*' && !Object.hasOwn(evaluated[from]!, name),
    )
    if (missing === undefined) continue
    const advice = from.endsWith('.patch')
      ? `Use a default import, such as \`import ${missing.as} from './${from}'\``
      : 'Add `export` to its declaration'
    const message = `${file}, line ${line}: ${from} has no export named \`${missing.name}\`. ${advice}.`
    return { code: 'import', message, file, line }
  }
  return null
}

/** `evaluated` must contain the exports of every file that the module imports. */
export function evaluateLabFile(
  module: CompiledModule,
  evaluated: Readonly<Record<string, LabFileExports>>,
  makeFunction: ModuleFunctionFactory,
): LabFileExports {
  const names = ['$t', '$b', '$$pow', ...module.imports.map((binding) => binding.as)]
  const values: unknown[] = [
    countLabLoopIteration,
    trackBuiltinWrite,
    exponentiate,
    ...module.imports.map((binding) => labDefinitionBuilders[binding.name]),
  ]
  for (const { from, bindings } of module.links ?? []) {
    const exports = evaluated[from]!
    for (const { name, as } of bindings) {
      names.push(as)
      values.push(name === '*' ? exports : exports[name])
    }
  }
  // A file without statements returns nothing.
  return (makeFunction(module, names)(...values) ?? {}) as LabFileExports
}
