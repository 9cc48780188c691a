/** The order of a hash table in Redis, which depends on a random seed that a server draws once. */
export class TableOrder {
  readonly #drawSeed: () => number
  #seed: number | undefined

  constructor(drawSeed: () => number) {
    this.#drawSeed = drawSeed
  }

  /** Returns a positive position, which is also the cursor of `SCAN`. */
  locate(name: string): number {
    this.#seed ??= this.#drawSeed()
    let hash = this.#seed
    for (let i = 0; i <= name.length; i++) {
      hash = Math.imul(hash ^ (name.charCodeAt(i) || 0), 0x21f0aaad)
      hash ^= hash >>> 15
    }
    return (hash >>> 0) + 1
  }

  sort<Item>(items: Iterable<Item>, getName: (item: Item) => string = String): Item[] {
    return Array.from(items, (item) => ({ item, position: this.locate(getName(item)) }))
      .sort((a, b) => a.position - b.position)
      .map(({ item }) => item)
  }
}
