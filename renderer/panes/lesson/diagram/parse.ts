/** Parses the subset of Mermaid that lessons use: flowcharts and state diagrams. */

export type DiagramNodeShape = 'box' | 'round' | 'store' | 'choice' | 'point'
export interface DiagramNode {
  readonly id: string
  label: string
  shape: DiagramNodeShape
  /** The ID of the subgraph that contains the node. */
  group: string | null
}
export interface DiagramEdge {
  readonly from: string
  readonly to: string
  readonly label: string
  readonly dashed: boolean
  /** True if the edge has no arrowhead. */
  readonly plain: boolean
}
/** A parsed diagram. `across` is true if it flows horizontally. */
export interface DiagramGraph {
  readonly across: boolean
  readonly nodes: readonly DiagramNode[]
  readonly edges: readonly DiagramEdge[]
  readonly groups: readonly { readonly id: string; readonly label: string }[]
}

const shapes: readonly [open: string, close: string, shape: DiagramNodeShape][] = [
  ['[(', ')]', 'store'],
  ['((', '))', 'round'],
  ['([', '])', 'round'],
  ['[', ']', 'box'],
  ['(', ')', 'round'],
  ['{', '}', 'choice'],
]

/** Returns null for an unsupported diagram type. */
export function parseMermaidDiagram(source: string): DiagramGraph | null {
  const lines = source
    .split('\n')
    .map((line) => line.replace(/%%.*$/, '').trim())
    .filter((line) => line !== '')
  const head = lines.shift() ?? ''
  const flow = /^(?:flowchart|graph)\s*(LR|RL|TD|TB|BT)?/.exec(head)
  if (flow) return new DiagramParser(/LR|RL/.test(flow[1] ?? '')).flow(lines)
  return /^stateDiagram/.test(head) ? new DiagramParser(false).states(lines) : null
}

class DiagramParser {
  #across: boolean
  readonly #nodes = new Map<string, DiagramNode>()
  readonly #edges: DiagramEdge[] = []
  readonly #groups: { id: string; label: string }[] = []
  readonly #groupStack: string[] = []

  constructor(across: boolean) {
    this.#across = across
  }

  flow(lines: readonly string[]): DiagramGraph {
    for (const line of lines) {
      const group =
        /^subgraph\s+([\w-]+)\s*(?:\[(.*)\])?$/.exec(line) ?? /^subgraph\s+(.+)$/.exec(line)
      const direction = /^direction\s+(\w+)$/.exec(line)
      if (group) this.#openGroup(group[1]!, group[2] ?? group[1]!)
      else if (line === 'end') this.#groupStack.pop()
      else if (direction) this.#across = /LR|RL/.test(direction[1]!)
      else if (!/^(?:classDef|class|style|linkStyle|click)\b/.test(line)) this.#parseChain(line)
    }
    return this.#toGraph()
  }

  states(lines: readonly string[]): DiagramGraph {
    for (const line of lines) {
      const arrow = /^(.+?)\s*-->\s*([^:]+?)\s*(?::\s*(.*))?$/.exec(line)
      const named = /^state\s+"(.+)"\s+as\s+([\w-]+)$/.exec(line)
      const direction = /^direction\s+(\w+)$/.exec(line)
      if (arrow) {
        const [, from = '', to = '', label = ''] = arrow
        this.#addEdge(this.#addState(from, 'start'), this.#addState(to, 'end'), label, '-->')
      } else if (named) this.#getOrAddNode(named[2]!).label = named[1]!
      else if (direction) this.#across = /LR|RL/.test(direction[1]!)
    }
    return this.#toGraph()
  }

  #toGraph(): DiagramGraph {
    return {
      across: this.#across,
      nodes: [...this.#nodes.values()],
      edges: this.#edges,
      groups: this.#groups,
    }
  }

  #openGroup(id: string, label: string): void {
    this.#groups.push({ id, label: unquote(label) })
    this.#groupStack.push(id)
  }

  #addState(name: string, end: 'start' | 'end'): string {
    const id = name.trim()
    if (id !== '[*]') {
      const node = this.#getOrAddNode(id)
      if (node.shape === 'box') node.shape = 'round'
      return node.id
    }
    const point = this.#getOrAddNode(`[*] ${end}`)
    point.label = ''
    point.shape = 'point'
    return point.id
  }

  #getOrAddNode(id: string): DiagramNode {
    const existing = this.#nodes.get(id)
    if (existing) return existing
    const label = id.replace(/_/g, ' ')
    const node: DiagramNode = { id, label, shape: 'box', group: this.#groupStack.at(-1) ?? null }
    this.#nodes.set(id, node)
    return node
  }

  /** Parses a line such as `a[Label] -->|label| b & c --> d`. */
  #parseChain(line: string): void {
    const arrow =
      /\s*(<?(?:-{2,}|={2,}|-\.+-?)(?:\s+[^|>-][^>]*?\s+(?:-{2,}|\.-|={2,}))?[>xo]?)\s*(?:\|([^|]*)\|)?\s*/g
    const parts: string[] = []
    const arrows: { mark: string; label: string }[] = []
    let from = 0
    for (const match of line.matchAll(arrow)) {
      parts.push(line.slice(from, match.index))
      const inside = /^<?-[-.]\s*([^>]*?)\s+[-.]+/.exec(match[1]!)?.[1] ?? ''
      arrows.push({ mark: match[1]!, label: match[2] ?? inside })
      from = match.index + match[0].length
    }
    parts.push(line.slice(from))
    const ids = parts.map((part) => part.split('&').map((text) => this.#parseNode(text.trim())))
    for (const [index, { mark, label }] of arrows.entries()) {
      for (const a of ids[index]!)
        for (const b of ids[index + 1] ?? []) this.#addEdge(a, b, label, mark)
    }
  }

  /** Parses a node reference with an optional shape and label, and returns its ID. */
  #parseNode(text: string): string {
    const id = /^[\w.-]+/.exec(text)?.[0] ?? text
    const node = this.#getOrAddNode(id)
    const rest = text.slice(id.length).trim()
    const shaped = shapes.find(([open, close]) => rest.startsWith(open) && rest.endsWith(close))
    if (shaped) {
      const [open, close, shape] = shaped
      node.label = unquote(rest.slice(open.length, -close.length))
      node.shape = shape
    }
    return id
  }

  #addEdge(from: string, to: string, label: string, mark: string): void {
    if (from === '' || to === '') return
    this.#edges.push({
      from,
      to,
      label: unquote(label),
      dashed: mark.includes('.'),
      plain: !/[>xo]$/.test(mark),
    })
  }
}

function unquote(text: string): string {
  return text
    .trim()
    .replace(/^"(.*)"$/, '$1')
    .replace(/<br\s*\/?>/g, ' ')
}
