/** Finds the path that a message follows on a finished map. */
import { type Card, type Line, type MapLayout, middleOf, roundCoordinate } from './layout-types.ts'

/** A sender or receiver: a node ID and a one-based replica number. */
export interface End {
  readonly party: string
  readonly replica: number
}

/** An SVG path. If `back` is true, the message travels from the path's end to its start. */
export interface MessageWay {
  readonly path: string
  readonly back: boolean
}

/** Finds the card that shows a node's replica. */
export function cardOf({ cards }: MapLayout, { party, replica }: End): Card | undefined {
  return cards.find(
    (card) =>
      (card.party === party || card.topics.includes(party)) &&
      (card.replica === 0 || card.replica === replica),
  )
}

/** Returns undefined if both endpoints are on the same card or no line connects them. */
export function wayOf(map: MapLayout, from: End, to: End): MessageWay | undefined {
  const [a, b] = [cardOf(map, from), cardOf(map, to)]
  if (a === undefined || b === undefined || a === b) return undefined
  const findLine = (source: Card, target: Card) =>
    map.lines.find(({ starts, stops }) => starts.includes(source) && stops.includes(target))
  const forwards = findLine(a, b)
  const line = forwards ?? findLine(b, a)
  if (line === undefined) return undefined
  const back = forwards === undefined
  return { path: back ? extendPath(line, b, a) : extendPath(line, a, b), back }
}

/** Returns a line's path, extended to the specific cards where it ends at a rail. */
function extendPath({ kind, path, rails }: Line, start: Card, end: Card): string {
  const [first, last] = rails
  const from = (rail: number) =>
    `M${getFacingEdgeX(start, rail)} ${roundCoordinate(middleOf(start))}H${roundCoordinate(rail)}`
  const to = (rail: number) => `V${roundCoordinate(middleOf(end))}H${getFacingEdgeX(end, rail)}`
  if (kind === 'rail' && first !== null) return `${from(first)}${to(first)}`
  const extended =
    first === null ? path : path.replace(/^M\S+ ([\d.-]+)/, (_, y) => `${from(first)}V${y}`)
  return last === null ? extended : `${extended}${to(last)}`
}

const getFacingEdgeX = ({ x, w }: Card, rail: number): number =>
  roundCoordinate(rail < x ? x : x + w)
