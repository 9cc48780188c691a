/** Remembers the map of each system, so that later runs keep its cards in their places. */
import type { LayoutBasis, MapViewportSize } from './layout/topology.ts'

/** The key is the lab and the IDs of its services. */
const bases = new Map<string, LayoutBasis>()

const isSimilarSize = (a: MapViewportSize, b: MapViewportSize): boolean =>
  [a.width / b.width, a.height / b.height].every((ratio) => ratio >= 0.5 && ratio <= 2)

/**
 * Returns the earlier map whose places the current one keeps, if there is one. A finished run
 * replaces it if many of its links are new, as after a run in which nothing started.
 */
export function chooseLayoutBasis(
  lab: string,
  { system, stage }: LayoutBasis,
  isFinished: boolean,
): LayoutBasis | undefined {
  const services = system.parties.filter(({ kind }) => kind === 'service').map(({ id }) => id)
  const key = JSON.stringify([lab, services.sort()])
  const earlier = bases.get(key)
  const known = earlier?.system.links ?? []
  const added = system.links.filter(
    ({ from, to }) => !known.some((link) => link.from === from && link.to === to),
  )
  if (earlier === undefined || added.length > known.length / 2 + 1) {
    if (isFinished) bases.set(key, { system, stage })
    return undefined
  }
  // In a pane of another shape, other columns are easier to read.
  const basis = isSimilarSize(stage, earlier.stage) ? earlier : { ...earlier, stage }
  bases.set(key, basis)
  return basis
}
