/** What of a table has room on its service's disk: a token a row, with its key. */
import type { MissingRow } from '../../../app/sdk/orrery.d.ts'
import type { TableShape } from '../../../app/trace/format.ts'
import type { Cells, TableAt } from '../../../app/trace/indexes/table-history.ts'

/** A row as a token. */
export interface Token {
  readonly slot: number
  readonly key: string
  /** Written by the event at the cursor. */
  readonly isFresh: boolean
  /** It is work of the request that is looked at. */
  readonly isFollowed: boolean
  /** There is no such row, and there ought to be. */
  readonly isMissing: boolean
}

/** The instant at which a table is looked at. */
export interface Look {
  readonly row: number
  /** Whether an event is work of the request that is looked at. */
  readonly follows: (event: number) => boolean
  /** Rows that the table ought to have in the end. */
  readonly missing?: readonly MissingRow[]
  /** It is the run's end: what is not there will not come. */
  readonly isEnd?: boolean
  /** What the rows are called that are missing in any table. */
  readonly sought?: readonly MissingRow['value'][]
}

/** Room for a table's tokens. */
export interface Room {
  readonly widthPx: number
  readonly lines: number
}

/** A table on a disk. */
export interface Tray {
  readonly table: string
  readonly count: number
  /** Rows that have no token. */
  readonly more: number
  readonly tokens: readonly Token[]
}

/** Px a token's letter takes, and its rim. */
const letterPx = 6.4
const rimPx = 11
const longestKey = 7
/** Slots that are looked at: a table that is emptied again and again has many empty ones. */
const farthestSlot = 512

const short = (text: string) => (text.length > longestKey ? `…${text.slice(1 - longestKey)}` : text)

/** Keys of a table's rows, short. */
const keyOf = (cells: Cells, key: readonly number[]): string =>
  short((key.length === 0 ? [0] : key).map((column) => cells[column] ?? '–').join(' '))

/** Beside one another: of a whole row of them the first tell enough. */
const mostGaps = 3

/**
 * Places of rows that are not there, between the slots beside which they would stand: known once a
 * later row has come, or the run has ended.
 */
function gapsIn({ slots, columns }: TableAt, { missing = [], isEnd }: Look): readonly Token[] {
  return missing.flatMap(({ column, value }) => {
    const at = columns.indexOf(column)
    const key = String(value)
    const isLater = (cells: Cells | null) =>
      cells !== null && (cells[at] ?? '').localeCompare(key, 'en', { numeric: true }) > 0
    const next = at < 0 ? -1 : slots.findIndex(isLater)
    if (at < 0 || (next < 0 && !isEnd)) return []
    const slot = (next < 0 ? slots.length : next) - 0.5
    return [{ slot, key: short(key), isFresh: false, isFollowed: false, isMissing: true }]
  })
}

/** The row here of what is missing elsewhere. A number is no name: any table may have it. */
function soughtIn({ slots }: TableAt, shape: TableShape | undefined, { sought = [] }: Look) {
  const name = sought.find((value) => Number.isNaN(Number(value)))
  if (name === undefined || shape?.key.length !== 1) return undefined
  const slot = slots.findIndex((cells) => cells?.[shape.key[0]!] === name)
  return slot < 0 ? undefined : slot
}

const widthOf = ({ key }: Token): number => key.length * letterPx + rimPx

/** Lines that tokens take, one after the other; endless if one of them fits in none. */
function linesFor(tokens: readonly Token[], widthPx: number): number {
  let [lines, used] = [1, 0]
  for (const token of tokens) {
    const width = widthOf(token)
    if (width > widthPx) return Number.POSITIVE_INFINITY
    if (used + width > widthPx) [lines, used] = [lines + 1, 0]
    used += width
  }
  return lines
}

/**
 * A table at an instant, with as many rows as there is room for: the last ones, or those around the
 * one that has just changed; in the end those around one that is missing.
 */
export function trayOf(
  table: TableAt,
  shape: TableShape | undefined,
  { widthPx, lines }: Room,
  look: Look,
): Tray {
  const { slots, changed, changedAt } = table
  const gaps = gapsIn(table, look)
  // Told apart by what the missing one is named by.
  const column = gaps.length > 0 ? table.columns.indexOf(look.missing![0]!.column) : -1
  const isNow = changedAt === look.row
  const gap = look.isEnd && gaps[0] ? Math.floor(gaps[0].slot) : undefined
  const found = gap === undefined ? soughtIn(table, shape, look) : undefined
  const focus =
    gap ?? found ?? (isNow ? [...changed.keys()].find((slot) => slots[slot]) : undefined)
  const start = focus ?? slots.length - 1
  let tokens: Token[] = []
  let room = widthPx * lines
  const tokenOf = (slot: number): readonly Token[] => {
    const cells = slots[slot]
    if (!cells) return []
    const key = keyOf(cells, column < 0 ? (shape?.key ?? []) : [column])
    const isFollowed = slot === found || look.follows(table.writtenAt(slot))
    return [{ slot, key, isFresh: isNow && changed.has(slot), isFollowed, isMissing: false }]
  }
  const add = (slot: number): boolean => {
    // The places behind a row come with it.
    const behind = gaps.filter((gap) => Math.floor(gap.slot) === slot).slice(0, mostGaps)
    const own = [...tokenOf(slot), ...behind]
    for (const token of slot > start ? own : own.reverse()) {
      const all = slot > start ? [...tokens, token] : [token, ...tokens]
      if (linesFor(all, widthPx) > lines) return false
      room -= widthOf(token)
      tokens = all
    }
    return true
  }
  // From the changed row backwards, then from it forwards as far as there is room.
  const kept = start === slots.length - 1 ? 0 : (room * 2) / 5
  const isEmpty = table.count === 0 && gap === undefined
  // What is missing may stand before the first row.
  const first = isEmpty ? slots.length : Math.max(Math.min(0, start), start - farthestSlot)
  for (let slot = start; slot >= first && room > kept; slot--) if (!add(slot)) break
  const last = focus === undefined ? start : Math.min(slots.length - 1, start + farthestSlot)
  for (let slot = start + 1; slot <= last; slot++) if (!add(slot)) break
  // What the rows after it have left goes to those before it.
  const reached = Math.floor(tokens[0]?.slot ?? first)
  for (let slot = reached - 1; kept > 0 && slot >= first; slot--) if (!add(slot)) break
  const there = tokens.filter(({ isMissing }) => !isMissing).length
  return {
    table: table.table,
    count: table.count,
    more: table.count - there,
    tokens,
  }
}
