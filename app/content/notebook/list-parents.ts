/** Returns the index of each section's parent, or -1. */
export function listParents(sections: readonly { readonly level: number }[]): number[] {
  const open: number[] = []
  return sections.map(({ level }, index) => {
    while (open.length > 0 && sections[open.at(-1)!]!.level >= level) open.pop()
    const parent = open.at(-1) ?? -1
    open.push(index)
    return parent
  })
}
