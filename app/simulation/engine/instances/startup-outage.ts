/**
 * An instance whose top-level code fails because its database or the broker is unavailable
 * crashes, and the platform starts it again, as a process supervisor does.
 */
import type { SimulationDatabaseApi } from '../database-interface.ts'
import type { Deployment } from './deployment.ts'
import type { ServiceInstance } from './instance.ts'

const firstRestartDelayUs = 100_000
const maxRestartDelayUs = 1_000_000

export interface StartupOutageContext {
  readonly databases: SimulationDatabaseApi | null
  readonly deployment: Deployment
}

/**
 * Whether an outage explains an error of an instance that is still starting. Libraries wrap
 * connection errors, so the state of the database also decides. A failed call counts if an
 * outage also keeps another instance from starting.
 */
export function isCausedByStartupOutage(
  { databases, deployment }: StartupOutageContext,
  instance: ServiceInstance,
  error: unknown,
): boolean {
  if (instance.ready) return false
  if (instance.hasLostBroker || databases?.hasMetOutage?.(instance)) return true
  const { name, code, message } = (error ?? {}) as Record<string, unknown>
  if (name === 'DatabaseError' && (code === '08001' || code === '08006')) return true
  const isFailedCall = code === 'lost' || code === 'refused' || message === 'fetch failed'
  const { replicas } = deployment
  return (
    isFailedCall &&
    [...replicas.values()].some((other) => other !== instance.replica && other.failedStarts > 0)
  )
}

/** Counts a failed start. Without `restartAfterMs`, the delay doubles after each one. */
export function takeRestartDelayUs({ replica, service }: ServiceInstance): number {
  const earlierFailures = replica.failedStarts++
  if (service.restartAfterUs >= 0) return service.restartAfterUs
  return Math.min(maxRestartDelayUs, firstRestartDelayUs * (1 << Math.min(earlierFailures, 30)))
}
