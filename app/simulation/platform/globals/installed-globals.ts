/**
 * Gives realm code typed access to the globals that depend on host functions. They exist only after
 * `installWebGlobals` has run, so they must not be read while a module is loading.
 */
import type { urlPartNames } from './host-functions.ts'

export type ParsedUrl = Readonly<Record<(typeof urlPartNames)[number], string>>

interface InstalledGlobals {
  readonly URL: new (text: string, base?: string) => ParsedUrl
  readonly URLPattern: unknown
  readonly TextEncoder: new () => { encode(text: string): Uint8Array }
  readonly TextDecoder: new (
    encoding?: string,
    options?: { fatal?: boolean; ignoreBOM?: boolean },
  ) => {
    readonly encoding: string
    decode(bytes?: Uint8Array, options?: { stream: boolean }): string
  }
  readonly Response: new (body: unknown) => { readonly body: unknown; textStream(): unknown }
  atob(text: string): string
  btoa(text: string): string
}

export const installedGlobals = globalThis as unknown as InstalledGlobals

export const encodeUtf8 = (text: string): Uint8Array =>
  new installedGlobals.TextEncoder().encode(text)

export const encodeBase64 = (bytes: Uint8Array): string =>
  installedGlobals.btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))

export const decodeBase64 = (text: string): Uint8Array =>
  Uint8Array.from(installedGlobals.atob(text), (character) => character.charCodeAt(0))
