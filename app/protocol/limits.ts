/** What a run may use. */

/** Where a run is stopped, with a sentence, rather than allowed to eat the machine. */
export interface Limits {
  readonly events: number
  readonly traceRows: number
  readonly payloadBytes: number
  /** The same of what checks read: more, since it goes nowhere else. */
  readonly checkedRows: number
  readonly checkedBytes: number
  /** Messages waiting in one queue or at one instance. */
  readonly queueLength: number
  /** Processor time of the whole run, and what may pass without an event or another sign, ms. */
  readonly cpuMs: number
  readonly stillMs: number
  /** Resident memory, MB, that a run may add to what its process held when its code began. */
  readonly memoryMb: number
}
/** Limits of a run that asks for no others. */
export const defaultLimits: Limits = {
  events: 50_000_000,
  traceRows: 1_000_000,
  payloadBytes: 128 << 20,
  checkedRows: 4_000_000,
  checkedBytes: 256 << 20,
  queueLength: 1_000_000,
  cpuMs: 600_000,
  stillMs: 30_000,
  memoryMb: 512,
}
