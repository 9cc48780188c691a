import { useMemo } from 'react'
import { type DisplayedLane, useDisplayedLanes } from '../use-displayed-lanes.ts'

/** A row of the timeline, which combines all replicas of a service or load. */
export interface TimelineTrack {
  readonly name: string
  readonly colour: string
  /** The lane numbers in the trace. */
  readonly lanes: readonly number[]
}

/** Returns the run's tracks, and a function that maps a lane to its track index. */
export function useTimelineTracks(): {
  tracks: readonly TimelineTrack[]
  trackOf: (lane: number) => number
} {
  const lanes = useDisplayedLanes()
  return useMemo(() => {
    const tracks = groupIntoTracks(lanes)
    const trackByLane = new Map(
      tracks.flatMap((track, index) => track.lanes.map((lane) => [lane, index])),
    )
    return { tracks, trackOf: (lane) => trackByLane.get(lane) ?? -1 }
  }, [lanes])
}

function groupIntoTracks(lanes: readonly DisplayedLane[]): TimelineTrack[] {
  const tracks = new Map<string, { name: string; colour: string; lanes: number[] }>()
  for (const { number, lane, colour } of lanes) {
    const key = `${lane.kind} ${lane.service}`
    const track = tracks.get(key) ?? { name: lane.service, colour, lanes: [] }
    track.lanes.push(number)
    tracks.set(key, track)
  }
  return [...tracks.values()]
}
