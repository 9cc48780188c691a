/**
 * Implements the calls that the compiler inserts to propagate the request context and enforce
 * budgets.
 */

import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { formatLine, locateLine } from '../../engine/source-locations.ts'
import { exponentiate } from '../../math/power.ts'
import { trackBuiltinWrite } from '../globals/builtin-isolation.ts'
import { createUsingHook } from './using-hook.ts'

const noop = () => {}

/**
 * The number of infinite loops in an instance after which the run is aborted, because each one
 * costs real time.
 */
const maxInfiniteLoops = 5
/** The lower budgets that apply after an event in the run has exceeded its budget. */
const reducedBudgets = { turns: 10_000_000, awaits: 100_000 }

/** The number of iterations between progress reports for a loop. It must be a power of two. */
const iterationsPerReport = 1 << 20

const longComputationAdvice =
  ' If the loop stands for a long computation, use `await work(ms, { blocking: true })`.'

const groupDigits = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ',')

/**
 * Creates the guards of `app/model/protocol/compiled-module.ts` that propagate the request context.
 * All instances of a run share them.
 */
export function createRequestContextHooks(sim: Simulation): Record<string, unknown> {
  return {
    $g: () => sim.request,
    $r: (value: unknown, context: number) => {
      sim.request = context
      return value
    },
    $s: (context: number, caught?: unknown) => {
      sim.observeError?.(caught)
      sim.request = context
    },
  }
}

/** Creates the guards that are specific to one instance. */
export function createInstanceInstrumentationHooks(
  sim: Simulation,
  instance: ServiceInstance,
): Record<string, unknown> {
  let loops = 0
  /** The first error names the full budget, and the later ones name the reduced budget. */
  let first: { message: string; file: string; line: number } | undefined
  const reportInfiniteLoop = (encodedLine: number, usage: string, advice = ''): RangeError => {
    const { file, line } = locateLine(instance.program, encodedLine)
    const message = `Possible infinite loop at ${formatLine(encodedLine)}: more than ${usage} ran while handling one event.${advice}`
    sim.budgets = reducedBudgets
    first ??= { message, file, line }
    if (++loops === maxInfiniteLoops) {
      const service = instance.service.name
      const ended = `${first.message} The run was stopped after this error occurred ${loops} times.`
      sim.end({ ...first, code: 'hang', message: ended, service, event: sim.recorder.count })
    }
    return Object.assign(new RangeError(message), { file, line })
  }
  const countAwait = (awaited: unknown, line: number): unknown => {
    instance.line = line
    if (!instance.alive) {
      // The code does await this promise, so its rejection must not be reported as unhandled.
      if (awaited instanceof Promise) awaited.catch(noop)
      return new Promise(noop)
    }
    if (sim.observeError && awaited instanceof Promise) awaited.catch(sim.observeError)
    const { awaits } = sim.budgets
    if (++sim.awaits <= awaits) return awaited
    if (sim.awaits === awaits + 1) {
      // Report the loop only once per event.
      sim.awaits = Number.POSITIVE_INFINITY
      sim.uncaught(reportInfiniteLoop(line, `${groupDigits(awaits)} awaits`), instance)
    }
    return new Promise(noop)
  }
  return {
    $w: countAwait,
    $t: (line: number) => {
      const { turns } = sim.budgets
      if (++sim.turns <= turns) {
        if ((sim.turns & (iterationsPerReport - 1)) === 0) sim.loops(line)
        return
      }
      throw reportInfiniteLoop(line, `${groupDigits(turns)} iterations`, longComputationAdvice)
    },
    $b: trackBuiltinWrite,
    $$pow: exponentiate,
    $$using: createUsingHook<number>({
      restore: (request) => {
        sim.request = request
      },
      save: noop,
      setLine: noop,
      countAwait,
    }),
  }
}
