/** Declares what the Kafka listener uses of a library that has no declarations. */

declare module 'crc-32/crc32c.js' {
  /** The result is a signed 32-bit integer. */
  export function buf(data: Uint8Array): number
}
