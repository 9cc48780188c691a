/** Receives commands as calls that are named after them, and answers them in any later event. */
import type { RpcCall } from '../../../engine/instances/instance.ts'
import { failRpcCall, finishRpcCall } from '../../../engine/rpc/send-response.ts'
import type { ComponentHost } from '../component-host.ts'

/** `startWork` starts the CPU work that precedes a command. */
export function receiveCommands(
  host: ComponentHost,
  onCommand: (call: RpcCall) => void,
  startWork?: (call: RpcCall) => unknown,
): void {
  // Each handler has a latency metric, so only the commands that a run uses get one.
  host.instance.registerHandlerOnDemand = (name) =>
    host.handle(name, function* () {
      const call = host.sim.currentCall!
      if (startWork !== undefined) yield startWork(call)
      yield onCommand(call)
    })
}

/** `span` is the event that produced the reply, which can be an error. */
export function answerCommand(
  { sim, instance }: ComponentHost,
  call: RpcCall,
  span: number,
  reply: unknown,
): void {
  sim.enter(instance, span, call.request)
  call.body = null
  if (reply instanceof Error) failRpcCall(sim, call, reply)
  else finishRpcCall(sim, call, reply)
}
