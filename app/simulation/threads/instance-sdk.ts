/**
 * Builds the SDK for a service thread. Functions that reach other instances send messages, and the
 * rest run locally.
 */

import type { CoroutineBindings, SdkGroup, SdkGroupBindings } from '../../model/sdk/manifest.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { clonePayload } from '../engine/network/clone-payload.ts'
import type { CallFailure } from '../engine/rpc/call-types.ts'
import { withSourceLocation } from '../engine/source-locations.ts'
import { type AbortSignal, isTimeoutSignal } from '../platform/globals/abort.ts'
import { createSdkCoroutineVariants } from '../platform/sdk/coroutine-variants.ts'
import { createHttpBindings } from '../platform/sdk/create-http-bindings.ts'
import { createInstanceInfoBindings } from '../platform/sdk/create-sdk.ts'
import { createDatabaseBindings } from '../platform/sdk/database.ts'
import { CallError, DatabaseError, Nack } from '../platform/sdk/errors.ts'
import {
  createInstanceInstrumentationHooks,
  createRequestContextHooks,
} from '../platform/sdk/instrumentation-hooks.ts'
import {
  createConsoleBindings,
  createLogBindings,
  createMetricApi,
  type MetricValueRecorder,
} from '../platform/sdk/log-and-metrics.ts'
import { type BrokerClient, createMessagingBindings } from '../platform/sdk/messaging.ts'
import { createPlatformBindings, type PlatformClient } from '../platform/sdk/replica-management.ts'
import { reportDuplicateHandler } from '../platform/sdk/rpc.ts'
import { createSleepAndWorkBindings } from '../platform/sdk/sleep-and-work.ts'
import {
  createNeverSettlingPromise,
  omitSourceLineArgument,
} from '../platform/sdk/source-line-tracking.ts'
import { createTimerBindings } from '../platform/sdk/timers.ts'
import { createTraceContextBindings } from '../platform/sdk/trace-context.ts'
import { copyArgument } from '../platform/sdk/validate-arguments.ts'
import {
  checkCallArguments,
  checkHandleArguments,
  type RpcCallSettings,
  type RpcHandlerSettings,
} from '../platform/sdk/validate-rpc-arguments.ts'
import type { ThreadCpuWorker } from './cpu-work.ts'
import type { InstanceThreadContext } from './instance-context.ts'
import { coordinatorMessageKinds } from './messages.ts'

type Task = (payload: unknown, metadata: unknown) => unknown

/** Returns all SDK functions for one incarnation of an instance. */
export function createThreadSdk(
  context: InstanceThreadContext,
  instance: ServiceInstance,
  knobs: Readonly<Record<string, unknown>>,
  cpu: ThreadCpuWorker,
): SdkGroupBindings<SdkGroup> & CoroutineBindings {
  const callSdk = createCallSdk(context, instance)
  const timeSdk = createSleepAndWorkBindings(context, instance, {
    start: cpu.enqueue,
    startBlocking: cpu.block,
  })
  return {
    ...callSdk,
    ...createHttpBindings(context, instance, callSdk),
    ...createMessagingBindings(context, instance, createBrokerPort(context)),
    ...timeSdk,
    ...createSdkCoroutineVariants({ ...callSdk, ...timeSdk }),
    ...createTimerBindings(context, instance),
    ...createTraceContextBindings(context, instance),
    ...createLogBindings(context, instance),
    ...createConsoleBindings(context, instance),
    ...createPlatformBindings(context, instance, createPlatformPort(context)),
    ...createDatabaseBindings(context, instance),
    ...createRequestContextHooks(context),
    ...createInstanceInstrumentationHooks(context, instance),
    ...createInstanceInfoBindings(context, instance, { ...knobs }),
    metric: createMetricApi(context, instance, createMetricSink(context)),
    CallError,
    DatabaseError,
    Nack,
  }
}

/**
 * Reserves a row and a timestamp for an outgoing message. The coordinator writes the row, because
 * it chooses the receiver.
 */
function reserveRow(context: InstanceThreadContext): [row: number, time: number] {
  context.outbox.assertWithinLimit()
  return [context.rows.reserve(context.instance.lane), context.now]
}

/** Sends a request to the coordinator. A failure is attributed to the given source line. */
function sendRequest(
  context: InstanceThreadContext,
  line: number,
  submit: (id: number) => void,
): Promise<unknown> {
  const id = context.nextId()
  const promise = new Promise((resolve, reject) => {
    const rejectWithLocation = (failure: unknown) =>
      reject(
        withSourceLocation(new CallError(failure as CallFailure), context.instance.program, line),
      )
    context.waiting.set(id, { resolve, reject: rejectWithLocation, abort: reject })
  })
  submit(id)
  return promise
}

