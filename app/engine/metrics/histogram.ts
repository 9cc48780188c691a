/**
 * A histogram with 128 buckets to the octave: every quantile is right to 0.8 %. Same idea as
 * HdrHistogram (Tene), a tenth of its cost because it keeps one precision and clears what it
 * touched.
 */

const octaves = 48
const firstOctaves = 12
/** Above all there are. */
const noBucket = 1 << 20
const powers = new Float64Array(octaves + 2)
for (let i = 0, power = 1; i < powers.length; i++, power *= 2) powers[i] = power

function bucketOf(value: number): number {
  if (value < 256) return value | 0
  if (value <= 0x7fffffff) {
    const octave = 24 - Math.clz32(value)
    return 128 * octave + (value >> octave)
  }
  let high = value
  let shift = 0
  if (value >= 4294967296) {
    shift = 32
    high = Math.floor(value / 4294967296)
  }
  const octave = 31 - Math.clz32(high) + shift - 7
  return 128 * octave + Math.floor(value / powers[octave]!)
}

function lowestOf(bucket: number): number {
  if (bucket < 256) return bucket
  const octave = (bucket >> 7) - 1
  return (bucket - 128 * octave) * powers[octave]!
}

/** Counts of whole, non-negative numbers. */
export class Histogram {
  /** Grows with the largest value: most never see more than half a second of µs. */
  #counts = new Uint32Array(128 * firstOctaves)
  #low = noBucket
  #high = -1
  count = 0
  sum = 0
  max = 0

  record(value: number): void {
    const bucket = bucketOf(value)
    if (bucket >= this.#counts.length) this.#grow(bucket)
    this.#counts[bucket]!++
    this.count++
    this.sum += value
    if (bucket < this.#low) this.#low = bucket
    if (bucket > this.#high) this.#high = bucket
    if (value > this.max) this.max = value
  }

  #grow(bucket: number): void {
    const size = Math.min(128 * octaves, Math.max(bucket + 1, 2 * this.#counts.length))
    const larger = new Uint32Array(size)
    larger.set(this.#counts)
    this.#counts = larger
  }

  /**
   * The smallest value that at least the share `p` (0 to 1) of samples does not exceed; 0 if empty.
   */
  quantile(p: number): number {
    const rank = Math.max(1, Math.ceil(this.count * p))
    let seen = 0
    for (let i = this.#low; i <= this.#high; i++) {
      seen += this.#counts[i]!
      if (seen >= rank) return Math.min(lowestOf(i), this.max)
    }
    return this.max
  }

  /** Adds all samples to another histogram and forgets them. */
  drainInto(total: Histogram): void {
    if (this.#high >= total.#counts.length) total.#grow(this.#high)
    for (let i = this.#low; i <= this.#high; i++) {
      total.#counts[i]! += this.#counts[i]!
      this.#counts[i] = 0
    }
    if (this.#low < total.#low) total.#low = this.#low
    if (this.#high > total.#high) total.#high = this.#high
    if (this.max > total.max) total.max = this.max
    total.count += this.count
    total.sum += this.sum
    this.#low = noBucket
    this.#high = -1
    this.count = 0
    this.sum = 0
    this.max = 0
  }
}
