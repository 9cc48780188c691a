/**
 * Releases stored user data under the text of cards, predictions, and checks. A table for each
 * shipped lab maps that text to stable IDs, so that the lab does not have to keep it.
 */
import { slugify } from '../../model/lab/slugify.ts'

export const labItemKinds = ['cards', 'predictions', 'checks'] as const
export type LabItemKind = (typeof labItemKinds)[number]

/** A card, prediction, or check of the current version of a lab. */
export interface LabItem {
  /** Undefined if the author has not declared an ID. */
  readonly id?: string
  /** The question without its links, or the name of the check. */
  readonly text: string
  /** The options of a prediction. */
  readonly options?: readonly string[]
}

export interface ReleasedItem {
  readonly id: string
  /** Absent if the item already had its ID when it was released. */
  readonly text?: string
  /** Maps the released text of a prediction's reworded options to their current text. */
  readonly options?: Readonly<Record<string, string>>
  /** The reason why the item was removed from the lab. */
  readonly retired?: string | undefined
  /** The last wording of a retired prediction. Unlike `text`, it is never the key of an answer. */
  readonly question?: string
}

export type ReleasedIdTable = Readonly<Record<LabItemKind, readonly ReleasedItem[]>>

export const emptyReleasedIdTable: ReleasedIdTable = { cards: [], predictions: [], checks: [] }

/**
 * Finds the current version of a released item by its ID, or else by its unchanged text. Entries
 * that share an ID are wordings of the same item.
 */
export function findReleasedItem<Item extends LabItem>(
  items: readonly Item[],
  table: readonly ReleasedItem[],
  released: ReleasedItem,
): Item | undefined {
  if (released.retired !== undefined) return undefined
  const isWording = (text: string) =>
    table.some((entry) => entry.id === released.id && entry.text === text)
  return items.find(({ id }) => id === released.id) ?? items.find(({ text }) => isWording(text))
}

/** Finds the item that stored data refers to by its ID, its text, or both. */
export function findStoredItem<Item extends LabItem>(
  items: readonly Item[],
  table: readonly ReleasedItem[],
  stored: Partial<LabItem>,
): Item | undefined {
  const byId = items.find(({ id }) => id !== undefined && id === stored.id)
  if (byId !== undefined || stored.text === undefined) return byId
  const released = table.find(({ text }) => text === stored.text)
  if (released !== undefined) return findReleasedItem(items, table, released)
  // A custom lab has no table. Its author can use the slug of the old text as the ID instead.
  const slug = slugify(stored.text)
  return items.find(({ text }) => text === stored.text) ?? items.find(({ id }) => id === slug)
}
