/** Resolves the network links of a lab. */
import type { Knobs, LinkSpec } from '../../model/sdk/orrery.d.ts'
import { type LabDefinition, LabError } from './lab-definition.ts'

/** Returns the links for a run's parameters. Throws a {@link LabError} if they are not an array. */
export function resolveLinks({ id, spec }: LabDefinition, knobs: Knobs): LinkSpec[] {
  const links = typeof spec.links === 'function' ? spec.links(knobs) : (spec.links ?? [])
  if (Array.isArray(links)) return links
  throw new LabError(`${id}/lab.ts`, "'links' must be an array or a function that returns one.")
}
