import { memberAssignment, type TopicPartition } from './kafka-apis.ts'
import { decode } from './wire-types.ts'

/** Kafka does not read assignments, so one in another format is valid. It has no partitions. */
export function readAssignment(assignment: Uint8Array): TopicPartition[] {
  try {
    return decode(memberAssignment, assignment).partitions
  } catch (error) {
    if (error instanceof RangeError) return []
    throw error
  }
}
