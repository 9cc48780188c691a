/** What a comparison found, in words that the window and the command line share. */
import { Kind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { counted, grouped, timeText } from '../trace/text/format-value.ts'
import { type Alignment, Match, type MatchCode } from './alignment.ts'
import type { Difference } from './differences.ts'
import type { Divergence, RowField } from './divergence.ts'

/** The sign before a line, never colour alone. */
export const signs: Readonly<Record<MatchCode, string>> = {
  [Match.same]: ' ',
  [Match.moved]: '~',
  [Match.changed]: '≠',
  [Match.onlyA]: '−',
  [Match.onlyB]: '+',
  [Match.apartA]: '↕',
  [Match.apartB]: '↕',
}

const fieldWords: Readonly<Record<RowField, string>> = {
  kind: 'what happens',
  time: 'when',
  instance: 'where',
  peer: 'with whom',
  name: 'the name',
  value: 'how much',
  parent: 'what led to it',
  request: 'for which request',
  payload: 'the payload',
}
const differenceWords: Readonly<Record<Difference, string>> = {
  time: 'another time',
  kind: 'another outcome',
  place: 'another instance',
  name: 'another statement',
  value: 'another number',
  payload: 'another payload',
}

/** In what two rows differ: `another instance, another payload`; their time only if it is all. */
export function differenceWordsOf(differences: readonly Difference[]): string {
  const telling = differences.filter((one) => one !== 'time')
  return (telling.length > 0 ? telling : differences).map((one) => differenceWords[one]).join(', ')
}

/** Where two runs part, as a sentence; `names` are what they are called. */
export function partingText(
  alignment: Alignment,
  divergence: Divergence | null,
  names: { readonly a: string; readonly b: string },
): string {
  const { a, b } = alignment
  if (divergence === null) return `Both runs are the same in all ${counted(a.count, 'event')}.`
  const { row, ended, fields } = divergence
  if (ended !== null) {
    return `${names[ended]} ends after ${counted(row - 1, 'event')}, the other goes on.`
  }
  const place = (at: number, timeUs: number) => `event ${grouped(at)}, at ${timeText(timeUs)} s`
  if (row < firstRequest(a)) {
    // Other tables, other code at the top of a file: what comes of it shows in the requests.
    const start = `They start differently, from event ${grouped(row)} on`
    const line = firstRequestParting(alignment)
    if (line < 0) return `${start}, and do the same for every request.`
    const [rowA, rowB] = [alignment.rowA(line), alignment.rowB(line)]
    const parted = rowA === 0 ? place(rowB, b.time(rowB)) : place(rowA, a.time(rowA))
    return `${start}. In the work for requests they part at ${parted}.`
  }
  const where = `They part at ${place(row, Math.min(a.time(row), b.time(row)))}`
  // Of another event all the rest is another too.
  if (fields.includes('kind')) return `${where}.`
  const isStatement = a.kind(row) === Kind.query
  const words = fields.map((field) =>
    field === 'name' && isStatement ? 'the statement' : fieldWords[field],
  )
  return `${where}, in ${words.join(', ')}.`
}

/** The row at which the first request comes; one past the last if there is none. */
function firstRequest(trace: TraceReader): number {
  const isOfLoad = (row: number) =>
    [trace.instance(row), trace.peer(row)].some((lane) => trace.lane(lane).kind === 'load')
  let row = 1
  while (row <= trace.count && !isOfLoad(row)) row++
  return row
}

/** How many rows are the same, moved, changed, or of one run alone. */
export function countsText({ counts }: Alignment, names: { a: string; b: string }): string {
  const { same, moved, changed, onlyA, onlyB, apart } = counts
  const parts = [
    `${counted(same, 'event')} the same`,
    `${grouped(moved)} at another time`,
    `${grouped(changed)} with other contents`,
    ...(apart === 0 ? [] : [`${grouped(apart)} in another order`]),
    `${grouped(onlyA)} only in ${names.a}`,
    `${grouped(onlyB)} only in ${names.b}`,
  ]
  return parts.join(', ')
}

/** The first line that differs in the work for a request; −1 if none does. */
export function firstRequestParting(alignment: Alignment): number {
  let line = alignment.nextParting(-1)
  while (line >= 0 && !isOfRequest(alignment, line)) line = alignment.nextParting(line)
  return line
}

function isOfRequest(alignment: Alignment, line: number): boolean {
  const rowA = alignment.rowA(line)
  const rowB = alignment.rowB(line)
  return (
    (rowA !== 0 && alignment.a.request(rowA) !== 0) ||
    (rowB !== 0 && alignment.b.request(rowB) !== 0)
  )
}
