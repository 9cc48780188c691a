import { useMemo } from 'react'
import { type ShownLane, useLanes } from '../use-lanes.ts'

/** A lane of the timeline: a party, its replicas together. */
export interface Track {
  readonly name: string
  readonly colour: string
  /** Lane numbers in the trace. */
  readonly lanes: readonly number[]
}

/** The run's tracks, and on which of them a lane of the trace is drawn. */
export function useTracks(): { tracks: readonly Track[]; trackOf: (lane: number) => number } {
  const lanes = useLanes()
  return useMemo(() => {
    const tracks = tracksFrom(lanes)
    const places = new Map(tracks.flatMap((track, at) => track.lanes.map((lane) => [lane, at])))
    return { tracks, trackOf: (lane) => places.get(lane) ?? -1 }
  }, [lanes])
}

function tracksFrom(lanes: readonly ShownLane[]): Track[] {
  const tracks = new Map<string, { name: string; colour: string; lanes: number[] }>()
  for (const { number, lane, colour } of lanes) {
    const key = `${lane.kind} ${lane.service}`
    const track = tracks.get(key) ?? { name: lane.service, colour, lanes: [] }
    track.lanes.push(number)
    tracks.set(key, track)
  }
  return [...tracks.values()]
}
