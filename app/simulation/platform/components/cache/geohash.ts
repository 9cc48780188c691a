/** The 52-bit geohashes that serve as the scores of a geographic index, as in Redis. */

export interface Coordinates {
  readonly longitude: number
  readonly latitude: number
}

export const maxLatitude = 85.05112878
const bitsPerAxis = 26
const cellsPerAxis = 1 << bitsPerAxis
const earthRadiusM = 6372797.560856
const halfEquatorM = 20037726.37
const radiansPerDegree = Math.PI / 180

/** Returns the index of the cell that contains `degrees`, on an axis from −`max` to `max`. */
const findCell = (degrees: number, max: number, bits: number): number =>
  Math.floor(((degrees + max) / (2 * max)) * (1 << bits))

function interleave(column: number, row: number): number {
  let hash = 0
  for (let bit = bitsPerAxis; bit >= 0; bit--) {
    hash = hash * 4 + ((column >> bit) & 1) * 2 + ((row >> bit) & 1)
  }
  return hash
}

export const encodeGeohash = ({ longitude, latitude }: Coordinates): number =>
  interleave(findCell(longitude, 180, bitsPerAxis), findCell(latitude, maxLatitude, bitsPerAxis))

/** Returns the center of a geohash's cell. */
export function decodeGeohash(hash: number): Coordinates {
  let column = 0
  let row = 0
  for (const half of [hash / cellsPerAxis, hash % cellsPerAxis]) {
    for (let bit = bitsPerAxis - 2; bit >= 0; bit -= 2) {
      column = column * 2 + ((half >> (bit + 1)) & 1)
      row = row * 2 + ((half >> bit) & 1)
    }
  }
  const findCenter = (cell: number, max: number) => ((cell + 0.5) / cellsPerAxis) * 2 * max - max
  return { longitude: findCenter(column, 180), latitude: findCenter(row, maxLatitude) }
}

/** Returns the great-circle distance in meters. */
export function measureDistanceM(from: Coordinates, to: Coordinates): number {
  const u = Math.sin(((to.latitude - from.latitude) * radiansPerDegree) / 2)
  const v = Math.sin(((to.longitude - from.longitude) * radiansPerDegree) / 2)
  const scale =
    Math.cos(from.latitude * radiansPerDegree) * Math.cos(to.latitude * radiansPerDegree)
  return 2 * earthRadiusM * Math.asin(Math.min(1, Math.sqrt(u * u + scale * v * v)))
}

/**
 * Returns the ranges of geohashes, without their ends, of the cells that cover a box around a
 * point. The cells are about as large as the box, so a search examines members outside of it.
 */
export function listCoveringRanges(
  { longitude, latitude }: Coordinates,
  halfWidthM: number,
  halfHeightM: number,
): [start: number, end: number][] {
  const fittingBits = Math.ceil(Math.log2(halfEquatorM / Math.max(halfWidthM, halfHeightM))) - 1
  const polarBits = Number(Math.abs(latitude) > 66) + Number(Math.abs(latitude) > 80)
  const bits = Math.max(1, Math.min(bitsPerAxis, fittingBits - polarBits))
  const cells = 1 << bits
  const height = halfHeightM / earthRadiusM / radiansPerDegree
  const farthest = Math.min(90, Math.abs(latitude) + height) * radiansPerDegree
  const sine = Math.sin(Math.min(Math.PI, halfWidthM / earthRadiusM) / 2) / Math.cos(farthest)
  const width = (2 * Math.asin(Math.min(1, sine))) / radiansPerDegree
  const west = findCell(longitude - width, 180, bits)
  const east = Math.min(west + cells - 1, findCell(longitude + width, 180, bits))
  const south = Math.max(0, findCell(latitude - height, maxLatitude, bits))
  const north = Math.min(cells - 1, findCell(latitude + height, maxLatitude, bits))
  const size = (cellsPerAxis / cells) * (cellsPerAxis / cells)
  const ranges: [number, number][] = []
  for (let row = south; row <= north; row++) {
    for (let column = west; column <= east; column++) {
      const start = interleave((column + cells) % cells, row) * size
      ranges.push([start, start + size])
    }
  }
  return ranges
}
