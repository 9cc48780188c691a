/** Explains a divergence by the libraries that changed since the replay was recorded. */
import type { LibraryVersions } from '../../model/protocol/run-types.ts'

/** Returns null if every library that both runs use is unchanged. */
export function describeLibraryChanges(
  recorded: LibraryVersions = {},
  installed: LibraryVersions = {},
): string | null {
  const changes = Object.entries(installed)
    .filter(([name]) => Object.hasOwn(recorded, name))
    .map(([name, current]) => ({ name, current, previous: recorded[name]! }))
    // The hash also covers the library's dependencies and its instrumentation.
    .filter(
      ({ current, previous }) =>
        previous.version !== current.version || previous.hash !== current.hash,
    )
  if (changes.length === 0) return null
  if (changes.length > 1) {
    const names = changes.map(({ name }) => name).join(', ')
    return `This run was recorded with other versions or builds of these libraries: ${names}.`
  }
  const { name, current, previous } = changes[0]!
  const own =
    previous.version === current.version ? 'a different build of that version' : current.version
  return `This run was recorded with ${name} ${previous.version}, but this installation has ${own}.`
}
