/** Serves each cache from a real Redis server. Each client has its own connection to it. */
import type { RpcCall } from '../engine/instances/instance.ts'
import type { ConnectionEnd } from '../engine/network/connection-types.ts'
import { pushOverConnection } from '../engine/rpc/connection-calls.ts'
import { ScheduledActionCode } from '../engine/scheduler/event-action-codes.ts'
import { isFailedCommand } from '../platform/components/cache/command-arguments.ts'
import { answerCommand, receiveCommands } from '../platform/components/cache/command-calls.ts'
import { transactionMethod } from '../platform/components/cache/command-executor.ts'
import { fromRawReply } from '../platform/components/cache/raw-replies.ts'
import {
  type ComponentHost,
  createRefusal,
  readClockMs,
} from '../platform/components/component-host.ts'
import { guardHostFunctions } from '../platform/globals/guard-host-functions.ts'
import { decodeMessageBatch } from '../threads/message-batcher.ts'
import { toRealTimes, toRunTimes } from './redis-times.ts'

/** The host's sockets. What they read arrives at {@link RedisProxy.receive}. */
export interface RedisTransport {
  readonly timeScale: number
  readRealClockMs(): number
  open(id: number, cache: string): void
  /** `commands` is a JSON array of arrays of strings. */
  write(id: number, commands: string): void
  close(id: number): void
}

/** A reply, a message that the server sent by itself, or the end of the connection. */
export type RedisFrame = readonly [type: 'reply' | 'push' | 'close', value?: unknown]

interface Upstream {
  readonly id: number
  readonly host: ComponentHost
  readonly end: ConnectionEnd | undefined
  readonly unread: RedisFrame[]
  readonly awaited: ((reply: unknown) => void)[]
  subscriptions: number
}

const sampleIntervalUs = 100_000
const counters = { hits: 'keyspace_hits', misses: 'keyspace_misses', evictions: 'evicted_keys' }

const isCommand = (words: unknown): words is string[] =>
  Array.isArray(words) && words.length > 0 && words.every((word) => typeof word === 'string')

function schedule({ sim, instance }: ComponentHost, delayUs: number, task: () => void): void {
  sim.scheduler.add(sim.now + delayUs, ScheduledActionCode.callback, instance, task, null, 0, 0)
}

export class RedisProxy {
  readonly #transport: RedisTransport
  readonly #upstreams = new Map<number, Upstream>()
  #lastId = 0

  constructor(transport: RedisTransport) {
    this.#transport = guardHostFunctions(transport)
  }

  /** Starts one incarnation of a cache. */
  start(host: ComponentHost): void {
    const upstreams = new WeakMap<ConnectionEnd, Upstream>()
    receiveCommands(host, (call) => {
      const end = call.connection?.peer
      const upstream = (end && upstreams.get(end)) ?? this.#open(host, end)
      if (end !== undefined) upstreams.set(end, upstream)
      this.#forward(upstream, call)
    })
    this.#sampleMetrics(this.#open(host, undefined), '')
  }

  /** `bytes` encodes the frames of one read. They wait while the cache is paused. */
  receive(id: number, bytes: Uint8Array): void {
    const upstream = this.#upstreams.get(id)
    if (upstream === undefined) return
    for (const frame of decodeMessageBatch(bytes)[0]!) upstream.unread.push(frame as RedisFrame)
    schedule(upstream.host, 0, () => {
      for (const [type, value] of upstream.unread.splice(0)) {
        if (type === 'reply') upstream.awaited.shift()?.(value)
        else if (type === 'push') this.#push(upstream, value as string[])
        else {
          this.#upstreams.delete(id)
          upstream.end?.close()
        }
      }
    })
  }

