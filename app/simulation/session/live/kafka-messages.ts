/** What the Kafka listener and the run exchange about one connection. */
import { deflateSync, inflateSync } from 'fflate/browser'
import type { KafkaRequest } from '../../engine/kafka/kafka-apis.ts'
import { fromByteString, toByteString } from '../../engine/sockets/utf8.ts'
import { installedGlobals } from '../../platform/globals/installed-globals.ts'

/** The offsets of a partition's oldest record and of its next one. */
export interface PartitionBounds {
  readonly start: number
  readonly end: number
}

/** The messages other than `response` let the listener answer an idle client without an input. */
export type KafkaMessage =
  /** `bytes` has one character for each byte. */
  | { readonly kind: 'response'; readonly bytes: string }
  /** Follows the first fetch from a topic, and every append after that. */
  | { readonly kind: 'bounds'; readonly topic: string; readonly partitions: PartitionBounds[] }
  /** From now on, the run repeats this heartbeat for the client. */
  | {
      readonly kind: 'stable'
      readonly member: KafkaRequest<'heartbeat'>
      readonly sessionTimeoutMs: number
    }
  /** The run has stopped repeating the heartbeat, so the broker must answer the next one. */
  | { readonly kind: 'unstable'; readonly groupId: string }

/** A request is stored compressed, because one batch could otherwise fill the recording. */
export const packKafkaRequest = (frame: Uint8Array): string =>
  installedGlobals.btoa(toByteString(deflateSync(frame)))

export const unpackKafkaRequest = (text: string): Uint8Array =>
  inflateSync(fromByteString(installedGlobals.atob(text)))
