import type { LogTopicConfig } from '../engine/broker/partitioned-log.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { type LabDefinition, LabError } from './lab-definition.ts'

const maxPartitions = 64

/**
 * Resolves the lab's log topics for a run's parameters. Throws a {@link LabError} for an invalid
 * value.
 */
export function resolveTopicConfigs(
  { id, spec }: LabDefinition,
  knobs: Readonly<Record<string, number | string>>,
): LogTopicConfig[] {
  return Object.entries(spec.topics ?? {}).map(([name, topic]) => {
    const resolveSetting = (setting: typeof topic.partitions) =>
      typeof setting === 'function' ? setting(knobs) : setting
    const partitions = resolveSetting(topic.partitions) ?? 1
    const retentionMs = resolveSetting(topic.retentionMs) ?? Number.POSITIVE_INFINITY
    const reject = (requirement: string) => {
      throw new LabError(`${id}/lab.ts`, `Topic '${name}' must have ${requirement}.`)
    }
    if (!Number.isInteger(partitions) || partitions < 1 || partitions > maxPartitions) {
      reject(`1 to ${maxPartitions} partitions, but has ${partitions}`)
    }
    if (!(retentionMs > 0)) reject(`a retentionMs greater than 0, but has ${retentionMs}`)
    return { name, partitions, retentionUs: msToUs(retentionMs) }
  })
}
