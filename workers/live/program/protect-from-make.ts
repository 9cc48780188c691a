/**
 * Keeps a Makefile from replacing variables of the environment, as `include .env` would.
 *
 * A definition in `MAKEFLAGS` takes precedence over a Makefile, as one on the command line does.
 * The option `-e` would also disable assignments that the build needs, such as one to `PATH`.
 */

/** Returns the variables to add. Each definition refers to a copy, so no value needs escaping. */
export function protectFromMake(
  variables: Readonly<Record<string, string>>,
  names: Iterable<string>,
): Record<string, string> {
  const kept = [...new Set(names)].filter((name) => /^(?!MAKEFLAGS$)\w+$/.test(name))
  const definitions = kept.map((name) => String.raw`${name}=$$(value\ ORRERY_KEPT_${name})`)
  return {
    ...Object.fromEntries(kept.map((name) => [`ORRERY_KEPT_${name}`, variables[name]!])),
    MAKEFLAGS: [variables.MAKEFLAGS ?? '', ...definitions].join(' '),
  }
}
