import type { ViewData, ViewRecord } from '../orrery.d.ts'

/** Messages that travel between services, tables, and queues. */
export interface MessagesData extends ViewData {
  /** The places of the drawing. A later place is drawn on top of an earlier one. */
  places: readonly MessagePlace[]
  /** The arrows between places. A message is seen traveling only along a route. */
  routes?: readonly MessageRoute[]
  /**
   * Messages that the broker accepted, as from `run.published`. The figure follows each one through
   * the queues and the consumers that have a place, including its redeliveries.
   */
  messages?: readonly MessageRecord[]
  /** Everything else that is at a place, such as a row or a waiting call. */
  stays?: readonly MessageStay[]
  /** Marks an item as failing, wherever it is, from `event` until `endEvent`. */
  failures?: readonly (MessageRecord & { endEvent?: number })[]
  /** Each note replaces the `detail` of its place from its event on. */
  notes?: readonly (ViewRecord & { place: string; text: string; isFailure?: boolean })[]
  /** The large numbers, of which about four fit. Each counts its events up to the playhead. */
  counters: readonly MessageCounter[]
  /** The rows of the history. */
  tracks: readonly MessageTrack[]
  /** Explains the tones of the bars in the history. */
  legend?: readonly { tone: MessageTone; label: string }[]
  /** The item that the tables keep in view, unless a link selects another. */
  featured?: string
}
/** The role of a color: the subject, its contrast, a resource that is spent, or context. */
export type MessageTone = 'subject' | 'other' | 'cost' | 'context'
/** Something that holds messages, rows, or calls. */
export interface MessagePlace {
  /**
   * The name by which other records refer to the place. For the broker's messages, a `service` is
   * named after its instance or its service, and a `queue` after its queue or `topic/service`.
   */
  name: string
  /**
   * A `queue` piles up messages, and a `line` piles up calls. Each `table` of rows and each `topic`
   * of messages shows the same ID at the same height. A `frame` surrounds other places.
   */
  shape: 'service' | 'queue' | 'line' | 'table' | 'topic' | 'frame'
  /** The left edge, the top edge, the width, and the height, in percent of the drawing's area. */
  box: readonly number[]
  /** The displayed name. Defaults to `name`. */
  title?: string
  /** A service's second line, or the words for the failing items in a queue or a line. */
  detail?: string
  /** The most items that a queue or a line stacks in one column. Defaults to 8. */
  rows?: number
  /** The color of the items at this place. */
  tone?: MessageTone
}
/** An arrow from one place to another. */
export interface MessageRoute {
  /** The name of the first place. */
  from: string
  /** The name of the second place. */
  to: string
  /** The arrow's label, in one or two words. */
  label?: string
}
/** An event that concerns one item. */
export interface MessageRecord extends ViewRecord {
  /** The short text that identifies the item in every place, such as `o-505`. */
  id: string
}
/** An item that arrives at a place. In a table or a topic, it replaces the item with its ID. */
export interface MessageStay extends MessageRecord {
  /** The name of the place. */
  place: string
  /** The place from which the item came. */
  from?: string
  /** The event at which the item leaves. By default, it stays. */
  endEvent?: number
  /** One or two words that follow the ID. */
  note?: string
  /** A `missing` item is a dashed outline, a `wrong` one is red, and a `done` one is gray. */
  status?: 'missing' | 'wrong' | 'done'
}
/** A number that grows with the playhead. */
export interface MessageCounter {
  /** The words after the number, which must suit any number, such as `never shipped`. */
  label: string
  /** The events to count. */
  events: readonly ViewRecord[]
  /** Draws the number in red, and only if it is not 0. */
  isFailure?: boolean
}
/** One row of the history. */
export interface MessageTrack {
  /** The name of the row. */
  title: string
  /** The instance whose outages the row shows. */
  instance?: string
  /** The queue or line whose length the row plots. */
  backlog?: string
  /** Plots each mark at the height of its duration, up to this limit. */
  maxMs?: number
  /** A dot for each success and a cross for each failure. */
  marks?: readonly (ViewRecord & { durationMs?: number; isFailure?: boolean })[]
  /** Intervals of work. */
  bars?: readonly (ViewRecord & { endEvent: number; tone: MessageTone })[]
}
