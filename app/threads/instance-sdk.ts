/** The words of a service on a thread: those that reach others go by message, the rest is local. */

import { withSourceLocation } from '../engine/error-location.ts'
import type { Instance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { copy } from '../engine/network/clone-payload.ts'
import type { CallFailure } from '../engine/rpc/call-types.ts'
import { identityWords } from '../runtime/sdk/create-sdk.ts'
import { databaseWords } from '../runtime/sdk/database.ts'
import { CallError, DatabaseError, Nack } from '../runtime/sdk/errors.ts'
import { promisedWords } from '../runtime/sdk/generator-adapter.ts'
import { guards, requestGuards } from '../runtime/sdk/guards.ts'
import {
  consoleWords,
  logWords,
  metricWord,
  type TakeNumber,
} from '../runtime/sdk/log-and-metrics.ts'
import { messageWords, type Post } from '../runtime/sdk/messaging.ts'
import { type PlatformDesk, platformWords } from '../runtime/sdk/platform.ts'
import { tellSecond } from '../runtime/sdk/rpc.ts'
import { pendingForever, withoutSourceLine } from '../runtime/sdk/source-line.ts'
import { timeWords } from '../runtime/sdk/time.ts'
import { timerWords } from '../runtime/sdk/timers.ts'
import { contextWords } from '../runtime/sdk/trace-context.ts'
import { copyArgument } from '../runtime/sdk/validate-arguments.ts'
import {
  type CallSettings,
  checkCall,
  checkHandle,
  type HandleSettings,
} from '../runtime/sdk/validate-rpc-arguments.ts'
import type { CoroutineBindings, GroupBindings, SdkGroup } from '../sdk/manifest.ts'
import type { InstanceContext } from './instance-context.ts'
import { toHub } from './messages.ts'
import type { Processor } from './processor.ts'

type Task = (payload: unknown, about: unknown) => unknown

/** All words of one life. */
export function stationWords(
  station: InstanceContext,
  instance: Instance,
  knobs: Readonly<Record<string, unknown>>,
  work: Processor['ask'],
): GroupBindings<SdkGroup> & CoroutineBindings {
  const calling = callWords(station, instance)
  const waiting = timeWords(station, instance, work)
  return {
    ...calling,
    ...messageWords(station, instance, postOf(station)),
    ...waiting,
    ...promisedWords({ ...calling, ...waiting }),
    ...timerWords(station, instance),
    ...contextWords(station, instance),
    ...logWords(station, instance),
    ...consoleWords(station, instance),
    ...platformWords(station, instance, deskOf(station)),
    ...databaseWords(station, instance),
    ...requestGuards(station),
    ...guards(station, instance),
    ...identityWords(station, instance, { ...knobs }),
    metric: metricWord(station, instance, numbersTo(station)),
    CallError,
    DatabaseError,
    Nack,
  }
}

/** The row of what is sent now, and when that is; the hub writes it, since it knows to whom. */
function place(station: InstanceContext): [row: number, time: number] {
  station.outbox.refuseMore()
  return [station.rows.reserve(station.instance.lane), station.now]
}

/** Asks the hub, from a line of the service, for something that it settles. */
function asked(
  station: InstanceContext,
  line: number,
  ask: (id: number) => void,
): Promise<unknown> {
  const id = station.nextId()
  const promise = new Promise((resolve, reject) => {
    const refuse = (failure: unknown) =>
      reject(
        withSourceLocation(new CallError(failure as CallFailure), station.instance.program, line),
      )
    station.waiting.set(id, { resolve, reject: refuse })
  })
  ask(id)
  return promise
}

function callWords(station: InstanceContext, instance: Instance): GroupBindings<'rpc'> {
  const $call = (
    line: number,
    target: string,
    name: string,
    payload?: unknown,
    settings?: CallSettings,
  ) => {
    if (!instance.alive) return pendingForever()
    const site = { sim: station, instance, name: 'call', line }
    const { method, options } = checkCall(site, target, name, settings)
    const side = station.crashPoints.pass(instance, 'call', method, line)
    if (side === 1) return pendingForever()
    const { deployment, span, request, outbox } = station
    if (deployment.replica(target) === undefined) deployment.service(target)
    const sent = copyArgument(site, 'payload', payload)
    const timeoutUs = options?.timeoutMs === undefined ? -1 : msToUs(options.timeoutMs)
    const promise = asked(station, line, (id) =>
      outbox.push([
        ...[toHub.call, id, target, method, sent, line, timeoutUs, span, request],
        ...place(station),
      ]),
    )
    if (side === 2) station.crashPoints.die(instance)
    return promise
  }
  const $handle = (line: number, name: string, run: Task, options?: HandleSettings) => {
    const site = { sim: station, instance, name: 'handle', line }
    const { method, concurrency } = checkHandle(site, name, run, options)
    const first = station.methods.get(method)
    if (first !== undefined) tellSecond(station, instance, { method, line: first.line }, line)
    station.methods.set(method, { name: method, line, run })
    station.outbox.push([toHub.handle, method, concurrency ?? -1, line])
  }
  return { $call, call: withoutSourceLine($call), $handle, handle: withoutSourceLine($handle) }
}

/** The way to the broker, which is the hub's. */
function postOf(station: InstanceContext): Post {
  const { outbox, takers } = station
  return {
    send(what) {
      const { span, request } = station
      const sent = { ...what, payload: copy(what.payload) }
      return asked(station, what.line, (id) =>
        outbox.push([toHub.send, id, sent, span, request, ...place(station)]),
      )
    },
    declare(what, line) {
      const { span, request } = station
      return asked(station, line, (id) =>
        outbox.push([toHub.declare, id, what, line, span, request]),
      )
    },
    take({ run, ...what }) {
      const { name, line } = what
      outbox.push([toHub.take, what, takers.push({ name, line, run: run as Task }) - 1])
    },
  }
}

/** The way to the platform, which is the hub's. */
function deskOf(station: InstanceContext): PlatformDesk {
  const ask = (kind: number, what: readonly unknown[], line: number) => {
    const { span, request, outbox } = station
    return asked(station, line, (id) =>
      outbox.push([kind, id, ...what, line, span, request, ...place(station)]),
    ) as Promise<string>
  }
  return {
    start: ({ name }, wish, line) => ask(toHub.start, [name, { ...wish }], line),
    stop: ({ name }, drainUs, line) => ask(toHub.stop, [name, drainUs], line),
  }
}

/** The way of a service's numbers to the hub, which has the run's metrics. */
const numbersTo =
  ({ outbox }: InstanceContext): TakeNumber =>
  (kind, name, value) => {
    outbox.push([toHub.metric, kind, name, value])
  }
