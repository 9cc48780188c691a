import { listParents } from './list-parents.ts'
import type { TextSection } from './split-sections.ts'

/** Returns several keys for each section, with the most specific first. */
function listKeys(sections: readonly TextSection[]): string[][] {
  const parents = listParents(sections)
  return sections.map(({ heading, markdown }, index) => {
    const [path, text] = [`${sections[parents[index]!]?.heading}\n${heading}`, markdown.trim()]
    return [`${path}\n${text}`, text, path, heading]
  })
}

/**
 * Returns, for each section of an edited file, its index before the edit, or -1 if it is new. A
 * section is the same if it has kept its text or its heading, or else both of its neighbors.
 */
export function followSections(
  before: readonly TextSection[],
  after: readonly TextSection[],
): number[] {
  const origins = after.map(() => -1)
  const unused = new Set(before.keys())
  const [oldKeys, newKeys] = [listKeys(before), listKeys(after)]
  for (const kind of newKeys[0]?.keys() ?? []) {
    const candidates = new Map<string, number[]>()
    for (const index of [...unused].reverse()) {
      const key = oldKeys[index]![kind]!
      if (key !== '' && !candidates.get(key)?.push(index)) candidates.set(key, [index])
    }
    for (const [index, keys] of newKeys.entries()) {
      if (origins[index] === -1) origins[index] = candidates.get(keys[kind]!)?.pop() ?? -1
      unused.delete(origins[index]!)
    }
  }
  return origins.map((origin, index) => {
    if (origin >= 0 || origins[index - 1] === -1) return origin
    const between = (origins[index - 1] ?? -1) + 1
    return unused.has(between) && (origins[index + 1] ?? before.length) === between + 1
      ? between
      : -1
  })
}
