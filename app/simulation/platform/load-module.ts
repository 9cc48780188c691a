/** Turns a compiled service module into a function that takes its SDK bindings as arguments. */
import type { CompiledModule, ModuleFunctionFactory } from '../../model/protocol/compiled-module.ts'
import {
  coroutineFunctionNames,
  instrumentationHookNames,
  lineTrackedFunctionNames,
  linkedGuardNames,
  meteringHookName,
  stepHooksBinding,
} from '../../model/protocol/compiled-module.ts'
import { listSdkNames } from '../../model/sdk/manifest.ts'

/** The names that are available to every service without an import. */
export const serviceGlobalNames: readonly string[] = [
  ...lineTrackedFunctionNames.map((name) => `$${name}`),
  ...coroutineFunctionNames.map((name) => `$$${name}`),
  ...instrumentationHookNames,
  ...listSdkNames({ scope: 'global' }),
]

/**
 * A service module as a function, and the names of the SDK bindings to pass to it. The bindings of
 * the module's links follow those.
 */
export interface LoadedServiceModule {
  readonly run: (...sdkValues: unknown[]) => unknown
  readonly sdkNames: readonly string[]
}
const cache = new WeakMap<CompiledModule, LoadedServiceModule>()

/**
 * Returns a module's function, which is created once per realm. Ambient names that the code does
 * not mention are omitted.
 */
export function loadServiceModule(
  module: CompiledModule,
  makeFunction: ModuleFunctionFactory,
): LoadedServiceModule {
  let cached = cache.get(module)
  if (cached === undefined) {
    const { imports, code, links } = module
    // A Unicode escape in an identifier could hide a use of the name.
    const isMentioned = (name: string) => code.includes(name) || code.includes('\\u')
    const linkedAliases = (links ?? []).flatMap(({ bindings }) => bindings.map(({ as }) => as))
    const aliases = imports.map((binding) => binding.as)
    // An import can shadow a global, as in `import { setTimeout } from 'node:timers/promises'`.
    const usedAmbient = [...serviceGlobalNames, ...(links ? linkedGuardNames : [])].filter(
      (name) => isMentioned(name) && !linkedAliases.includes(name) && !aliases.includes(name),
    )
    if (module.isMetered) usedAmbient.push(meteringHookName)
    const sdkValues = [...imports.map((binding) => binding.name), ...usedAmbient]
    if (module.probes !== undefined) {
      usedAmbient.push(module.probes.hookName)
      sdkValues.push(stepHooksBinding)
    }
    const run = makeFunction(module, [...aliases, ...usedAmbient, ...linkedAliases])
    cached = { run, sdkNames: sdkValues }
    cache.set(module, cached)
  }
  return cached
}
