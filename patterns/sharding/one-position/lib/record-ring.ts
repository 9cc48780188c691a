import { state } from 'orrery'

/** Records the ring for the figure, and returns it unchanged. */
export function recordRing<Node>(ring: Node[]): Node[] {
  state[`ringOf${ring.length}`] ??= ring
  return ring
}