/**
 * Asks the coordinator to abort a call when its signal is aborted. The response can already be on
 * its way to this thread, so any outcome after that is replaced with the signal's reason.
 */
function followSignal(context: InstanceThreadContext, id: number, signal: AbortSignal): void {
  const { resolve, reject, abort } = context.waiting.get(id)!
  const onAbort = () =>
    context.outbox.push([coordinatorMessageKinds.abort, id, isTimeoutSignal(signal)])
  const settleWith = (settle: (value: unknown) => void) => (value: unknown) => {
    signal.removeEventListener('abort', onAbort)
    if (signal.aborted) abort!(signal.reason)
    else settle(value)
  }
  signal.addEventListener('abort', onAbort)
  context.waiting.set(id, { resolve: settleWith(resolve), reject: settleWith(reject) })
}

function createCallSdk(
  context: InstanceThreadContext,
  instance: ServiceInstance,
): SdkGroupBindings<'rpc'> {
  const $call = (
    line: number,
    target: string,
    name: string,
    payload?: unknown,
    settings?: RpcCallSettings,
  ) => {
    if (!instance.alive) return createNeverSettlingPromise()
    const site = { sim: context, instance, name: 'call', line }
    const { method, options } = checkCallArguments(site, target, name, settings)
    const signal = options?.signal
    if (signal?.aborted) return Promise.reject(signal.reason)
    const side = context.crashPoints.countCall(instance, 'call', method, line)
    if (side === 1) return createNeverSettlingPromise()
    const { deployment, span, request, outbox } = context
    if (deployment.replica(target) === undefined) deployment.service(target)
    const sent = copyArgument(site, 'payload', payload)
    const timeoutUs = options?.timeoutMs === undefined ? -1 : msToUs(options.timeoutMs)
    const promise = sendRequest(context, line, (id) => {
      outbox.push([
        ...[coordinatorMessageKinds.call, id, target, method, sent, line, timeoutUs, span, request],
        ...reserveRow(context),
        Boolean(signal),
      ])
      if (signal) followSignal(context, id, signal)
    })
    if (side === 2) context.crashPoints.crashAfterCall(instance)
    return promise
  }
  const $handle = (line: number, name: string, run: Task, options?: RpcHandlerSettings) => {
    const site = { sim: context, instance, name: 'handle', line }
    const { method, concurrency } = checkHandleArguments(site, name, run, options)
    const first = context.methods.get(method)
    if (first !== undefined)
      reportDuplicateHandler(context, instance, { method, line: first.line }, line)
    context.methods.set(method, { name: method, line, run })
    context.outbox.push([coordinatorMessageKinds.handle, method, concurrency ?? -1, line])
  }
  return {
    $call,
    call: omitSourceLineArgument($call),
    $handle,
    handle: omitSourceLineArgument($handle),
  }
}

/** Forwards broker operations to the coordinator. */
function createBrokerPort(context: InstanceThreadContext): BrokerClient {
  const { outbox, consumers } = context
  return {
    send(spec) {
      const { span, request } = context
      const sent = { ...spec, payload: clonePayload(spec.payload) }
      return sendRequest(context, spec.line, (id) =>
        outbox.push([
          coordinatorMessageKinds.send,
          id,
          sent,
          span,
          request,
          ...reserveRow(context),
        ]),
      )
    },
    declare(spec, line) {
      const { span, request } = context
      return sendRequest(context, line, (id) =>
        outbox.push([coordinatorMessageKinds.declare, id, spec, line, span, request]),
      )
    },
    take({ run, ...spec }) {
      const { name, line } = spec
      outbox.push([
        coordinatorMessageKinds.take,
        spec,
        consumers.push({ name, line, run: run as Task }) - 1,
      ])
    },
  }
}

/** Forwards platform operations to the coordinator. */
function createPlatformPort(context: InstanceThreadContext): PlatformClient {
  const submit = (kind: number, spec: readonly unknown[], line: number) => {
    const { span, request, outbox } = context
    return sendRequest(context, line, (id) =>
      outbox.push([kind, id, ...spec, line, span, request, ...reserveRow(context)]),
    ) as Promise<string>
  }
  return {
    start: ({ name }, launchOptions, line) =>
      submit(coordinatorMessageKinds.start, [name, { ...launchOptions }], line),
    stop: ({ name }, drainUs, line) => submit(coordinatorMessageKinds.stop, [name, drainUs], line),
  }
}

/** Forwards a service's metric samples to the coordinator, which holds the run's metrics. */
const createMetricSink =
  ({ outbox }: InstanceThreadContext): MetricValueRecorder =>
  (kind, name, value) => {
    outbox.push([coordinatorMessageKinds.metric, kind, name, value])
  }
