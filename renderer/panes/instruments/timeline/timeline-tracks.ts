/** Decides which rows the timeline has. */
import type { DisplayedLane } from '../use-displayed-lanes.ts'

/** A row of the timeline: an instance, a load, the broker, or all replicas of a large service. */
export interface TimelineTrack {
  readonly name: string
  /** The replica's number, or the number of replicas as in `×20`. It is never truncated. */
  readonly suffix: string
  readonly color: string
  /** True if the track runs handlers. Other tracks only send and receive messages. */
  readonly isService: boolean
  /** The lane numbers in the trace. */
  readonly lanes: readonly number[]
}

/** Gives each lane a track, and combines the largest services while there are too many tracks. */
export function buildTimelineTracks(
  lanes: readonly DisplayedLane[],
  maxTracks: number,
): TimelineTrack[] {
  const groups = new Map<string, DisplayedLane[]>()
  for (const displayed of lanes) {
    const key = `${displayed.lane.kind} ${displayed.lane.service}`
    groups.set(key, [...(groups.get(key) ?? []), displayed])
  }
  const combined = new Set<readonly DisplayedLane[]>()
  let count = lanes.length
  for (const group of [...groups.values()].sort((a, b) => b.length - a.length)) {
    if (count <= maxTracks || group.length === 1) break
    combined.add(group)
    count -= group.length - 1
  }
  return [...groups.values()].flatMap((group) =>
    combined.has(group)
      ? [createTrack(group, `×${group.length}`)]
      : group.map((one) => createTrack([one], one.lane.name.split('#')[1] ?? '')),
  )
}

function createTrack(members: readonly DisplayedLane[], suffix: string): TimelineTrack {
  const { lane, color } = members[0]!
  const lanes = members.map(({ number }) => number)
  return { name: lane.service, suffix, color, isService: lane.kind === 'service', lanes }
}