  #open(host: ComponentHost, end: ConnectionEnd | undefined): Upstream {
    const id = ++this.#lastId
    const upstream: Upstream = { id, host, end, unread: [], awaited: [], subscriptions: 0 }
    this.#upstreams.set(id, upstream)
    this.#transport.open(id, host.instance.service.name)
    this.#send(upstream, [['HELLO', '3']], () => {})
    if (end !== undefined) end.onClose = () => this.#transport.close(id)
    return upstream
  }

  /** Reports the first error, or else the last reply. */
  #send(
    { id, awaited }: Upstream,
    commands: (readonly string[])[],
    onReply: (reply: unknown) => void,
    replyCount = commands.length,
  ): void {
    const replies: unknown[] = []
    const collect = (reply: unknown): void => {
      if (replies.push(reply) === replyCount) onReply(replies.find(isFailedCommand) ?? reply)
    }
    for (let i = 0; i < replyCount; i++) awaited.push(collect)
    this.#transport.write(id, JSON.stringify(commands))
  }

  #forward(upstream: Upstream, call: RpcCall): void {
    const { id, host, end } = upstream
    const { method, payload } = call
    const { timeScale, readRealClockMs, close } = this.#transport
    const isTransaction = method === transactionMethod
    const given = isTransaction ? payload : [[method].concat(payload as string[])]
    if (!Array.isArray(given) || !given.every(isCommand)) {
      const problem = "the arguments must be an array of strings. Use createClient() from 'redis'"
      schedule(host, 0, () => answerCommand(host, call, call.span, createRefusal(`ERR ${problem}`)))
      return
    }
    const clocks = { runMs: readClockMs(host), realMs: readRealClockMs(), timeScale }
    const commands = given.map((command) => toRealTimes(command, clocks))
    const convert = (reply: unknown, index: number): unknown => {
      const [name, ...args] = given[index]!
      return fromRawReply(name!, args, toRunTimes(name!, reply, timeScale))
    }
    const answer = (reply: unknown): void => {
      answerCommand(
        host,
        call,
        call.span,
        isFailedCommand(reply) ? createRefusal(reply.error) : reply,
      )
      // A load or a plain `call` has no connection.
      if (end === undefined) close(id)
    }
    if (isTransaction) {
      this.#send(upstream, [['MULTI'], ...commands, ['EXEC']], (reply) =>
        answer(Array.isArray(reply) ? reply.map(convert) : reply),
      )
    } else if (/^P?(UN)?SUBSCRIBE$/.test(method)) {
      // Redis confirms each channel with a push, so the reply to a PING marks their end.
      this.#send(upstream, [...commands, ['PING']], () => answer(upstream.subscriptions), 1)
    } else if (method === 'QUIT') {
      // The client closes the connection when it has the reply, as it does in the simulation.
      this.#send(upstream, [['PING']], () => answer('OK'))
    } else this.#send(upstream, commands, (reply) => answer(convert(reply, 0)))
  }

  #push(upstream: Upstream, [kind, ...fields]: string[]): void {
    const { host, end } = upstream
    const [message, channel, pattern] = fields.reverse()
    if (!kind!.endsWith('message')) upstream.subscriptions = Number(message)
    else if (end?.isOpen) {
      // Redis does not say which command published a message.
      host.sim.enter(host.instance, 0, 0)
      const payload = { channel, message, ...(pattern !== undefined && { pattern }) }
      pushOverConnection(host.sim, end, 'message', payload)
    }
  }

  #sampleMetrics(upstream: Upstream, previous: unknown): void {
    const { sim, instance } = upstream.host
    const read = (info: unknown, field: string): number =>
      Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(String(info))?.[1] ?? 0)
    this.#send(upstream, [['INFO']], (info) => {
      if (typeof info !== 'string') return
      for (const [counter, field] of Object.entries(counters)) {
        sim.metrics.count(`${instance.name}.${counter}`, read(info, field) - read(previous, field))
      }
      sim.metrics.gauge(
        `${instance.name}.memoryKb`,
        read(info, 'used_memory') / 1000,
        instance.lane,
      )
      schedule(upstream.host, sampleIntervalUs, () => this.#sampleMetrics(upstream, info))
    })
  }
}
