/** Frames around the cards of a place. */
import type { Card } from './layout/layout-types.ts'

/** Where a frame is, px. */
export interface Frame {
  readonly place: string
  readonly x: number
  readonly y: number
  readonly w: number
  readonly h: number
}

const room = 7

/** One for each place with several cards, but for those that would take in the cards of others. */
export function framesOf(
  cards: readonly Card[],
  placeOf: (party: string) => string | undefined,
): Frame[] {
  const places = new Map<string, Card[]>()
  for (const card of cards) {
    const place = placeOf(card.party)
    if (place !== undefined) places.set(place, [...(places.get(place) ?? []), card])
  }
  const several = [...places].filter(([, own]) => own.length > 1)
  const frames = several.map(([place, own]): Frame => {
    const x = Math.min(...own.map((card) => card.x)) - room
    const y = Math.min(...own.map((card) => card.y)) - room
    const w = Math.max(...own.map((card) => card.x + card.w)) + room - x
    const h = Math.max(...own.map((card) => card.y + card.h)) + room - y
    return { place, x, y, w, h }
  })
  return frames.filter(
    (frame) => !cards.some((card) => placeOf(card.party) !== frame.place && overlap(card, frame)),
  )
}

type Area = Pick<Frame, 'x' | 'y' | 'w' | 'h'>

const overlap = (a: Area, b: Area): boolean =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h
