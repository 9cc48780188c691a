/** Extensions that a service can create: those that come with Postgres itself. */

/** Each in a bundle of its own name. */
const alone = `amcheck bloom btree_gin btree_gist citext cube dict_int dict_xsyn file_fdw
  fuzzystrmatch hstore intarray isn lo ltree pageinspect pg_buffercache pg_freespacemap
  pg_logicalinspect pg_stat_statements pg_surgery pg_trgm pg_visibility pg_walinspect pgcrypto seg
  tablefunc tcn tsm_system_rows tsm_system_time unaccent uuid-ossp`.split(/\s+/)

/** Extension → the bundles it needs. */
export const extensionBundles: ReadonlyMap<string, readonly string[]> = new Map<
  string,
  readonly string[]
>([
  ...alone.map((name) => [name, [name]] as const),
  ['earthdistance', ['cube', 'earthdistance']],
  ...['autoinc', 'insert_username', 'moddatetime', 'refint'].map(
    (name) => [name, ['spi']] as const,
  ),
])

// In code a name's quotes may stand behind backslashes.
const created = /\bcreate\s+extension\s+(?:if\s+not\s+exists\s+)?\\?"?([\w-]+)/gi

/** Bundles of the extensions that a service's code creates, in the order of their names. */
export function bundlesIn(code: string): string[] {
  const found = new Set<string>()
  for (const [, name] of code.matchAll(created)) {
    for (const bundle of extensionBundles.get(name!.toLowerCase()) ?? []) found.add(bundle)
  }
  return [...found].sort()
}

const missing = /^extension "(.+)" is not available$/

/** What to do about an extension that Postgres does not find; null for any other message. */
export function extensionAdvice(message: string): string | null {
  const [, name] = missing.exec(message) ?? []
  if (name === undefined) return null
  if (extensionBundles.has(name)) {
    return "it is made ready before the run where it is named in the service's code: write out `create extension` with its name"
  }
  return "only Postgres' own extensions are here, such as pgcrypto, citext, hstore and pg_trgm"
}
