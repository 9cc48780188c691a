/**
 * Node.js passes the writes of an HTTP message to the operating system before the turn ends. The
 * simulation sends them slightly later, so that they can travel together. They must leave earlier
 * if the process blocks or exits in between.
 */
import type { ServiceInstance } from '../instances/instance.ts'

export function flushAcceptedWrites(instance: ServiceInstance): void {
  const { acceptedWrites } = instance
  // What a blocked instance has written comes after the work.
  if (instance.blockingJobs > 0 || !instance.alive) return
  for (const flush of acceptedWrites) {
    acceptedWrites.delete(flush)
    flush()
  }
}
