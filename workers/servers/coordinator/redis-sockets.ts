/** The sockets through which the coordinator reaches the private Redis servers. */
import net from 'node:net'
import type { RedisFrame, RedisTransport } from '../../../app/simulation/servers/redis-proxy.ts'
import { encodeRespCommand, RespReader } from './resp.ts'

export interface RedisSocketOptions {
  readonly timeScale: number
  /** Resolves with the path of a cache's socket when its server is running. */
  locate(cache: string): Promise<string>
  onFrames(id: number, frames: readonly RedisFrame[]): void
}

/** The sockets close when their servers are removed at the end of the run. */
export function createRedisTransport({
  timeScale,
  locate,
  onFrames,
}: RedisSocketOptions): RedisTransport {
  const sockets = new Map<number, Promise<net.Socket | null>>()
  const connect = (id: number, path: string): net.Socket => {
    const reader = new RespReader()
    return net
      .connect({ path })
      .on('data', (chunk: Buffer) => onFrames(id, reader.read(chunk)))
      .on('error', () => {})
      .on('close', () => {
        sockets.delete(id)
        onFrames(id, [['close']])
      })
  }
  return {
    timeScale,
    readRealClockMs: () => Date.now(),
    open(id, cache) {
      // A server that does not start ends the run.
      sockets.set(
        id,
        locate(cache).then(
          (path) => connect(id, path),
          () => null,
        ),
      )
    },
    write(id, commands) {
      const text = (JSON.parse(commands) as string[][]).map(encodeRespCommand).join('')
      void sockets.get(id)?.then((socket) => {
        // As node-redis does, this sends the commands of one turn together.
        socket?.cork()
        socket?.write(text)
        setImmediate(() => socket?.uncork())
      })
    },
    close: (id) => void sockets.get(id)?.then((socket) => socket?.end()),
  }
}
