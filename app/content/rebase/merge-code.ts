/** Merges two changes to one TypeScript file. Comments and formatting never cause a conflict. */
import { diffArrays } from 'diff'
import { isSameCode, parseCode } from './normalize-code.ts'

export interface MergeConflict {
  /** The one-based line in the original. */
  readonly line: number
  readonly original: string
  readonly own: string
  readonly upstream: string
}

export interface MergedCode {
  /** Contains markers around each conflict. */
  readonly text: string
  /** Contains the own side of each conflict. */
  readonly ownText: string
  readonly conflicts: readonly MergeConflict[]
}

/** Replaces the items of the original from `start` up to `end`. */
interface Change {
  readonly start: number
  end: number
  text: string
  readonly isOwn: boolean
}

/** A part of the original, and its text in both versions. */
interface Region {
  readonly start: number
  readonly end: number
  readonly original: string
  readonly own: string
  readonly upstream: string
}

const splitLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
const splitWords = (text: string): string[] => text.match(/[\w$]+|\s+|\S/g) ?? []

function listChanges(original: string[], changed: string[], isOwn: boolean): Change[] {
  const changes: Change[] = []
  let position = 0
  for (const { added, removed, value } of diffArrays(original, changed)) {
    if ((added || removed) && changes.at(-1)?.end !== position)
      changes.push({ start: position, end: position, text: '', isOwn })
    if (added) changes.at(-1)!.text += value.join('')
    else position += value.length
    if (removed) changes.at(-1)!.end = position
  }
  return changes
}

/** Divides the original into regions, so that the changes that overlap share one. */
function listRegions(
  split: (text: string) => string[],
  versions: Pick<Region, 'original' | 'own' | 'upstream'>,
): Region[] {
  const items = split(versions.original)
  const changes = [
    ...listChanges(items, split(versions.own), true),
    ...listChanges(items, split(versions.upstream), false),
  ].sort((a, b) => a.start - b.start || a.end - b.end)
  const regions: Region[] = []
  const addRegion = (start: number, end: number, group: readonly Change[]): void => {
    const apply = (side: readonly Change[]): string =>
      side
        .map(({ start: from, text }, at) => {
          return items.slice(side[at - 1]?.end ?? start, from).join('') + text
        })
        .join('') + items.slice(side.at(-1)?.end ?? start, end).join('')
    const own = apply(group.filter(({ isOwn }) => isOwn))
    const upstream = apply(group.filter(({ isOwn }) => !isOwn))
    regions.push({ start, end, original: apply([]), own, upstream })
  }
  let position = 0
  while (changes.length > 0) {
    const group = [changes.shift()!]
    const { start } = group[0]!
    let { end } = group[0]!
    // Two insertions at one place have no order. Adjacent words usually depend on each other.
    const overlaps = (next: Change) =>
      next.start < end || next.end === start || (split === splitWords && next.start === end)
    while (changes[0] && overlaps(changes[0])) {
      end = Math.max(end, changes[0].end)
      group.push(changes.shift()!)
    }
    addRegion(position, start, [])
    addRegion(start, end, group)
    position = end
  }
  addRegion(position, items.length, [])
  return regions
}

/** Returns null if both versions have changed the region differently. */
function chooseSide({ original, own, upstream }: Region): string | null {
  if (own === original) return upstream
  return upstream === original || upstream === own ? own : null
}

function mergeWords(region: Region): string | null {
  const parts = listRegions(splitWords, region).map(chooseSide)
  return parts.includes(null) ? null : parts.join('')
}

type ConflictSides = Omit<MergeConflict, 'line'>

const formatPatchMarkers = ({ original, own, upstream }: ConflictSides): string =>
  `<<<<<<< patch\n${own}||||||| old code\n${original}=======\n${upstream}>>>>>>> new code\n`

/** Applies the change from `original` to `upstream` to `own`, which has the same origin. */
export function mergeCode(
  original: string,
  own: string,
  upstream: string,
  formatMarkers: (sides: ConflictSides) => string = formatPatchMarkers,
): MergedCode {
  const succeed = (text: string): MergedCode => ({ text, ownText: text, conflicts: [] })
  if (own === original) return succeed(upstream)
  if (upstream === original) return succeed(own)
  const regions = listRegions(splitLines, { original, own, upstream })
  const replaceRegion = (region: Region, text: string): string =>
    regions.map((other) => (other === region ? text : other.original)).join('')
  const resolve = (region: Region): string | null => {
    const isCosmetic = (text: string) => isSameCode(original, replaceRegion(region, text))
    if (isCosmetic(region.upstream)) {
      // Both sides can insert a comment at one place.
      return region.original === '' ? region.own + region.upstream : region.own
    }
    return mergeWords(region)
  }
  const assemble = (parts: readonly (string | null)[]): MergedCode => ({
    text: parts.map((part, at) => part ?? formatMarkers(regions[at]!)).join(''),
    ownText: parts.map((part, at) => part ?? regions[at]!.own).join(''),
    conflicts: regions
      .filter((_, at) => parts[at] === null)
      .map(({ start, end: _, ...sides }) => ({ line: start + 1, ...sides })),
  })
  const sides = regions.map(chooseSide)
  const merged = assemble(sides.map((side, at) => side ?? resolve(regions[at]!)))
  const isClean = merged.conflicts.length === 0
  if (isSameCode(original, upstream))
    return isClean && isSameCode(own, merged.text) ? merged : succeed(own)
  // A merge of words that yields invalid code is a conflict after all.
  return isClean && parseCode(merged.text) === null ? assemble(sides) : merged
}
