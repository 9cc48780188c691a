/** Finds the path that a message follows on a finished map. */
import {
  getMapCardCenterY,
  type MapCardLayout,
  type MapEdgeLayout,
  type MapLayout,
  roundCoordinate,
} from './layout-types.ts'

/** A sender or receiver: a node ID and a one-based replica number. */
export interface MapEndpoint {
  readonly nodeId: string
  readonly replica: number
}

/** An SVG path. If `back` is true, the message travels from the path's end to its start. */
export interface MapMessagePath {
  readonly path: string
  readonly back: boolean
}

/** Finds the card that shows a node's replica. */
export function findMapCardForEndpoint(
  { cards }: MapLayout,
  { nodeId, replica }: MapEndpoint,
): MapCardLayout | undefined {
  return cards.find(
    (card) =>
      (card.nodeId === nodeId || card.topics.includes(nodeId)) &&
      (card.replica === 0 || card.replica === replica),
  )
}

/** Finds the line that leads from one card to another. */
export const findMapLine = ({ lines }: MapLayout, source: MapCardLayout, target: MapCardLayout) =>
  lines.find(({ starts, stops }) => starts.includes(source) && stops.includes(target))

/** Returns undefined if both endpoints are on the same card or no line connects them. */
export function findMessagePath(
  map: MapLayout,
  from: MapEndpoint,
  to: MapEndpoint,
): MapMessagePath | undefined {
  const [a, b] = [findMapCardForEndpoint(map, from), findMapCardForEndpoint(map, to)]
  if (a === undefined || b === undefined || a === b) return undefined
  const forwards = findMapLine(map, a, b)
  const line = forwards ?? findMapLine(map, b, a)
  if (line === undefined) return undefined
  const back = forwards === undefined
  return { path: back ? extendPath(line, b, a) : extendPath(line, a, b), back }
}

/** Returns a line's path, extended to the specific cards where it ends at a rail. */
function extendPath(
  { kind, path, rails }: MapEdgeLayout,
  start: MapCardLayout,
  end: MapCardLayout,
): string {
  const [first, last] = rails
  const from = (rail: number) =>
    `M${getFacingEdgeX(start, rail)} ${roundCoordinate(getMapCardCenterY(start))}H${roundCoordinate(rail)}`
  const to = (rail: number) =>
    `V${roundCoordinate(getMapCardCenterY(end))}H${getFacingEdgeX(end, rail)}`
  if (kind === 'rail' && first !== null) return `${from(first)}${to(first)}`
  const extended =
    first === null ? path : path.replace(/^M\S+ ([\d.-]+)/, (_, y) => `${from(first)}V${y}`)
  return last === null ? extended : `${extended}${to(last)}`
}

const getFacingEdgeX = ({ x, w }: MapCardLayout, rail: number): number =>
  roundCoordinate(rail < x ? x : x + w)
