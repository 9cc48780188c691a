/** The way of a message on a finished map. */
import { type Card, type Line, type MapLayout, middleOf, short } from './layout-types.ts'

/** Who sends or gets something: a party and its replica, from 1. */
export interface End {
  readonly party: string
  readonly replica: number
}

/** An SVG path; `back`: the message runs from its end to its start. */
export interface MessageWay {
  readonly path: string
  readonly back: boolean
}

/** The card on which a party's replica is seen. */
export function cardOf({ cards }: MapLayout, { party, replica }: End): Card | undefined {
  return cards.find(
    (card) =>
      (card.party === party || card.topics.includes(party)) &&
      (card.replica === 0 || card.replica === replica),
  )
}

/** Undefined where both ends stand on one card. */
export function wayOf(map: MapLayout, from: End, to: End): MessageWay | undefined {
  const [a, b] = [cardOf(map, from), cardOf(map, to)]
  if (a === undefined || b === undefined || a === b) return undefined
  const joining = (one: Card, other: Card) =>
    map.lines.find(({ starts, stops }) => starts.includes(one) && stops.includes(other))
  const forwards = joining(a, b)
  const line = forwards ?? joining(b, a)
  if (line === undefined) return undefined
  const back = forwards === undefined
  return { path: back ? pathOf(line, b, a) : pathOf(line, a, b), back }
}

/** A line's path, from and to the very cards where it ends at a rail. */
function pathOf({ kind, path, rails }: Line, start: Card, end: Card): string {
  const [first, last] = rails
  const from = (rail: number) => `M${sideOf(start, rail)} ${short(middleOf(start))}H${short(rail)}`
  const to = (rail: number) => `V${short(middleOf(end))}H${sideOf(end, rail)}`
  if (kind === 'rail' && first !== null) return `${from(first)}${to(first)}`
  const whole =
    first === null ? path : path.replace(/^M\S+ ([\d.-]+)/, (_, y) => `${from(first)}V${y}`)
  return last === null ? whole : `${whole}${to(last)}`
}

const sideOf = ({ x, w }: Card, rail: number): number => short(rail < x ? x : x + w)
