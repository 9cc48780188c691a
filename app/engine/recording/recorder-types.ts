/** What a recorder is given. */
import type { Lane } from '../../trace/format.ts'

/** A running hash over bytes. */
export interface Hash {
  update(bytes: Uint8Array): void
  /** Hexadecimal digest of all bytes so far and of these; the hash goes on without them. */
  sofar(bytes: Uint8Array): string
  /** Hexadecimal digest; ends the hash. */
  digest(): string
}

/** Whom a recorder tells, and where its memory comes from. */
export interface RecorderPorts {
  /** Memory for a chunk of rows or payloads that is shown; shared where somebody watches. */
  allocate(kind: 'rows' | 'payloads', bytes: number): ArrayBufferLike
  named(name: string): void
  joined(lane: Lane): void
}
/** How much is kept, and whether it is hashed. */
export interface RecorderOptions {
  /** Keep at most this many rows; 0 keeps none, for runs that are only counted or fingerprinted. */
  rows: number
  payloadBytes: number
  /** What of it goes to whoever watches the run: the rest is for its checks. All, unless said. */
  shown?: { readonly rows: number; readonly payloadBytes: number }
  /** null: no fingerprint, as in sweeps. */
  hash: Hash | null
}
