/** What the compiler's one pass writes into the code: request context, and budgets. */
import type { Instance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { written } from '../globals/builtin-isolation.ts'

const nothing = () => {}

/** Endless loops an instance lives through; each costs real time, and the point has been made. */
const loopsBorne = 5
/** What an event may take once another of the run did not come to an end. */
const warned = { turns: 10_000_000, awaits: 100_000 }

/** A power of two: after so many turns within one event whoever watches is told of the loop. */
const turnsAStep = 1 << 20

const grouped = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ',')

/** The guards of `app/protocol/compiled-module.ts` that keep a request: the same for all of a run. */
export function requestGuards(sim: Simulation): Record<string, unknown> {
  return {
    $g: () => sim.request,
    $r: (value: unknown, context: number) => {
      sim.request = context
      return value
    },
    $s: (context: number) => {
      sim.request = context
    },
  }
}

/** The others, for one life of an instance. */
export function guards(sim: Simulation, instance: Instance): Record<string, unknown> {
  const file = `${instance.service.name}.ts`
  let loops = 0
  const endless = (kind: string, line: number, took: string): RangeError => {
    const message = `An endless ${kind} at line ${line}, or too much for one event: ${took}`
    sim.budgets = warned
    if (++loops === loopsBorne) {
      const service = instance.service.name
      const ended = `${message}. It came back in ${loops} requests, so the run was ended.`
      sim.end({ code: 'hang', message: ended, file, line, service, event: sim.recorder.count })
    }
    return Object.assign(new RangeError(message), { file, line })
  }
  return {
    $w: (awaited: unknown, line: number) => {
      instance.line = line
      if (!instance.alive) return new Promise(nothing)
      const { awaits } = sim.budgets
      if (++sim.awaits <= awaits) return awaited
      if (sim.awaits === awaits + 1) {
        // No further one of this event is another.
        sim.awaits = Number.POSITIVE_INFINITY
        sim.uncaught(endless('loop of awaits', line, `${grouped(awaits)} awaits`), instance)
      }
      return new Promise(nothing)
    },
    $t: (line: number) => {
      const { turns } = sim.budgets
      if (++sim.turns <= turns) {
        if ((sim.turns & (turnsAStep - 1)) === 0) sim.loops(line)
        return
      }
      throw endless('loop', line, `${grouped(turns)} turns`)
    },
    $b: written,
  }
}
