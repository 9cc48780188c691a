/**
 * A growable list of unsigned 32-bit integers. It uses four bytes per item, whereas an array uses
 * at least eight.
 */
export class Uint32List {
  length = 0
  #items = new Uint32Array(256)

  at(index: number): number {
    return this.#items[index]!
  }
  push(item: number): void {
    if (this.length === this.#items.length) {
      const larger = new Uint32Array(this.length * 2)
      larger.set(this.#items)
      this.#items = larger
    }
    this.#items[this.length++] = item
  }
  set(index: number, item: number): void {
    this.#items[index] = item
  }

  /** Returns the number of items that are less than or equal to `item`. The list must be sorted. */
  countUpTo(item: number): number {
    let low = 0
    let high = this.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#items[middle]! <= item) low = middle + 1
      else high = middle
    }
    return low
  }

  /**
   * Returns the last item that is less than or equal to `item`, or 0 if there is none. The list
   * must be sorted.
   */
  lastUpTo(item: number): number {
    const count = this.countUpTo(item)
    return count === 0 ? 0 : this.#items[count - 1]!
  }
}
