/** Tracks the HTTP connections that stay open between two services after a response. */
import type { HttpMessage } from '../../../model/trace/http-message-payloads.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import type { SimulationContext } from '../simulation-context.ts'

const defaultTimeoutSeconds = 5

type Clock = Pick<SimulationContext, 'now'>

/** `fetch` closes an idle connection 2 s before the timeout that the server announces. */
function getKeepAliveUs(response: unknown): number {
  const header = (response as Partial<HttpMessage> | undefined)?.headers?.['keep-alive']
  const seconds = header === undefined ? undefined : /timeout=(\d+)/.exec(String(header))?.[1]
  return (Number(seconds ?? defaultTimeoutSeconds) - 2) * 1_000_000
}

const asksToClose = (message: unknown): boolean =>
  (message as { headers?: { connection?: unknown } } | undefined)?.headers?.connection === 'close'

export function keepConnectionAlive({ now }: Clock, call: RpcCall, response: unknown): void {
  if (call.from === null || call.settled || asksToClose(call.payload) || asksToClose(response))
    return
  call.at!.idleConnections.set(call.from, now + getKeepAliveUs(response))
}

export const hasIdleConnection = (
  { now }: Clock,
  server: ServiceInstance,
  client: ServiceInstance | null,
): boolean => client?.alive === true && (server.idleConnections.get(client) ?? 0) > now
