/** Finds the instances that could not start because a machine that they need was unavailable. */
import { EventKind } from '../../model/trace/format.ts'
import { type Outage, OutageIndex } from '../../model/trace/indexes/outages.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { findCallEnds } from './count-calls.ts'

/** A start that takes longer than this is waiting for something. */
const maxStartUs = 500_000

interface BlockedStart {
  /** The instance's lane, and the event of its crash. */
  readonly lane: number
  readonly crash: number
  /** The request that its start sent. It is 0 for a connection attempt, which has no event. */
  readonly request: number
  /** The machine that was down or partitioned. */
  readonly machine: string
  readonly outage: Outage
}

interface InstanceState {
  /** The first crash since the instance was last ready, and the restart that is still running. */
  crash: number
  restart: number
  /** The last request to each machine. */
  readonly requests: Map<string, number>
}

function collectInstanceStates(trace: TraceReader, event: number): Map<number, InstanceState> {
  const states = new Map<number, InstanceState>()
  for (let row = 1; row <= event; row++) {
    const [kind, lane] = [trace.kind(row), trace.instance(row)]
    const state = states.get(lane) ?? { crash: 0, restart: 0, requests: new Map() }
    states.set(lane, state)
    if (kind === EventKind.ready) state.crash = 0
    if (kind === EventKind.crash) Object.assign(state, { crash: state.crash || row, restart: 0 })
    if (kind === EventKind.restart) state.restart = row
    const machine = findCallEnds(trace, row)?.[1]
    if (machine) state.requests.set(machine.replace(/^broker\/.*/, 'broker'), row)
  }
  return states
}

/** Returns the instances that were blocked at an event. */
export function listBlockedStarts(trace: TraceReader, event: number): BlockedStart[] {
  const outages = new OutageIndex(trace)
  outages.extend(event)
  function findOutage(from: number, machine: string): Outage | undefined {
    const isTarget = (lane: number) => trace.lane(lane).name === machine
    return outages
      .at(event)
      .find(({ kind, lane, peer }) =>
        kind === 'partition'
          ? [lane, peer].includes(from) && [lane, peer].some(isTarget)
          : kind === 'crash' && isTarget(lane),
      )
  }
  return [...collectInstanceStates(trace, event)].flatMap(
    ([lane, { crash, restart, requests }]) => {
      if (crash === 0) return []
      const isWaiting = restart > 0 && trace.time(event) - trace.time(restart) > maxStartUs
      const blocked = [...requests].flatMap(([machine, row]) => {
        const request = row > crash ? row : 0
        const outage = (request > 0 || isWaiting) && findOutage(lane, machine)
        return outage ? { lane, crash, request, machine, outage } : []
      })
      return blocked.sort((a, b) => b.request - a.request).slice(0, 1)
    },
  )
}

/** Returns a sentence about an instance that was still blocked at the end of the run. */
export function describeBlockedStart(trace: TraceReader): string | undefined {
  const [start] = listBlockedStarts(trace, trace.count)
  if (start === undefined) return undefined
  const seconds = (trace.time(start.outage.from) / 1e6).toFixed(2)
  return `${trace.lane(start.lane).name} could not restart. It uses ${start.machine}, which was unavailable from ${seconds} s.`
}

/** Returns whether the top-level code of a service has ever finished. */
export function hasStarted(trace: TraceReader, service: string | undefined): boolean {
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === EventKind.ready && trace.lane(trace.instance(row)).service === service)
      return true
  }
  return false
}
