/** Finds the records of a view that are in effect at a trace row. */
import type { LabView } from '../../../app/protocol/lab-views.ts'
import type { ViewRecord } from '../../../app/sdk/orrery.d.ts'

/** Returns the number of records at or before a row. The records must be sorted by event. */
function countUpTo(records: readonly ViewRecord[], row: number): number {
  let low = 0
  let high = records.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (records[middle]!.event <= row) low = middle + 1
    else high = middle
  }
  return low
}

export function listUpTo<T extends ViewRecord>(records: readonly T[] | undefined, row: number) {
  return records?.slice(0, countUpTo(records, row)) ?? []
}

export function findLatest<T extends ViewRecord>(records: readonly T[] | undefined, row: number) {
  return records?.[countUpTo(records, row) - 1]
}

/** Returns the lists of records that a view draws. */
export function listDrawnRecords(view: LabView): readonly (readonly ViewRecord[])[] {
  switch (view.kind) {
    case 'ring':
      return [view.data.tokens ?? [], view.data.keys ?? []]
    case 'windows':
      return [view.data.events, view.data.windows ?? [], view.data.watermarks ?? []]
    case 'history':
      return [view.data.operations, view.data.responses]
    default:
      return []
  }
}

/** Returns the last row, up to `row`, at which any of the lists has a record. */
export function findLastChange(lists: readonly (readonly ViewRecord[])[], row: number): number {
  return Math.max(0, ...lists.map((records) => findLatest(records, row)?.event ?? 0))
}

const collator = new Intl.Collator('en', { numeric: true })

/** Returns the distinct names in natural order, so that `shard#10` follows `shard#9`. */
export function sortNames(names: readonly string[]): string[] {
  return [...new Set(names)].sort(collator.compare)
}
