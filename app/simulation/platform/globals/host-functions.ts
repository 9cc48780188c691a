import type { LuaScriptRunner } from '../../../model/protocol/lua-scripts.ts'

/**
 * Pure host functions that implement large web standards. They return only strings and numbers and
 * are held in closures, so that no host object leaks into the realm.
 */
export interface HostFunctions {
  /**
   * Parses a URL and returns its {@link urlPartNames}, one per line, or null if the URL is invalid.
   * `changed` specifies a part to replace and its new value.
   */
  url(text: string, base?: string, changed?: readonly [part: string, value: string]): string | null
  /**
   * Takes the arguments of `new URLPattern` and of `exec` as JSON. Returns JSON with an `error`, or
   * with a `value`: the match, or the parts of the pattern if there is no input.
   */
  urlPattern(pattern: string, input?: string): string
  /** Encodes text as UTF-8 into `into` and returns the number of bytes written. */
  encode(text: string, into: Uint8Array): number
  /** Creates a streaming decoder. Returns null for an unknown encoding. */
  decoder(encoding: string, options: HostTextDecoderOptions): HostTextDecoder | null
  /**
   * Writes an MD5, SHA-1, SHA-256, SHA-384, or SHA-512 digest into `into`. Returns its size in
   * bytes, or 0 for an unknown algorithm.
   */
  digest(name: string, bytes: Uint8Array, into: Uint8Array): number
  /**
   * Fills `into` with a key. `method` is a {@link KeyDerivation} as JSON. Returns null, or the code
   * and the message of an error on two lines.
   */
  deriveKey(method: string, password: Uint8Array, salt: Uint8Array, into: Uint8Array): string | null
  readonly runLua: LuaScriptRunner
  /** Adds a task that never throws to the tick queue, which is drained after each event. */
  nextTick(task: () => void): void
}
export type KeyDerivation =
  { readonly iterations: number; readonly digest: string } | { readonly scrypt: object }
export interface HostTextDecoderOptions {
  readonly fatal?: boolean
  readonly ignoreBOM?: boolean
}
/** Decodes bytes to text. `decode` returns null for invalid input if `fatal` is set. */
export interface HostTextDecoder {
  readonly encoding: string
  readonly decode: (bytes: Uint8Array | undefined, isStream: boolean) => string | null
}

/** The readable properties of a URL. */
export const urlPartNames = [
  ...(['href', 'origin', 'protocol', 'username', 'password'] as const),
  ...(['host', 'hostname', 'port', 'pathname', 'search', 'hash'] as const),
] as const

/** The parts of a `URLPattern` and of its matches. */
export const urlPatternPartNames = [
  ...(['protocol', 'username', 'password', 'hostname', 'port'] as const),
  ...(['pathname', 'search', 'hash'] as const),
] as const
