/** The topics of a lab that are logs, with the values a run's knobs give them. */
import type { TopicPlan } from '../engine/broker/partitioned-log.ts'
import { usOf } from '../engine/instances/timers.ts'
import { type Definition, LabError } from './lab-definition.ts'

const mostPartitions = 64

/** Throws a {@link LabError} for a number that makes no sense. */
export function topicsOf(
  { id, spec }: Definition,
  knobs: Readonly<Record<string, number | string>>,
): TopicPlan[] {
  return Object.entries(spec.topics ?? {}).map(([name, topic]) => {
    const inForce = (given: typeof topic.partitions) =>
      typeof given === 'function' ? given(knobs) : given
    const partitions = inForce(topic.partitions) ?? 1
    const retentionMs = inForce(topic.retentionMs) ?? Number.POSITIVE_INFINITY
    const refuse = (needs: string) => {
      throw new LabError(`${id}/lab.ts`, `Topic '${name}' needs ${needs}`)
    }
    if (!Number.isInteger(partitions) || partitions < 1 || partitions > mostPartitions) {
      refuse(`1 to ${mostPartitions} partitions, not ${partitions}`)
    }
    if (!(retentionMs > 0)) refuse(`a retentionMs above 0, not ${retentionMs}`)
    return { name, partitions, retentionUs: usOf(retentionMs) }
  })
}
