import type { Compiled } from '../../app/protocol/compiled-module.ts'
import { findQueryables } from './queryables.ts'
import type { Binding, Names } from './scopes.ts'

/** What the identifiers of a service mean, as far as calls of the SDK go. */
export interface Meaning {
  readonly names: Names
  /** Imported words, whatever the file calls them. */
  readonly words: ReadonlyMap<Binding, string>
  readonly databases: ReadonlySet<Binding>
  readonly queryables: ReadonlySet<Binding>
}

/** Reads it off the file's imports and names. */
export function meaningOf(imports: Compiled['imports'], names: Names): Meaning {
  const wordOf = new Map(imports.map(({ name, as }) => [as, name]))
  const words = new Map<Binding, string>()
  for (const binding of names.declarationOf.values()) {
    const word = binding.kind === 'import' ? wordOf.get(binding.name) : undefined
    if (word !== undefined) words.set(binding, word)
  }
  const databases = new Set<Binding>()
  for (const [binding, word] of words) if (word === 'db') databases.add(binding)
  return { names, words, databases, queryables: findQueryables(names, databases) }
}
