/** Assigns each node of a design to a tier, so that most calls lead away from the users. */
import type { DesignGraph, DesignNode } from './design-graph.ts'

const entryTier = 2
/** A tier is full at about this many rows and headings. */
const maxTierLines = 11

/** Returns the tier of each node by its ID. Tiers are numbered from 0 without gaps. */
export function rankNodes({ entry, nodes, links }: DesignGraph): Map<string, number> {
  const groups = new Map(nodes.map(({ id, group }) => [id, group]))
  const getFixedTier = ({ id, kind }: DesignNode): number | undefined => {
    if (kind === 'users' || kind === 'balancer') return Number(kind === 'balancer')
    return id === entry || kind === 'cdn' ? entryTier : undefined
  }
  const fixed = new Map(nodes.map((node) => [node.group, getFixedTier(node)]))
  const listCallees = (group: string) =>
    links
      .filter(({ from }) => groups.get(from) === group)
      .map(({ to }) => groups.get(to)!)
      .filter((callee) => fixed.get(callee) === undefined)
  // A depth-first search yields a topological order in which only calls that close a cycle go back.
  const visited = new Set<string>()
  const order: string[] = []
  const visit = (group: string): void => {
    if (visited.has(group)) return
    visited.add(group)
    for (const callee of listCallees(group)) visit(callee)
    order.unshift(group)
  }
  for (const group of [groups.get(entry)!, ...groups.values()]) visit(group)
  const tiers = new Map(order.map((group) => [group, fixed.get(group) ?? entryTier + 1]))
  for (const [index, group] of order.entries()) {
    for (const callee of listCallees(group)) {
      if (order.indexOf(callee) > index)
        tiers.set(callee, Math.max(tiers.get(callee)!, tiers.get(group)! + 1))
    }
  }
  const isLinked = (group: string) =>
    links.some(({ from, to }) => groups.get(from) === group || groups.get(to) === group)
  const unlinked = [...new Set(groups.values())].filter((group) => !isLinked(group))
  const countLines = (matches: (group: string) => boolean) =>
    nodes.reduce((sum, { group, rows }) => sum + (matches(group) ? rows.length + 1.5 : 0), 0)
  // A part without connections takes the first tier that has room for it, or else the emptiest.
  for (const group of unlinked) tiers.delete(group)
  for (const group of unlinked) {
    const candidates = [1, 2, 3].map((offset) => entryTier + offset)
    const getLines = (tier: number) =>
      Math.max(
        maxTierLines,
        countLines((other) => other === group || tiers.get(other) === tier),
      )
    const open = candidates.filter((tier) => [...tiers.values()].includes(tier - 1))
    tiers.set(group, open.sort((a, b) => getLines(a) - getLines(b))[0]!)
  }
  return new Map(nodes.map(({ id, group }) => [id, tiers.get(group)!]))
}
