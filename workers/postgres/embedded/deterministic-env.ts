/**
 * A deterministic environment for an embedded PostgreSQL: a virtual clock, seeded random bytes,
 * and fixed file times. Only the module's own imports and devices are replaced, so
 * globals are untouched and each database in a thread has its own environment.
 */
import { fixedEpochMs } from '../../../app/model/protocol/run-epoch.ts'
import { type PostgresModule, replaceImport, type WasmImports } from './pglite-types.ts'

/**
 * A statement may read the clock this many times without advancing it. Each further reading takes 1
 * µs, so that a loop that polls the clock terminates.
 */
const freeReadings = 1_000
/**
 * Half a microsecond, which compensates for floating-point error when PostgreSQL truncates to
 * microseconds.
 */
const roundingMs = 0.0005
/** The monotonic clock starts at a large value, because PostgreSQL treats 0 as "not measured". */
const monotonicOriginMs = 1e9
/** The fixed seed for the random bytes that PostgreSQL reads during startup. */
const bootSeed = 1

export interface DeterministicEnvState {
  readonly startUs: number
  readonly waitedUs: number
  readonly readings: number
  readonly random: readonly number[]
}

/** The clock and the random number generator of one database. */
export class DeterministicEnv {
  /** Time added since {@link setClock} by readings beyond {@link freeReadings} and by sleeps. */
  waitedUs = 0
  #nowUs = 0
  #readings = 0
  readonly #random = new Uint32Array(4)

  constructor() {
    this.seed(bootSeed)
  }

  get state(): DeterministicEnvState {
    const { waitedUs } = this
    return { startUs: this.#nowUs, waitedUs, readings: this.#readings, random: [...this.#random] }
  }

  set state({ startUs, waitedUs, readings, random }: DeterministicEnvState) {
    this.#nowUs = startUs
    this.waitedUs = waitedUs
    this.#readings = readings
    this.#random.set(random)
  }

  get timeUs(): number {
    return this.#nowUs + this.waitedUs
  }

  setClock(timeUs: number): void {
    this.#nowUs = timeUs
    this.#readings = 0
    this.waitedUs = 0
  }

  /**
   * Returns the milliseconds since the start of the run, adjusted to survive PostgreSQL's
   * truncation.
   */
  readClockMs(): number {
    if (++this.#readings > freeReadings) this.waitedUs++
    return (this.#nowUs + this.waitedUs) / 1000 + roundingMs
  }

  /** Reseeds the generator. Equal seeds produce equal bytes. */
  seed(seed: number): void {
    const state = this.#random
    let x = seed | 0
    for (let i = 0; i < 4; i++) {
      x = (x + 0x9e3779b9) | 0
      let z = Math.imul(x ^ (x >>> 16), 0x21f0aaad)
      z = Math.imul(z ^ (z >>> 15), 0x735a2d97)
      state[i] = z ^ (z >>> 15)
    }
  }

  /** Fills a buffer with the high byte of successive xoshiro128** outputs. */
  fill(bytes: Uint8Array): void {
    const s = this.#random
    for (let i = 0; i < bytes.length; i++) {
      let output = Math.imul(s[1]!, 5)
      output = Math.imul((output << 7) | (output >>> 25), 9)
      const shifted = s[1]! << 9
      s[2]! ^= s[0]!
      s[3]! ^= s[1]!
      s[1]! ^= s[2]!
      s[0]! ^= s[3]!
      s[2]! ^= shifted
      s[3] = (s[3]! << 11) | (s[3]! >>> 21)
      bytes[i] = output >>> 24
    }
  }
}

/** Replaces the WebAssembly imports that expose the machine's clock and randomness. */
export function installDeterministicImports(imports: WasmImports, env: DeterministicEnv): void {
  const memory = imports.env!.memory as { buffer: ArrayBuffer }
  const replacements: Record<string, (...values: number[]) => unknown> = {
    emscripten_date_now: () => fixedEpochMs + env.readClockMs(),
    emscripten_get_now: () => monotonicOriginMs + env.readClockMs(),
    clock_time_get: (clock: number, _precision: number, at: number) => {
      const ms = env.readClockMs() + (clock === 0 ? fixedEpochMs : monotonicOriginMs)
      new DataView(memory.buffer).setBigInt64(at, BigInt(Math.floor(ms * 1000)) * 1000n, true)
      return 0
    },
    random_get: (at: number, length: number) => {
      env.fill(new Uint8Array(memory.buffer, at, length))
      return 0
    },
    // A real timer would fire by the machine's clock, possibly during another statement.
    _setitimer_js: () => 0,
  }
  for (const [name, replacement] of Object.entries(replacements))
    replaceImport(imports, name, () => replacement)
}

/** Replaces the random devices and file timestamps. Call this before PostgreSQL starts. */
export function installDeterministicDevices(module: PostgresModule, env: DeterministicEnv): void {
  const { FS, MEMFS } = module
  for (const path of ['/dev/random', '/dev/urandom']) {
    const device = FS.devices[FS.lookupPath(path).node.rdev]!
    device.stream_ops.read = (_stream, buffer, at, length) => {
      env.fill(buffer.subarray(at, at + length))
      return length
    }
  }
  const time = new Date(fixedEpochMs)
  for (const { node } of Object.values(MEMFS.ops_table)) {
    const getAttributes = node.getattr as unknown as (node: unknown) => object
    node.getattr = ((target: unknown) =>
      Object.assign(getAttributes(target), { atime: time, mtime: time, ctime: time })) as never
  }
}
