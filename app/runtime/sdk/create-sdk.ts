/**
 * Creates the SDK of `orrery.d.ts` for one incarnation of an instance. Each function that records
 * its source line has a `$` variant that takes the line as its first argument. The plain function
 * calls that variant with line 0.
 */

import { withSourceLocation } from '../../engine/error-location.ts'
import type { Instance } from '../../engine/instances/instance.ts'
import { sleep, work } from '../../engine/instances/timers.ts'
import type { CallFailure } from '../../engine/rpc/call-types.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { guardNames } from '../../protocol/compiled-module.ts'
import { type GroupBindings, listSdkNames, type SdkGroup } from '../../sdk/manifest.ts'
import { databaseWords } from './database.ts'
import { latest, promise } from './deferred.ts'
import { CallError, DatabaseError, Nack } from './errors.ts'
import { guards, requestGuards } from './guards.ts'
import { consoleWords, logWords, metricWord } from './log-and-metrics.ts'
import { messageWords, type Post, take } from './messaging.ts'
import { deskOf, platformWords } from './platform.ts'
import { createRandom } from './random.ts'
import { callWords, yieldedCall } from './rpc.ts'
import { watchedState } from './state.ts'
import { timeWords, yieldedWait } from './time.ts'
import { timerWords } from './timers.ts'
import { contextWords } from './trace-context.ts'
import { checkArgument, rules } from './validate-arguments.ts'

type SdkBindings = Record<string, unknown>

type BindingFactory<Bindings = SdkBindings> = (
  sim: Simulation,
  instance: Instance,
  knobs: Record<string, unknown>,
) => Bindings

const errors = { CallError, DatabaseError, Nack }
/** The factory for each group of the manifest. A factory also creates the `$` variants. */
const factories: { readonly [Group in SdkGroup]: BindingFactory<GroupBindings<Group>> } = {
  errors: () => errors,
  rpc: callWords,
  messaging: (sim, instance) => messageWords(sim, instance, createLocalBrokerClient(sim, instance)),
  platform: (sim, instance) => platformWords(sim, instance, deskOf(sim, instance)),
  time: (sim, instance) => timeWords(sim, instance, work),
  timers: timerWords,
  tracing: contextWords,
  log: logWords,
  metric: createMetricBindings,
  console: consoleWords,
  database: databaseWords,
  identity: identityWords,
}
/** The names that are created together, and their factories. */
const groups: readonly (readonly [names: readonly string[], create: BindingFactory])[] = [
  [guardNames, guards],
  ...Object.entries(factories).map(([group, create]) => [listSdkNames({ group }), create] as const),
]
/** Maps each SDK name and its variants to an index in {@link groups}. */
const groupIndexByName = new Map(
  groups.flatMap(([words], i) =>
    words.flatMap((name) =>
      [name, `$${name}`, `$$${name}`].map((variant) => [variant, i] as const),
    ),
  ),
)

/** All names that {@link createSdkBindings} can create. */
export const allWords: readonly string[] = [...groupIndexByName.keys()]

let shared: { readonly sim: Simulation; readonly words: SdkBindings } | null = null

/**
 * Returns the bindings that all instances of a run share. Sharing keeps them in the CPU cache when
 * there are thousands of instances. The coroutine variants get their instance from the current
 * call.
 */
function getSharedBindings(sim: Simulation): SdkBindings {
  if (shared?.sim === sim) return shared.words
  const waits = {
    $$sleep: yieldedWait(sim, 'sleep', sleep),
    $$work: yieldedWait(sim, 'work', work),
  }
  shared = { sim, words: { ...requestGuards(sim), $$call: yieldedCall(sim), ...waits } }
  return shared.words
}

/**
 * Creates the named SDK bindings for an instance, in order. `knobs` contains the run's parameter
 * values.
 */
export function makeWords(
  sim: Simulation,
  instance: Instance,
  knobs: Record<string, unknown>,
  names: readonly string[],
): unknown[] {
  const createdGroups: SdkBindings[] = []
  const sharedBindings = getSharedBindings(sim)
  return names.map((name) => {
    if (Object.hasOwn(sharedBindings, name)) return sharedBindings[name]
    const group = groupIndexByName.get(name)!
    createdGroups[group] ??= groups[group]![1](sim, instance, knobs)
    return createdGroups[group][name]
  })
}

/** Creates `self`, `state`, `random`, `knob`, and `instances` for an instance. */
export function identityWords(
  sim: Simulation,
  instance: Instance,
  knobs: Record<string, unknown>,
): GroupBindings<'identity'> {
  const { service } = instance
  return {
    self: Object.freeze({
      service: service.name,
      instance: instance.name,
      version: instance.version,
      place: instance.replica.place,
      replicas: service.declared,
    }),
    state: watchedState(sim, instance),
    random: createRandom(sim, instance),
    knob: (given: string) => {
      const id = checkArgument({ sim, instance, name: 'knob', line: 0 }, 'id', rules.name, given)
      if (id in knobs) return knobs[id]
      const known = Object.keys(knobs).join(', ') || 'none'
      throw new TypeError(`This lab has no knob '${id}' (it has: ${known})`)
    },
    instances: (name: string, place?: string) => {
      const site = { sim, instance, name: 'instances', line: 0 }
      checkArgument(site, 'service', rules.serviceName, name)
      if (place !== undefined) checkArgument(site, 'place', rules.label, place)
      const { replicas } = sim.deployment.service(name)
      const matching =
        place === undefined ? replicas : replicas.filter((replica) => replica.place === place)
      return matching.map((replica) => replica.name)
    },
  }
}

function createMetricBindings(sim: Simulation, instance: Instance): GroupBindings<'metric'> {
  const { metrics } = sim
  return { metric: metricWord(sim, instance, (kind, name, value) => metrics[kind](name, value)) }
}

/** Creates a client for the broker in the same simulation. */
function createLocalBrokerClient(sim: Simulation, instance: Instance): Post {
  const wrapReject = (reject: typeof latest.reject, line: number) => (failure: CallFailure) =>
    reject(withSourceLocation(new CallError(failure), instance.program, line))
  return {
    send(request) {
      const sent = promise()
      sim.messaging.send(instance, request, latest.resolve, wrapReject(latest.reject, request.line))
      return sent
    },
    declare(declaration, line) {
      const declared = promise()
      const [resolve, reject] = [latest.resolve, wrapReject(latest.reject, line)]
      sim.messaging.connections.declare(instance, { asked: declaration, line, resolve, reject })
      return declared
    },
    take: (request) => take(sim, instance, request),
  }
}
