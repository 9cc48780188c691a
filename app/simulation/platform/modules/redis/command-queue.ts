/** Holds the commands of a client until they are sent, and then until they are answered. */
import { asyncContext } from '../../../engine/async-context.ts'
import type { RpcCall } from '../../../engine/instances/instance.ts'
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import { measurePayloadBytes } from '../../../engine/metering/payload-size.ts'
import type { AbandonCall, CallConnection } from '../../../engine/rpc/call-connection.ts'
import type { RpcFailureCode } from '../../../engine/rpc/call-types.ts'
import { withSourceLocation } from '../../../engine/source-locations.ts'
import { startClientTimer } from '../client-timer.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import type { CommandOptions } from './client-options.ts'
import type { RedisErrors } from './errors.ts'
import { redisWarnings } from './warnings.ts'

export interface QueuedCommand extends Pick<RpcCall, 'method' | 'payload' | 'line' | 'request'> {
  /** Null until the command is sent. */
  abandon: AbandonCall | null
  /** The turn in which it was sent. node-redis writes it only after that turn. */
  turn: number
  readonly resolve: (reply: unknown) => void
  readonly reject: (error: Error) => void
}

/** node-redis never limits the wait for the reply to these commands. */
export const canBlock = (command: string): boolean => /^(B[LRZ]|XREAD)/.test(command)

export class CommandQueue {
  readonly unsent = new Set<QueuedCommand>()
  readonly inFlight = new Set<QueuedCommand>()
  onEmpty: (() => void) | null = null
  readonly #context: BuiltinModuleContext
  readonly #errors: RedisErrors

  constructor(context: BuiltinModuleContext, errors: RedisErrors) {
    this.#context = context
    this.#errors = errors
  }

  get length(): number {
    return this.unsent.size + this.inFlight.size
  }

  add(
    method: string,
    payload: unknown[],
    { timeout = 0, rejectInFlight, abortSignal, isBlocking }: CommandOptions,
    resolve: QueuedCommand['resolve'],
    reject: QueuedCommand['reject'],
  ): QueuedCommand {
    const { sim, instance } = this.#context
    const errors = this.#errors
    const { line } = asyncContext
    const giveUp = (code: RpcFailureCode, error: Error) =>
      this.#fail(command, code, withSourceLocation(error, instance.program, line))
    const onAbort = (): void => {
      if (command.abandon === null || command.turn === sim.turn)
        giveUp('aborted', new errors.AbortError())
      else if (rejectInFlight) giveUp('aborted', new errors.AbortReadError())
    }
    abortSignal?.addEventListener('abort', onAbort)
    const cancelTimer = startClientTimer(this.#context, timeout, () => {
      const problem = `Command timed out after ${timeout}ms waiting`
      if (command.abandon === null)
        giveUp('timeout', new errors.TimeoutError(`${problem} to be sent`))
      else if (isBlocking || canBlock(method)) return
      else if (rejectInFlight) {
        const message = `${problem} for a reply; it may have been executed`
        giveUp('timeout', new errors.TimeoutReadError(message))
      } else if (rejectInFlight === undefined) {
        warnAboutLimit({ sim, instance, line }, redisWarnings.timeoutEndsAtSend)
      }
    })
    const finish = <Outcome>(settle: (outcome: Outcome) => void, outcome: Outcome): void => {
      cancelTimer()
      abortSignal?.removeEventListener('abort', onAbort)
      this.unsent.delete(command)
      this.inFlight.delete(command)
      settle(outcome)
      if (this.length === 0) this.onEmpty?.()
    }
    const command: QueuedCommand = {
      ...{ method, payload, line, request: sim.request, abandon: null, turn: -1 },
      resolve: (reply) => finish(resolve, reply),
      reject: (error) => finish(reject, error),
    }
    this.unsent.add(command)
    return command
  }

  /** A command is sent once, and never again after a reconnection. */
  write(command: QueuedCommand, connection: CallConnection): void {
    const { sim, instance } = this.#context
    const { method, payload, line, request, resolve } = command
    if (!instance.alive) return
    const side = sim.crashPoints.countCall(instance, 'call', method, line)
    if (side === 1) return
    this.unsent.delete(command)
    this.inFlight.add(command)
    command.turn = sim.turn
    command.abandon = connection.call({
      ...{ method, payload, line, request, resolve },
      reject: ({ code, cause }) => {
        if (code !== 'failed') return
        const error = new this.#errors.SimpleError(cause!.message)
        command.reject(withSourceLocation(error, instance.program, line))
      },
    })
    instance.meter?.chargeSend(measurePayloadBytes(payload), line)
    if (side === 2) sim.crashPoints.crashAfterCall(instance)
  }

  rejectInFlight(error: Error): void {
    for (const command of this.inFlight) this.#fail(command, 'lost', error)
  }

  rejectAll(error: Error): void {
    this.rejectInFlight(error)
    for (const command of this.unsent) command.reject(error)
  }

  #fail({ abandon, reject }: QueuedCommand, code: RpcFailureCode, error: Error): void {
    const { sim, instance } = this.#context
    if (!instance.alive) return
    const { request } = sim
    abandon?.({ code, message: error.message })
    sim.request = request
    reject(error)
  }
}
