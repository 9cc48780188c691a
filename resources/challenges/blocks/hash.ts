// To use this block in a service:
//
//   import { hash } from './blocks/hash.ts'
//
//   const shard = Number.parseInt(hash(key), 36) % 3

/**
 * Returns eight base-36 characters that depend only on the text.
 * Different texts can collide, and the hash is not cryptographic.
 */
export function hash(text: string): string {
  let [a, b] = [0x811c9dc5, 0x9e3779b9]
  for (let i = 0; i < text.length; i++) {
    a = Math.imul(a ^ text.charCodeAt(i), 0x01000193)
    b = Math.imul(b ^ text.charCodeAt(i), 0x85ebca6b) ^ (b >>> 13)
  }
  return [a, b].map((half) => ((half >>> 0) % 36 ** 4).toString(36).padStart(4, '0')).join('')
}
