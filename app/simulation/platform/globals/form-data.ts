/** Implements the standard `FormData` class. */
import { Blob, File } from './blob.ts'

type Value = string | File
type Entry = [name: string, value: Value]

function createEntry(name: unknown, value: unknown, fileName: unknown): Entry {
  if (value instanceof File && fileName === undefined) return [String(name), value]
  if (value instanceof Blob) return [String(name), new File([value], fileName ?? 'blob', value)]
  if (fileName === undefined) return [String(name), String(value)]
  throw new TypeError('FormData: A value with a file name must be an instance of Blob.')
}

export class FormData {
  #entries: Entry[] = []

  append(name: unknown, value: unknown, fileName?: unknown): void {
    this.#entries.push(createEntry(name, value, fileName))
  }
  /** Replaces the first entry with this name and removes the others. */
  set(name: unknown, value: unknown, fileName?: unknown): void {
    const entry = createEntry(name, value, fileName)
    const at = this.#entries.findIndex(([other]) => other === entry[0])
    this.delete(name)
    this.#entries.splice(at < 0 ? this.#entries.length : at, 0, entry)
  }
  delete(name: unknown): void {
    this.#entries = this.#entries.filter(([other]) => other !== String(name))
  }
  get(name: unknown): Value | null {
    return this.getAll(name)[0] ?? null
  }
  getAll(name: unknown): Value[] {
    return this.#entries.filter(([other]) => other === String(name)).map(([, value]) => value)
  }
  has(name: unknown): boolean {
    return this.get(name) !== null
  }
  forEach(visit: (value: Value, name: string, all: FormData) => void, self?: unknown): void {
    for (const [name, value] of this.#entries) visit.call(self, value, name, this)
  }
  entries(): IterableIterator<Entry> {
    return this.#entries.map((entry): Entry => [...entry]).values()
  }
  keys(): IterableIterator<string> {
    return this.#entries.map(([name]) => name).values()
  }
  values(): IterableIterator<Value> {
    return this.#entries.map(([, value]) => value).values()
  }
  [Symbol.iterator](): IterableIterator<Entry> {
    return this.entries()
  }
}
