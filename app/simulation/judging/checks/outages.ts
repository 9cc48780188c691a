/** Derives the outages of a run from the events that start and end them. */
import type { EventView, Outage, Run } from '../../../model/sdk/orrery.d.ts'
import { matchesFaultTarget } from '../../../model/trace/fault-target-names.ts'
import type { TraceLane } from '../../../model/trace/format.ts'

/** A pause has no `unpause` event if its process exits or is replaced first. */
const endKinds = new Map<Outage['kind'], readonly string[]>([
  ['crash', ['restart']],
  ['pause', ['unpause', 'crash', 'stop', 'restart']],
  ['partition', ['heal']],
])

/** Returns every outage, in the order of their starts. */
export function listOutages(events: Run['events'], endMs: number): Outage[] {
  const outages = [...endKinds].flatMap(([kind, kinds]) => {
    // The lanes of a partition's events are only the first match of each side.
    const getSubject = (event: EventView): string =>
      kind === 'partition' ? event.payload : event.instance
    const ends = kinds.flatMap((endKind) => events(endKind)).sort((a, b) => a.event - b.event)
    return events(kind).map((start): Outage => {
      const subject = getSubject(start)
      const index = ends.findIndex((end) => end.event > start.event && getSubject(end) === subject)
      // Each end is used once, because two partitions between the same sides can overlap.
      const untilMs = index === -1 ? endMs : ends.splice(index, 1)[0]!.atMs
      const [instance = '', peer = ''] = subject.split(' – ')
      return { kind, event: start.event, instance, peer, fromMs: start.atMs, untilMs }
    })
  })
  return outages.sort((a, b) => a.event - b.event)
}

/** Returns the outages that involve a fault target, such as a service or one of its instances. */
export function selectOutages(
  outages: readonly Outage[],
  target: string,
  lanes: readonly TraceLane[],
): Outage[] {
  const selected = lanes.filter((lane) => matchesFaultTarget(target, lane))
  return outages.filter(({ kind, instance, peer }) =>
    selected.some((lane) =>
      kind === 'partition'
        ? matchesFaultTarget(instance, lane) || matchesFaultTarget(peer, lane)
        : lane.name === instance,
    ),
  )
}
