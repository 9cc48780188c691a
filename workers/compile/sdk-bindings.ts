import type { Compiled } from '../../app/protocol/compiled-module.ts'
import { findQueryables } from './queryables.ts'
import type { Binding, Names } from './scopes.ts'

/** The bindings in a service that refer to the SDK. */
export interface Meaning {
  readonly names: Names
  /** Maps each import binding to its SDK name, regardless of its local alias. */
  readonly words: ReadonlyMap<Binding, string>
  readonly databases: ReadonlySet<Binding>
  readonly queryables: ReadonlySet<Binding>
}

export function meaningOf(imports: Compiled['imports'], names: Names): Meaning {
  const sdkNameByAlias = new Map(imports.map(({ name, as }) => [as, name]))
  const words = new Map<Binding, string>()
  for (const binding of names.declarationOf.values()) {
    const sdkName = binding.kind === 'import' ? sdkNameByAlias.get(binding.name) : undefined
    if (sdkName !== undefined) words.set(binding, sdkName)
  }
  const databases = new Set<Binding>()
  for (const [binding, sdkName] of words) if (sdkName === 'db') databases.add(binding)
  return { names, words, databases, queryables: findQueryables(names, databases) }
}
