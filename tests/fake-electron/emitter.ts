/** The subset of Node's EventEmitter that a sandboxed preload can use. */
export class PreloadEventEmitter {
  readonly #listeners = new Map<string, ((...values: unknown[]) => void)[]>()

  on(name: string, listener: (...values: unknown[]) => void): this {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener])
    return this
  }
  removeAllListeners(name: string): this {
    this.#listeners.delete(name)
    return this
  }
  emit(name: string, ...values: unknown[]): boolean {
    const listeners = this.#listeners.get(name) ?? []
    for (const listener of listeners) listener(...values)
    return listeners.length > 0
  }
}
