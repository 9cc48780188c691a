/**
 * Drains the microtask queue between two events. `process._tickCallback` does this synchronously
 * when it is called from a macrotask, and takes 18 ns if the queue is empty. It is undocumented
 * (DEP0134), so it is tested on a graph of promises before use.
 */

type Tick = () => void

const tick = (process as unknown as { _tickCallback?: Tick })._tickCallback

/** Calls `done` from a macrotask with a verified drain function. Throws if none is available. */
export function withMicrotaskDrain(done: (drain: Tick) => void): void {
  setImmediate(() => {
    if (typeof tick !== 'function' || !verifyDrain(tick)) {
      throw new Error('This version of Node.js cannot drain the microtask queue synchronously')
    }
    done(tick)
  })
}

/** Whether one drain completes a tree of awaits, `then` callbacks, and rejections. */
function verifyDrain(drain: Tick): boolean {
  let pending = 0
  const walk = async (depth: number): Promise<void> => {
    pending++
    for (let i = 0; i < depth; i++) await null
    if (depth > 0) await Promise.all([walk(depth - 1), walk(depth - 2)])
    await Promise.reject(depth).catch(() => {})
    pending--
  }
  void walk(6)
  drain()
  return pending === 0
}
