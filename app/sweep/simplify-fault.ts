/** Faults that are simpler than a given one: shorter, earlier, of fewer messages. */
import type { Fault } from '../sdk/orrery.d.ts'

/**
 * Simplest first; empty for a fault that is as simple as it gets. Every answer is smaller by a
 * whole number, so that going on and on ends.
 */
export function simplerFaults(fault: Fault): Fault[] {
  switch (fault.kind) {
    case 'crash': {
      const { restartAfterMs, when } = fault
      // A crash without a way back is not simpler but worse: everything breaks under it.
      const back = restartAfterMs === undefined ? [] : smaller(restartAfterMs, 1)
      return [
        ...earlierWhens(when).map((one): Fault => ({ ...fault, when: one })),
        ...back.map((ms): Fault => ({ ...fault, restartAfterMs: ms })),
      ]
    }
    case 'restart':
    case 'start':
    case 'stop':
      return smaller(fault.atMs, 0).map((atMs) => ({ ...fault, atMs }))
    case 'pause':
    case 'partition':
    case 'slow': {
      const { fromMs, untilMs } = fault
      const shorter = smaller(untilMs - fromMs, 1).map((ms): Fault => {
        return { ...fault, untilMs: fromMs + ms }
      })
      const earlier = smaller(fromMs, 0).map((ms): Fault => {
        return { ...fault, fromMs: ms, untilMs: ms + untilMs - fromMs }
      })
      if (fault.kind !== 'slow') return [...shorter, ...earlier]
      return [...smaller(fault.factor, 2).map((factor) => ({ ...fault, factor })), ...shorter]
    }
    case 'drop':
    case 'duplicate':
      return earlier(fault.nth).map((nth) => ({ ...fault, nth }))
    case 'delay':
      return [
        ...earlier(fault.nth).map((nth) => ({ ...fault, nth })),
        ...smaller(fault.byMs, 1).map((byMs) => ({ ...fault, byMs })),
      ]
    case 'overtake':
      return [
        ...smaller(fault.by, 1).map((by) => ({ ...fault, by })),
        ...earlier(fault.nth).map((nth) => ({ ...fault, nth })),
        ...smaller(fault.withinMs ?? 0, 1).map((withinMs) => ({ ...fault, withinMs })),
      ]
    default:
      return []
  }
}

type When = Extract<Fault, { kind: 'crash' }>['when']

function earlierWhens(when: When): When[] {
  if ('atMs' in when) return smaller(when.atMs, 0).map((atMs) => ({ atMs }))
  if ('call' in when) return earlier(when.call).map((call) => ({ ...when, call }))
  if ('point' in when) return earlier(when.nth).map((nth) => ({ ...when, nth }))
  return []
}

/**
 * The first few besides: where each request makes five calls, only every fifth is like another, and
 * neither half of it nor one less need be.
 */
function earlier(nth: number): number[] {
  const first = Array.from({ length: 8 }, (_, i) => i + 1).filter((other) => other < nth)
  return [...new Set([...first, ...smaller(nth, 1)])]
}

/** The least, the half way to it, and one less: so a search takes a logarithm of tries. */
function smaller(value: number, least: number): number[] {
  if (!(value > least)) return []
  const half = least + Math.floor((value - least) / 2)
  const one = Math.max(least, Math.ceil(value) - 1)
  return [...new Set([least, half, one])].filter((other) => other < value)
}
