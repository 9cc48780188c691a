/**
 * A PRNG that produces identical values in every JavaScript engine and on every machine. It uses
 * xoshiro128** (Blackman and Vigna, 2018), seeded by mixing the seed and the stream number.
 */

const ln2 = Math.LN2
const steps = 4096

/**
 * A table of −ln x for x from ½ to 1 in 4,096 steps. It uses only basic arithmetic, because
 * `Math.log` differs between engines.
 */
const negativeLog = new Float64Array(steps + 2)
for (let i = 0; i <= steps; i++) {
  // ln x = 2 artanh((x − 1) / (x + 1)), and this series converges quickly near 1.
  const x = 0.5 + i / (2 * steps)
  const ratio = (x - 1) / (x + 1)
  let sum = 0
  let power = ratio
  for (let k = 1; k < 200; k += 2) {
    sum += power / k
    power *= ratio * ratio
  }
  negativeLog[i] = -2 * sum
}
negativeLog[steps] = 0

const golden = 0x9e3779b9

/** A bijective 32-bit mixing function (Stafford's constants, two rounds). */
function mix32(value: number): number {
  let z = Math.imul(value ^ (value >>> 16), 0x21f0aaad)
  z = Math.imul(z ^ (z >>> 15), 0x735a2d97)
  return z ^ (z >>> 15)
}

/** One stream of random numbers. Streams with the same seed are independent in practice. */
export class SeededRandom {
  #a = 0
  #b = 0
  #c = 0
  #d = 0

  constructor(seed: number, stream: number) {
    this.reseed(seed, stream)
  }

  reseed(seed: number, stream: number): void {
    // Mixing again after adding the stream number gives adjacent seeds and streams unrelated
    // states.
    let x = mix32(mix32(seed | 0) + Math.imul(stream, golden))
    const mix = () => {
      x = (x + golden) | 0
      return mix32(x)
    }
    this.#a = mix()
    this.#b = mix()
    this.#c = mix()
    this.#d = mix()
  }

  /** Returns an integer from 0 to 2³² − 1. */
  bits(): number {
    const b = this.#b
    let result = Math.imul(b, 5)
    result = Math.imul((result << 7) | (result >>> 25), 9)
    const c = this.#c ^ this.#a
    const d = this.#d ^ b
    this.#b = b ^ c
    this.#a = this.#a ^ d
    this.#c = c ^ (b << 9)
    this.#d = (d << 11) | (d >>> 21)
    return result >>> 0
  }

  /** Returns a number in [0, 1) with 53 random bits. */
  float(): number {
    const high = this.bits() >>> 5
    return (high * 67108864 + (this.bits() >>> 6)) / 9007199254740992
  }

  /** Returns an integer from 0 to `limit` − 1. */
  below(limit: number): number {
    return Math.floor((this.bits() * limit) / 4294967296)
  }

  /** Returns true with the given probability. */
  chance(probability: number): boolean {
    return this.bits() < probability * 4294967296
  }

  /**
   * Returns an exponential value with mean 1. It interpolates −ln U from a table, with an error
   * below 10⁻⁸.
   */
  exponential(): number {
    const bits = this.bits() || 1
    const zeros = Math.clz32(bits)
    const mantissa = (bits << zeros) >>> 0
    const index = (mantissa >>> 19) & (steps - 1)
    const fraction = (mantissa & 0x7ffff) / 0x80000
    const low = negativeLog[index]!
    return zeros * ln2 + low + (negativeLog[index + 1]! - low) * fraction
  }

  /** Returns an exponential value with the given mean, rounded to an integer. */
  exponentialInteger(mean: number): number {
    return Math.floor(mean * this.exponential() + 0.5)
  }
}

/** Each purpose has its own stream, so extra draws for one purpose never shift another. */
export const randomStreamIds = {
  network: 1,
  database: 2,
  scenarioLoads: 3,
  scenarioFaults: 4,
  gradingDuplicates: 5,
  gradingCrashes: 6,
  commits: 7,
  connectionReads: 20,
  webSocketKeys: 21,
  fetchOrder: 30,
  load: 1_000,
  instance: 100_000,
} as const

/** Returns the accessor of a stream that a run creates only if it uses the stream. */
export function defineLazyStream(id: number): (run: { readonly seed: number }) => SeededRandom {
  const streams = new WeakMap<object, SeededRandom>()
  return (run) => {
    if (!streams.has(run)) streams.set(run, new SeededRandom(run.seed, id))
    return streams.get(run)!
  }
}
