/** Divides the life of a machine into the phases in which it boots, runs, fails, and drains. */
import type { FigureRun } from '../../frame.ts'
import type { Machine } from './collect-load.ts'

/** A range of events. `to` is infinite if the phase never ends. */
export interface Phase {
  readonly state: 'running' | 'starting' | 'draining' | 'crash' | 'pause'
  readonly from: number
  readonly to: number
}

/** The phases omit the time before a machine is launched and after it has stopped. */
export function listPhases(run: Pick<FigureRun, 'listOutages'>, machine: Machine): Phase[] {
  const outages = run
    .listOutages(machine.name)
    .filter(({ kind }) => kind !== 'partition' && kind !== 'slow')
  const first = Math.min(machine.event, ...outages.map(({ from }) => from))
  const events = [...new Set([first, ...outages.flatMap(({ from, to }) => [from, to])])]
    .filter(Number.isFinite)
    .sort((a, b) => a - b)
  return events.flatMap((from, i) => {
    const kind = outages.findLast((outage) => outage.from <= from && from < outage.to)?.kind
    if (kind === 'gone' || kind === 'partition' || kind === 'slow') return []
    return { state: kind ?? 'running', from, to: events[i + 1] ?? Infinity }
  })
}

export const isDown = ({ state }: Phase): boolean => state === 'crash' || state === 'pause'

const stackOrder: readonly Phase['state'][] = ['running', 'pause', 'crash', 'starting', 'draining']

/** Stacks the phases of all machines without gaps, so that the height is the number of machines. */
export function stackPhases(phases: readonly Phase[]): Phase[][] {
  const events = [...new Set(phases.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const sorted = phases.toSorted(
    (a, b) => stackOrder.indexOf(a.state) - stackOrder.indexOf(b.state),
  )
  const levels: Phase[][] = []
  for (const [i, from] of events.entries()) {
    const current = sorted.filter((phase) => phase.from <= from && from < phase.to)
    for (const [height, { state }] of current.entries()) {
      const level = levels[height] ?? []
      const continues = level.at(-1)?.to === from && level.at(-1)?.state === state
      level.push({ state, from: continues ? level.pop()!.from : from, to: events[i + 1]! })
      levels[height] = level
    }
  }
  return levels
}
