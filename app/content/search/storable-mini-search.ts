/**
 * Saves and restores the state of MiniSearch. Its own `loadJS` creates the maps of every term,
 * which takes longer than a search may. This class creates them when a query needs them.
 */
import MiniSearch from 'minisearch'

/** For each field, how often the term occurs in each document. */
type Postings = [term: string, fields: [field: number, counts: [number, number][]][]]

export interface StoredMiniSearch {
  readonly nextId: number
  readonly documentIds: Map<number, unknown>
  readonly fieldLengths: Map<number, number[]>
  readonly averageFieldLengths: number[]
  /** Lists of postings as JSON, by the first letters of their terms. */
  readonly groups: Map<string, string>
}

/** A prefix search must have at least this many letters. */
const groupNameLength = 2

export class StorableMiniSearch<Document> extends MiniSearch<Document> {
  #unreadGroups = new Map<string, string>()

  save(): StoredMiniSearch {
    for (const name of this.#unreadGroups.keys()) this.readTermsStartingWith(name)
    const groups = new Map<string, Postings[]>()
    for (const [term, fields] of this._index) {
      const name = term.slice(0, groupNameLength)
      if (!groups.has(name)) groups.set(name, [])
      groups.get(name)!.push([term, [...fields].map(([field, counts]) => [field, [...counts]])])
    }
    return {
      nextId: this._nextId,
      documentIds: this._documentIds,
      fieldLengths: this._fieldLength,
      averageFieldLengths: this._avgFieldLength,
      groups: new Map([...groups].map(([name, postings]) => [name, JSON.stringify(postings)])),
    }
  }

  /** The index must be empty. It takes ownership of `stored`. */
  restore(stored: StoredMiniSearch): void {
    this._nextId = stored.nextId
    this._documentCount = stored.documentIds.size
    this._documentIds = stored.documentIds
    for (const [shortId, id] of stored.documentIds) this._idToShortId.set(id, shortId)
    this._fieldLength = stored.fieldLengths
    this._avgFieldLength = stored.averageFieldLengths
    this.#unreadGroups = stored.groups
  }

  /** Call this with each term of a query, before the term is looked up. */
  readTermsStartingWith(prefix: string): void {
    const name = prefix.slice(0, groupNameLength)
    const group: Postings[] = JSON.parse(this.#unreadGroups.get(name) ?? '[]')
    this.#unreadGroups.delete(name)
    for (const [term, storedFields] of group) {
      // Documents that were added after the restoration can have the term too.
      const fields = this._index.fetch(term, () => new Map())
      for (const [field, counts] of storedFields) {
        // MiniSearch has not seen these postings, so it has not removed those of discarded texts.
        const current = counts.filter(([id]) => this._documentIds.has(id))
        fields.set(field, new Map([...current, ...(fields.get(field) ?? [])]))
      }
    }
  }
}
