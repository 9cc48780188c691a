/** Installs deterministic versions of the globals that browsers and Node.js share. */

import type { SeededRandom } from '../../engine/random.ts'
import {
  AbortController,
  AbortSignal,
  setAbortTimeoutScheduler,
  type VirtualTimeoutScheduler,
} from './abort.ts'
import { Blob, File } from './blob.ts'
import { CustomEvent, DOMException, Event, EventTarget } from './event-target.ts'
import { FormData } from './form-data.ts'
import { Headers } from './headers.ts'
import type { HostFunctions } from './host-functions.ts'
import { refuseMissingGlobalMembers } from './missing-members.ts'
import { assertCallbackArgument } from './node-errors.ts'
import { Request } from './request.ts'
import { Response } from './response.ts'
import { webStreamClasses } from './streams/stream-classes.ts'
import { structuredClone } from './structured-clone.ts'
import { CryptoKey, createSubtleCrypto, type ThreadPool } from './subtle-crypto.ts'
import { createEncodingGlobals, toUint8Array } from './text-encoding.ts'
import { createUrlClass } from './url.ts'
import { createUrlPatternClass } from './url-pattern.ts'
import { URLSearchParams } from './url-search-params.ts'

export interface WebGlobalDependencies {
  readonly platform: HostFunctions
  /** Returns the random number generator of the running instance. */
  readonly getRandom: () => SeededRandom
  readonly scheduleTimeout: VirtualTimeoutScheduler
  readonly completeOnThreadPool: ThreadPool
  /** Returns the virtual milliseconds since the running instance started. */
  readonly sinceMs: () => number
  /** Returns the Unix time at which the running instance started. */
  readonly getOriginMs: () => number
}

export function installWebGlobals(realm: object, dependencies: WebGlobalDependencies): void {
  const { platform, scheduleTimeout, sinceMs, getOriginMs } = dependencies
  setAbortTimeoutScheduler(scheduleTimeout)
  const globals = {
    URL: createUrlClass(platform),
    URLPattern: createUrlPatternClass(platform),
    URLSearchParams,
    ...createEncodingGlobals(platform),
    Event,
    CustomEvent,
    EventTarget,
    AbortController,
    AbortSignal,
    DOMException,
    Blob,
    File,
    FormData,
    Headers,
    Request,
    Response,
    ...webStreamClasses,
    CryptoKey,
    structuredClone,
    queueMicrotask: (task: () => unknown) => {
      assertCallbackArgument(task)
      // The task receives no argument, and a promise that it returns is not awaited.
      void Promise.resolve().then(() => void task())
    },
    performance: Object.freeze({
      [Symbol.toStringTag]: 'Performance',
      now: sinceMs,
      get timeOrigin() {
        return getOriginMs()
      },
    }),
    crypto: createCrypto(dependencies),
  }
  refuseMissingGlobalMembers(globals.URL as object)
  for (const [name, value] of Object.entries(globals)) {
    // Libraries such as axios recognize an instance of a class by its tag.
    const { prototype } = value as { prototype: object }
    if (/^[A-Z]/.test(name) && !Object.hasOwn(prototype, Symbol.toStringTag))
      Object.defineProperty(prototype, Symbol.toStringTag, { value: name, configurable: true })
    Object.defineProperty(realm, name, { value, writable: true, configurable: true })
  }
}

function createCrypto({
  platform,
  getRandom,
  completeOnThreadPool,
}: WebGlobalDependencies): object {
  const fill = (bytes: Uint8Array) => {
    const random = getRandom()
    for (let i = 0; i < bytes.length; i++) bytes[i] = random.below(256)
  }
  return Object.freeze({
    [Symbol.toStringTag]: 'Crypto',
    randomUUID: () => randomUUID(getRandom()),
    getRandomValues: <T extends ArrayBufferView>(into: T): T => {
      fill(toUint8Array(into))
      return into
    },
    subtle: createSubtleCrypto(platform, fill, completeOnThreadPool),
  })
}

/** Generates a version 4 UUID from the given random number generator. */
function randomUUID(random: SeededRandom): string {
  let digits = ''
  for (let i = 0; i < 32; i++) {
    const draw = random.below(16)
    const digit = i === 12 ? 4 : i === 16 ? (draw & 3) | 8 : draw
    digits += digit.toString(16)
    if (i === 7 || i === 11 || i === 15 || i === 19) digits += '-'
  }
  return digits
}
