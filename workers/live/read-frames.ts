import type { Socket } from 'node:net'
import { sizeRefusal } from './input-budget.ts'

/** More bytes than this cannot become an input, so they are not collected. */
export const maxPendingBytes = 100_000
const loginTimeoutMs = 10_000

/**
 * Calls `readFrame` with the unread bytes of a socket. It returns how many it has used, or 0 if it
 * needs more. If it throws, `refuse` gets the reason and must close the socket.
 */
export function readFrames(
  socket: Socket,
  readFrame: (bytes: Buffer) => number,
  refuse: (reason: string) => void,
  maxBytes = maxPendingBytes,
): void {
  let pending: Buffer = Buffer.alloc(0)
  socket.setTimeout(loginTimeoutMs, () => socket.destroy())
  socket.on('data', (chunk: Buffer) => {
    if (!socket.writable) return
    pending = Buffer.concat([pending, chunk])
    try {
      for (
        let used = 1;
        used > 0 && pending.length > 0 && socket.writable;
        pending = pending.subarray(used)
      )
        used = readFrame(pending)
      if (pending.length > maxBytes) refuse(sizeRefusal.message)
    } catch (error) {
      refuse((error as Error).message)
    }
  })
}
