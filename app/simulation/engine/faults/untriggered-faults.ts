/** Finds the faults of a finished run that were never triggered. */
import type { FaultKind } from '../../../model/sdk/fault-kinds.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { msToUs } from '../instances/timers.ts'
import type { DeliveryReorderer } from './reordering.ts'
import type { FaultSchedulingContext } from './schedule-faults.ts'

/** The fault state of a finished run. */
export interface UntriggeredFaultContext extends FaultSchedulingContext {
  readonly orders: DeliveryReorderer | null
}

/**
 * Returns the faults whose time, call, or message never came, or that found no target to act on.
 * Each fault is recorded when it acts, because its target may be gone by the end of the run.
 * Callers identify faults by value, so a fault is not listed if an equal one was triggered.
 */
export function findUntriggeredFaults(
  sim: UntriggeredFaultContext,
  faults: readonly Fault[],
): Fault[] {
  if (faults.length === 0) return []
  const kinds = new Set(faults.map(({ kind }) => kind))
  const triggered = [...kinds].flatMap((kind) => listTriggeredFaults(sim, kind, faults))
  const keys = new Set(triggered.map(toKey))
  return faults.filter((fault) => !keys.has(toKey(fault)))
}

/** Returns a list that includes every triggered fault of one kind. */
function listTriggeredFaults(
  sim: UntriggeredFaultContext,
  kind: FaultKind,
  faults: readonly Fault[],
): object[] {
  switch (kind) {
    case 'crash':
    case 'restart':
    case 'start':
    case 'stop':
    case 'pause':
    case 'slow':
    case 'skew':
    case 'overlap':
    case 'hold':
      return [...sim.triggeredFaults]
    case 'partition':
      return [...sim.triggeredFaults, ...faults.filter((fault) => isOngoingPartition(sim, fault))]
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'deliver':
      return [...sim.network.appliedFaults()]
    case 'overtake':
      return [...(sim.orders?.appliedFaults() ?? [])]
    default:
      kind satisfies never
      return []
  }
}

/** A partition also isolates instances that start after it begins. */
function isOngoingPartition({ endUs, network }: UntriggeredFaultContext, fault: Fault): boolean {
  if (fault.kind !== 'partition') return false
  return msToUs(fault.fromMs) <= endUs && endUs < msToUs(fault.untilMs) && network.separates(fault)
}

/** The network keeps its own copies of link faults, which have the derived field `byUs`. */
function toKey(fault: object): string {
  const fields = Object.entries(fault).filter(([name]) => name !== 'byUs')
  return JSON.stringify(fields.sort(([a], [b]) => (a < b ? -1 : 1)))
}
