/** Has one thread sleep until another has done something. */

/** Set by one thread, taken by another that must not await. */
export class Signal {
  readonly shared: Int32Array

  constructor(shared: Int32Array = new Int32Array(new SharedArrayBuffer(4))) {
    this.shared = shared
  }

  set(): void {
    Atomics.store(this.shared, 0, 1)
    Atomics.notify(this.shared, 0)
  }

  /**
   * Sleeps until it is set, and takes it back. Who is woken looks again: the signal before this one
   * may have been seen between its two steps, and then it wakes whoever waits for the next.
   */
  take(): void {
    while (Atomics.exchange(this.shared, 0, 0) === 0) Atomics.wait(this.shared, 0, 0)
  }
}
