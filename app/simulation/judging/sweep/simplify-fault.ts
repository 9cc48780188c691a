/** Lists simpler versions of a fault, which are shorter, earlier, or involve fewer messages. */
import type { Fault } from '../../../model/sdk/orrery.d.ts'

/**
 * Returns the simplest version first, or nothing if the fault is minimal. Each result reduces a
 * value to a smaller integer step, so repeated simplification terminates.
 */
export function listSimplerFaults(fault: Fault): Fault[] {
  switch (fault.kind) {
    case 'crash': {
      const { restartAfterMs, when } = fault
      // The restart is never removed, because a permanent crash is a more severe fault that fails
      // almost any check.
      const restartDelays = restartAfterMs === undefined ? [] : listSmallerValues(restartAfterMs, 1)
      return [
        ...listEarlierTriggers(when).map((trigger): Fault => ({ ...fault, when: trigger })),
        ...restartDelays.map((ms): Fault => ({ ...fault, restartAfterMs: ms })),
      ]
    }
    case 'restart':
    case 'start':
    case 'stop':
      return listSmallerValues(fault.atMs, 0).map((atMs) => ({ ...fault, atMs }))
    case 'pause':
    case 'partition':
    case 'slow': {
      const { fromMs, untilMs } = fault
      const shorter = listSmallerValues(untilMs - fromMs, 1).map((ms): Fault => {
        return { ...fault, untilMs: fromMs + ms }
      })
      const earlierStarts = listSmallerValues(fromMs, 0).map((ms): Fault => {
        return { ...fault, fromMs: ms, untilMs: ms + untilMs - fromMs }
      })
      if (fault.kind !== 'slow') return [...shorter, ...earlierStarts]
      return [
        ...listSmallerValues(fault.factor, 2).map((factor) => ({ ...fault, factor })),
        ...shorter,
      ]
    }
    case 'skew': {
      const reduce = (value = 0) =>
        listSmallerValues(Math.abs(value), 1).map((size) => Math.sign(value) * size)
      return [
        ...listSmallerValues(fault.atMs, 0).map((atMs) => ({ ...fault, atMs })),
        ...reduce(fault.stepMs).map((stepMs) => ({ ...fault, stepMs })),
        ...reduce(fault.driftPpm).map((driftPpm) => ({ ...fault, driftPpm })),
      ]
    }
    case 'drop':
    case 'duplicate':
      return listEarlierPositions(fault.nth).map((nth) => ({ ...fault, nth }))
    case 'delay':
      return [
        ...listEarlierPositions(fault.nth).map((nth) => ({ ...fault, nth })),
        ...listSmallerValues(fault.byMs, 1).map((byMs) => ({ ...fault, byMs })),
      ]
    case 'overtake':
      return [
        ...listSmallerValues(fault.by, 1).map((by) => ({ ...fault, by })),
        ...listEarlierPositions(fault.nth).map((nth) => ({ ...fault, nth })),
        ...listSmallerValues(fault.withinMs ?? 0, 1).map((withinMs) => ({ ...fault, withinMs })),
      ]
    case 'deliver':
    case 'overlap':
    case 'hold':
      return []
    default:
      fault satisfies never
      return []
  }
}

type When = Extract<Fault, { kind: 'crash' }>['when']

function listEarlierTriggers(when: When): When[] {
  if ('atMs' in when) return listSmallerValues(when.atMs, 0).map((atMs) => ({ atMs }))
  if ('call' in when) return listEarlierPositions(when.call).map((call) => ({ ...when, call }))
  if ('point' in when) return listEarlierPositions(when.nth).map((nth) => ({ ...when, nth }))
  return []
}

/**
 * Also includes the first eight positions. If each request makes five calls, only every fifth call
 * is equivalent, and halving or decrementing can miss all of those.
 */
function listEarlierPositions(nth: number): number[] {
  const first = Array.from({ length: 8 }, (_, i) => i + 1).filter((other) => other < nth)
  return [...new Set([...first, ...listSmallerValues(nth, 1)])]
}

/**
 * Returns the minimum, the midpoint, and the next lower integer, so a search needs a logarithmic
 * number of attempts.
 */
function listSmallerValues(value: number, min: number): number[] {
  if (!(value > min)) return []
  const half = min + Math.floor((value - min) / 2)
  const one = Math.max(min, Math.ceil(value) - 1)
  return [...new Set([min, half, one])].filter((other) => other < value)
}
