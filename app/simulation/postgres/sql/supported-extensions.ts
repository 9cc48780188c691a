/** The extensions that a service can create, all of which ship with PostgreSQL. */

/** Extensions whose bundle has the same name as the extension. */
const standaloneExtensions =
  `amcheck bloom btree_gin btree_gist citext cube dict_int dict_xsyn file_fdw
  fuzzystrmatch hstore intarray isn lo ltree pageinspect pg_buffercache pg_freespacemap
  pg_logicalinspect pg_stat_statements pg_surgery pg_trgm pg_visibility pg_walinspect pgcrypto seg
  tablefunc tcn tsm_system_rows tsm_system_time unaccent uuid-ossp`.split(/\s+/)

/** Maps each extension to the bundles that it needs. */
export const pgExtensionBundles: ReadonlyMap<string, readonly string[]> = new Map<
  string,
  readonly string[]
>([
  ...standaloneExtensions.map((name) => [name, [name]] as const),
  ['earthdistance', ['cube', 'earthdistance']],
  ['pg_stash_advice', ['pg_plan_advice', 'pg_stash_advice']],
  ...['autoinc', 'insert_username', 'moddatetime', 'refint'].map(
    (name) => [name, ['spi']] as const,
  ),
])

/** The sorted names of all bundles. */
export const allPgExtensionBundles: readonly string[] = [
  ...new Set([...pgExtensionBundles.values()].flat()),
].sort()

// In source code, the quotes around a name may be escaped with backslashes.
const createExtensionPattern = /\bcreate\s+extension\s+(?:if\s+not\s+exists\s+)?\\?"?([\w-]+)/gi

/** Returns the sorted names of the bundles for the extensions that a service's code creates. */
export function findPgExtensionBundles(code: string): string[] {
  const bundles = new Set<string>()
  for (const [, name] of code.matchAll(createExtensionPattern)) {
    for (const bundle of pgExtensionBundles.get(name!.toLowerCase()) ?? []) bundles.add(bundle)
  }
  return [...bundles].sort()
}

const unavailablePattern = /^extension "(.+)" is not available$/

/** Returns a hint for an "extension is not available" error, or null for any other message. */
export function getPgExtensionHint(message: string): string | null {
  const [, name] = unavailablePattern.exec(message) ?? []
  if (name === undefined) return null
  if (pgExtensionBundles.has(name)) {
    return "extensions are loaded before the run, so write `create extension` and the name literally in the service's code"
  }
  return 'only extensions that ship with PostgreSQL are supported, such as pgcrypto, citext, hstore, and pg_trgm'
}
