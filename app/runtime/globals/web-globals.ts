/** The globals that browsers and Node share, as far as they can be a run's own. */

import type { Random } from '../../engine/random.ts'
import { runEpochMs } from '../../protocol/run-epoch.ts'
import { AbortController, AbortSignal, type Later, setLater } from './abort.ts'
import { CustomEvent, DOMException, Event, EventTarget } from './events.ts'
import type { Platform } from './host-functions.ts'
import { checkCallback } from './node-errors.ts'
import { structuredClone } from './structured-clone.ts'
import { bytesOf, byteWords } from './text-encoding.ts'
import { urlClass } from './url.ts'
import { URLSearchParams } from './url-search-params.ts'

/** What they are made of. */
export interface WebPorts {
  readonly platform: Platform
  /** The stream of whoever is running. */
  readonly chance: () => Random
  readonly later: Later
  /** Virtual ms since the run began. */
  readonly sinceMs: () => number
}

/** Gives the realm its web words. */
export function installWeb(realm: object, { platform, chance, later, sinceMs }: WebPorts): void {
  setLater(later)
  const words = {
    ...{ URL: urlClass(platform), URLSearchParams, ...byteWords(platform) },
    ...{ Event, CustomEvent, EventTarget, AbortController, AbortSignal, DOMException },
    structuredClone,
    queueMicrotask: (task: () => unknown) => {
      checkCallback(task)
      // The task receives no argument, and a promise that it returns is not awaited.
      void Promise.resolve().then(() => void task())
    },
    performance: Object.freeze({ now: sinceMs, timeOrigin: runEpochMs }),
    crypto: cryptoOf(platform, chance),
  }
  for (const [name, value] of Object.entries(words)) {
    Object.defineProperty(realm, name, { value, writable: true, configurable: true })
  }
}

/** Largest result of a digest, bytes. */
const longestDigest = 64

function cryptoOf(platform: Platform, chance: () => Random): object {
  const fill = (bytes: Uint8Array) => {
    const draws = chance()
    for (let i = 0; i < bytes.length; i++) bytes[i] = draws.below(256)
  }
  return Object.freeze({
    randomUUID: () => randomUUID(chance()),
    getRandomValues: <T extends ArrayBufferView>(into: T): T => {
      fill(bytesOf(into))
      return into
    },
    subtle: Object.freeze({
      async digest(how: string | { name: string }, data: ArrayBuffer | ArrayBufferView) {
        const name = typeof how === 'string' ? how : how.name
        const digest = new Uint8Array(longestDigest)
        const size = platform.digest(name, bytesOf(data), digest)
        if (size > 0) return digest.buffer.slice(0, size)
        const message = `Unrecognized algorithm name ${name}: there are SHA-1, -256, -384 and -512`
        throw new DOMException(message, 'NotSupportedError')
      },
    }),
  })
}

/** A version 4 UUID of the running instance's own stream. */
function randomUUID(draws: Random): string {
  let digits = ''
  for (let i = 0; i < 32; i++) {
    const draw = draws.below(16)
    const digit = i === 12 ? 4 : i === 16 ? (draw & 3) | 8 : draw
    digits += digit.toString(16)
    if (i === 7 || i === 11 || i === 15 || i === 19) digits += '-'
  }
  return digits
}
