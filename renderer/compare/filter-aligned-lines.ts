import { type RunAlignment, RunAlignmentMatchKind } from '../../app/compare/align-runs.ts'

export interface RunDiffLineFilter {
  /** Omits events that are identical or that differ only in time or order. */
  readonly onlyDifferences: boolean
  /** The row in A of the only request to list, for both runs. 0 lists all requests. */
  readonly request: number
}

/** Returns the numbers of the lines that pass the filter, in ascending order. */
export function filterRunDiffLines(alignment: RunAlignment, filter: RunDiffLineFilter): Int32Array {
  const { a, b } = alignment
  const { onlyDifferences, request } = filter
  const requestB = request === 0 || request > a.count ? 0 : alignment.matchOfA(request)
  const lines = new Int32Array(alignment.length)
  let count = 0
  for (let line = 0; line < alignment.length; line++) {
    if (onlyDifferences && !isDifference(alignment.match(line))) continue
    if (request !== 0) {
      const rowA = alignment.rowA(line)
      const rowB = alignment.rowB(line)
      const inA = rowA !== 0 && (rowA === request || a.request(rowA) === request)
      const inB =
        rowB !== 0 && requestB !== 0 && (rowB === requestB || b.request(rowB) === requestB)
      if (!inA && !inB) continue
    }
    lines[count++] = line
  }
  return lines.slice(0, count)
}

function isDifference(match: number): boolean {
  return (
    match === RunAlignmentMatchKind.changed ||
    match === RunAlignmentMatchKind.onlyA ||
    match === RunAlignmentMatchKind.onlyB
  )
}
