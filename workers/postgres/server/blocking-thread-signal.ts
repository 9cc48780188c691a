/** A signal that one thread sets and another thread waits for synchronously. */
export class BlockingThreadSignal {
  readonly shared: Int32Array

  constructor(shared: Int32Array = new Int32Array(new SharedArrayBuffer(4))) {
    this.shared = shared
  }

  set(): void {
    Atomics.store(this.shared, 0, 1)
    Atomics.notify(this.shared, 0)
  }

  /**
   * Blocks until the signal is set, and then clears it. The loop handles spurious wake-ups: the
   * previous signal may have been consumed between its store and its notify.
   */
  take(): void {
    while (Atomics.exchange(this.shared, 0, 0) === 0) Atomics.wait(this.shared, 0, 0)
  }
}
