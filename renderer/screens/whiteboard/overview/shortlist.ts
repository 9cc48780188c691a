/** Keeps the cheapest items of a search. Of two with the same cost, the earlier one comes first. */
export class Shortlist<Item> {
  readonly #capacity: number
  readonly #entries: { readonly item: Item; readonly cost: number }[] = []

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** The cheapest item comes first. */
  get items(): Item[] {
    return this.#entries.map(({ item }) => item)
  }

  /** Returns whether an item with this cost would be kept. */
  accepts(cost: number): boolean {
    return this.#entries.length < this.#capacity || cost < this.#entries.at(-1)!.cost
  }

  add(item: Item, cost: number): void {
    const index = this.#entries.findLastIndex((entry) => entry.cost <= cost) + 1
    this.#entries.splice(index, 0, { item, cost })
    if (this.#entries.length > this.#capacity) this.#entries.pop()
  }
}
