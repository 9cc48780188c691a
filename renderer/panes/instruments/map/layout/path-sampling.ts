/** Flattens an SVG path into straight segments, so that a message can be positioned along it. */

export type PathPoint = readonly [x: number, y: number]

const segmentsPerCurve = 16

/** Converts a path of M, H, V, and C commands to a polyline. */
export function flattenSvgPath(path: string): PathPoint[] {
  const points: PathPoint[] = []
  for (const part of path.match(/[MHVC][^MHVC]*/g) ?? []) {
    const n = part.slice(1).trim().split(' ').map(Number) as [number, ...number[]]
    const [x, y] = points.at(-1) ?? [0, 0]
    if (part[0] === 'M') points.push([n[0], n[1]!])
    else if (part[0] === 'H') points.push([n[0], y])
    else if (part[0] === 'V') points.push([x, n[0]])
    else {
      for (let segment = 1; segment <= segmentsPerCurve; segment++) {
        const t = segment / segmentsPerCurve
        points.push([
          evaluateCubicBezier(t, x, n[0], n[2]!, n[4]!),
          evaluateCubicBezier(t, y, n[1]!, n[3]!, n[5]!),
        ])
      }
    }
  }
  return points
}

const evaluateCubicBezier = (t: number, a: number, b: number, c: number, d: number): number =>
  (1 - t) ** 3 * a + 3 * (1 - t) ** 2 * t * b + 3 * (1 - t) * t * t * c + t ** 3 * d

/** A polyline that can be sampled by distance. */
export interface MeasuredSvgPath {
  readonly length: number
  /** Returns the point at a distance from the start. */
  at(px: number): PathPoint
}

const cache = new Map<string, MeasuredSvgPath>()
const maxCacheSize = 400

/** Measures a path. Results are cached because the same paths are used in every frame. */
export function measureSvgPath(path: string): MeasuredSvgPath {
  const cached = cache.get(path)
  if (cached !== undefined) return cached
  if (cache.size >= maxCacheSize) cache.clear()
  const track = measurePolyline(flattenSvgPath(path))
  cache.set(path, track)
  return track
}

function measurePolyline(points: readonly PathPoint[]): MeasuredSvgPath {
  const distances = [0]
  for (let i = 1; i < points.length; i++) {
    const [[x, y], [toX, toY]] = [points[i - 1]!, points[i]!]
    distances.push(distances[i - 1]! + Math.hypot(toX - x, toY - y))
  }
  return {
    length: distances.at(-1)!,
    at: (px) => {
      const next = distances.findIndex((end) => end >= px)
      if (next <= 0) return points[next === 0 ? 0 : points.length - 1]!
      const [from, to] = [points[next - 1]!, points[next]!]
      const fraction = (px - distances[next - 1]!) / (distances[next]! - distances[next - 1]!)
      return [from[0] + (to[0] - from[0]) * fraction, from[1] + (to[1] - from[1]) * fraction]
    },
  }
}
