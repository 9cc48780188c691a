/** A path of the map as short straight pieces: where a message is on it. */

export type Point = readonly [x: number, y: number]

const pieces = 16

/** Corners of a path made of M, H, V and C. */
export function pointsOf(path: string): Point[] {
  const points: Point[] = []
  for (const part of path.match(/[MHVC][^MHVC]*/g) ?? []) {
    const n = part.slice(1).trim().split(' ').map(Number) as [number, ...number[]]
    const [x, y] = points.at(-1) ?? [0, 0]
    if (part[0] === 'M') points.push([n[0], n[1]!])
    else if (part[0] === 'H') points.push([n[0], y])
    else if (part[0] === 'V') points.push([x, n[0]])
    else {
      for (let piece = 1; piece <= pieces; piece++) {
        const t = piece / pieces
        points.push([curved(t, x, n[0], n[2]!, n[4]!), curved(t, y, n[1]!, n[3]!, n[5]!)])
      }
    }
  }
  return points
}

const curved = (t: number, a: number, b: number, c: number, d: number): number =>
  (1 - t) ** 3 * a + 3 * (1 - t) ** 2 * t * b + 3 * (1 - t) * t * t * c + t ** 3 * d

/** A path to walk along. */
export interface Track {
  readonly length: number
  /** The place so many px from its start. */
  at(px: number): Point
}

const tracks = new Map<string, Track>()
const mostTracks = 400

/** The track of a path; paths come again at every frame, so it is kept. */
export function trackOf(path: string): Track {
  const known = tracks.get(path)
  if (known !== undefined) return known
  if (tracks.size >= mostTracks) tracks.clear()
  const track = measured(pointsOf(path))
  tracks.set(path, track)
  return track
}

function measured(points: readonly Point[]): Track {
  const ends = [0]
  for (let i = 1; i < points.length; i++) {
    const [[x, y], [toX, toY]] = [points[i - 1]!, points[i]!]
    ends.push(ends[i - 1]! + Math.hypot(toX - x, toY - y))
  }
  return {
    length: ends.at(-1)!,
    at: (px) => {
      const next = ends.findIndex((end) => end >= px)
      if (next <= 0) return points[next === 0 ? 0 : points.length - 1]!
      const [from, to] = [points[next - 1]!, points[next]!]
      const share = (px - ends[next - 1]!) / (ends[next]! - ends[next - 1]!)
      return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share]
    },
  }
}
