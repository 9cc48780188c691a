/** The built-ins of Node.js 26 that `tsc` declares, but that the editor's older compiler lacks. */

interface RegExpConstructor {
  /** Escapes a string so that a regular expression matches it literally. */
  escape(text: string): string
}

interface Map<K, V> {
  /** Returns the value of `key`, after setting it to `value` if the key is missing. */
  getOrInsert(key: K, value: V): V
  /** Returns the value of `key`, after computing and setting it if the key is missing. */
  getOrInsertComputed(key: K, compute: (key: K) => V): V
}
interface WeakMap<K extends WeakKey, V> {
  getOrInsert(key: K, value: V): V
  getOrInsertComputed(key: K, compute: (key: K) => V): V
}

interface IteratorConstructor {
  /** Returns the items of each iterable in turn. */
  concat<T>(...iterables: Iterable<T>[]): IteratorObject<T, undefined>
}

interface Base64DecodingOptions {
  alphabet?: 'base64' | 'base64url'
  lastChunkHandling?: 'loose' | 'strict' | 'stop-before-partial'
}
interface Uint8Array<TArrayBuffer extends ArrayBufferLike> {
  toBase64(options?: { alphabet?: 'base64' | 'base64url'; omitPadding?: boolean }): string
  toHex(): string
  setFromBase64(text: string, options?: Base64DecodingOptions): { read: number; written: number }
  setFromHex(text: string): { read: number; written: number }
}
interface Uint8ArrayConstructor {
  fromBase64(text: string, options?: Base64DecodingOptions): Uint8Array<ArrayBuffer>
  fromHex(text: string): Uint8Array<ArrayBuffer>
}
