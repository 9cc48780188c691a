/** Installs deterministic versions of the globals that browsers and Node.js share. */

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

export interface WebPorts {
  readonly platform: Platform
  /** Returns the random number generator of the running instance. */
  readonly chance: () => Random
  readonly later: Later
  /** Returns the virtual milliseconds since the start of the run. */
  readonly sinceMs: () => number
}

export function installWeb(realm: object, { platform, chance, later, sinceMs }: WebPorts): void {
  setLater(later)
  const globals = {
    ...{ URL: urlClass(platform), URLSearchParams, ...byteWords(platform) },
    ...{ Event, CustomEvent, EventTarget, AbortController, AbortSignal, DOMException },
    structuredClone,
    queueMicrotask: (task: () => unknown) => {
      checkCallback(task)
      // The task receives no argument, and a promise that it returns is not awaited.
      void Promise.resolve().then(() => void task())
    },
    performance: Object.freeze({ now: sinceMs, timeOrigin: runEpochMs }),
    crypto: createCrypto(platform, chance),
  }
  for (const [name, value] of Object.entries(globals)) {
    Object.defineProperty(realm, name, { value, writable: true, configurable: true })
  }
}

/** The size of the largest digest, in bytes. */
const maxDigestBytes = 64

function createCrypto(platform: Platform, chance: () => Random): object {
  const fill = (bytes: Uint8Array) => {
    const random = chance()
    for (let i = 0; i < bytes.length; i++) bytes[i] = random.below(256)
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
        const digest = new Uint8Array(maxDigestBytes)
        const size = platform.digest(name, bytesOf(data), digest)
        if (size > 0) return digest.buffer.slice(0, size)
        const message = `Unrecognized algorithm name ${name}: there are SHA-1, -256, -384 and -512`
        throw new DOMException(message, 'NotSupportedError')
      },
    }),
  })
}

/** Generates a version 4 UUID from the given random number generator. */
function randomUUID(random: Random): string {
  let digits = ''
  for (let i = 0; i < 32; i++) {
    const draw = random.below(16)
    const digit = i === 12 ? 4 : i === 16 ? (draw & 3) | 8 : draw
    digits += digit.toString(16)
    if (i === 7 || i === 11 || i === 15 || i === 19) digits += '-'
  }
  return digits
}
