import type { SystemTopology } from './layout/topology.ts'

/**
 * Removes the instances that `current` lacks from the topology of an earlier run, with their
 * links. Such an instance has no card, so its lines would end in empty space.
 */
export function omitAbsentInstances(
  earlier: SystemTopology,
  current: SystemTopology,
): SystemTopology {
  const counts = new Map<string, number>()
  const parties = earlier.parties.flatMap((node) => {
    if (node.kind !== 'service') return node
    const present = current.parties.find(({ id }) => id === node.id)
    const replicas = present ? Math.min(node.replicas ?? 1, present.replicas ?? 1) : 0
    counts.set(node.id, replicas)
    return replicas === 0 ? [] : { ...node, replicas }
  })
  const exists = (id: string, replica: number): boolean => replica <= (counts.get(id) ?? Infinity)
  const links = earlier.links.flatMap((link) => {
    const between = link.between.filter(
      ([from, to]) => exists(link.from, from) && exists(link.to, to),
    )
    return between.length === 0 ? [] : { ...link, between }
  })
  return { parties, links }
}
