/**
 * Pure functions of the host, for standards that are long and that it knows: they take and answer
 * texts and numbers only, and are kept in closures, so that nothing of the host's world gets into
 * the realm.
 */
export interface Platform {
  /**
   * A URL, resolved: its {@link urlParts}, a line each. Null for one that is none. `changed` are a
   * part and its new value.
   */
  url(text: string, base?: string, changed?: readonly [part: string, value: string]): string | null
  /** Bytes of a text, written into `into`: how many. */
  encode(text: string, into: Uint8Array): number
  /** A decoder that keeps what a part left unfinished; null for an unknown encoding. */
  decoder(encoding: string, options: DecoderOptions): Decoder | null
  /** SHA-1, -256, -384 or -512 written into `into`: its size, 0 for another name. */
  digest(name: string, bytes: Uint8Array, into: Uint8Array): number
}
/** What a `TextDecoder` is made with. */
export interface DecoderOptions {
  readonly fatal?: boolean
  readonly ignoreBOM?: boolean
}
/** Text of some bytes; null for what `fatal` does not let pass. */
export interface Decoder {
  readonly encoding: string
  readonly decode: (bytes: Uint8Array | undefined, isStream: boolean) => string | null
}

/** The parts of a URL that can be read. */
export const urlParts = [
  ...(['href', 'origin', 'protocol', 'username', 'password'] as const),
  ...(['host', 'hostname', 'port', 'pathname', 'search', 'hash'] as const),
] as const
