/** Parses the participants and the messages of a Mermaid sequence diagram. */

export interface MessageSequence {
  readonly participants: readonly string[]
  /** `from` and `to` are indexes of participants. */
  readonly messages: readonly { from: number; to: number; label: string; dashed: boolean }[]
}

/** Returns null for another kind of diagram, or if a line cannot be drawn. */
export function parseMessageSequence(source: string): MessageSequence | null {
  const [head, ...lines] = source.trim().split(/(?<!\s)\s*\n\s*/)
  if (head !== 'sequenceDiagram') return null
  const labels = new Map<string, string>()
  const add = (id: string, label = labels.get(id) ?? id): number =>
    [...labels.set(id, label).keys()].indexOf(id)
  const messages = []
  for (const line of lines) {
    const [, id, name] = /^(?:participant|actor) (\w+)(?: as (.+))?$/.exec(line) ?? []
    const [, from, arrow, to, label] = /^(\w+) ?(--?)>> ?(\w+): *(.+)$/.exec(line) ?? []
    if (id) add(id, name)
    else if (label) messages.push({ from: add(from!), to: add(to!), label, dashed: arrow === '--' })
    else return null
  }
  return { participants: [...labels.values()], messages }
}
