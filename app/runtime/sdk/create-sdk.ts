/**
 * The words of `orrery.d.ts`, bound to one life of an instance. Each located word has a `$` twin
 * that takes the source line first; the plain word is the twin with line 0.
 */

import { placed } from '../../engine/error-location.ts'
import type { Instance } from '../../engine/instances/instance.ts'
import { sleep, work } from '../../engine/instances/timers.ts'
import type { CallFailure } from '../../engine/rpc/call-types.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { guardNames } from '../../protocol/compiled-module.ts'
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

type Words = Record<string, unknown>

type Maker = (sim: Simulation, instance: Instance, knobs: Record<string, unknown>) => Words

const errors = { CallError, DatabaseError, Nack }
const timers = ['Timeout', 'Interval', 'Immediate'].flatMap((it) => [`set${it}`, `clear${it}`])
/** Which words are made together, and by what; those with a line have twins beside them. */
const groups: readonly (readonly [words: readonly string[], make: Maker])[] = [
  [guardNames, guards],
  [['CallError', 'DatabaseError', 'Nack'], () => errors],
  [['call', 'handle'], callWords],
  [
    ['publish', 'enqueue', 'subscribe', 'consume', 'exchange', 'queue', 'bind', 'unbind'],
    (sim, instance) => messageWords(sim, instance, postOf(sim, instance)),
  ],
  [['platform'], (sim, instance) => platformWords(sim, instance, deskOf(sim, instance))],
  [['sleep', 'work'], (sim, instance) => timeWords(sim, instance, work)],
  [['every', ...timers], timerWords],
  [['traceContext', 'resumeTrace'], contextWords],
  [['log'], logWords],
  [['metric'], metricWords],
  [['console'], consoleWords],
  [['db'], databaseWords],
  [['self', 'state', 'random', 'knob', 'instances'], identityWords],
]
/** Place in {@link groups} of each word and its twin. */
const groupOf = new Map(
  groups.flatMap(([words], i) =>
    words.flatMap((word) => [word, `$${word}`, `$$${word}`].map((one) => [one, i] as const)),
  ),
)

/** All that {@link makeWords} can make. */
export const allWords: readonly string[] = [...groupOf.keys()]

let shared: { readonly sim: Simulation; readonly words: Words } | null = null

/**
 * What is the same for all instances of a run is there once, and so stays in the processor's cache
 * among thousands of them. A coroutine's words know its instance from the call that it handles.
 */
function wordsOfRun(sim: Simulation): Words {
  if (shared?.sim === sim) return shared.words
  const waits = {
    $$sleep: yieldedWait(sim, 'sleep', sleep),
    $$work: yieldedWait(sim, 'work', work),
  }
  shared = { sim, words: { ...requestGuards(sim), $$call: yieldedCall(sim), ...waits } }
  return shared.words
}

/** These words for one life, in their order. `knobs` are the run's values. */
export function makeWords(
  sim: Simulation,
  instance: Instance,
  knobs: Record<string, unknown>,
  words: readonly string[],
): unknown[] {
  const made: Words[] = []
  const ofRun = wordsOfRun(sim)
  return words.map((word) => {
    if (Object.hasOwn(ofRun, word)) return ofRun[word]
    const group = groupOf.get(word)!
    made[group] ??= groups[group]![1](sim, instance, knobs)
    return made[group][word]
  })
}

/** `self`, `state`, `random`, `knob` and `instances` of one life. */
export function identityWords(
  sim: Simulation,
  instance: Instance,
  knobs: Record<string, unknown>,
): Words {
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
      const there = place === undefined ? replicas : replicas.filter((it) => it.place === place)
      return there.map((replica) => replica.name)
    },
  }
}

function metricWords(sim: Simulation, instance: Instance): Words {
  const { metrics } = sim
  return { metric: metricWord(sim, instance, (kind, name, value) => metrics[kind](name, value)) }
}

/** The way to the broker of this simulation. */
function postOf(sim: Simulation, instance: Instance): Post {
  const refusing = (reject: typeof latest.reject, line: number) => (failure: CallFailure) =>
    reject(placed(new CallError(failure), instance.program, line))
  return {
    send(what) {
      const sent = promise()
      sim.messaging.send(instance, what, latest.resolve, refusing(latest.reject, what.line))
      return sent
    },
    declare(asked, line) {
      const declared = promise()
      const [resolve, reject] = [latest.resolve, refusing(latest.reject, line)]
      sim.messaging.connections.declare(instance, { asked, line, resolve, reject })
      return declared
    },
    take: (what) => take(sim, instance, what),
  }
}
