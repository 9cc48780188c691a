/** Lists the external effects of a request in metered services, and crashes at one of them. */
import type { Effect, EffectCrash, EffectWatch } from '../../../model/protocol/effect-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import { msToUs } from '../instances/timers.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { SimulationContext } from '../simulation-context.ts'

type CrashFault = Extract<Fault, { kind: 'crash' }>

/** A `select` from a function can write, so only a lookup in a table counts as a read. */
function isEffect(sdkFunction: string, detail: string): boolean {
  if (sdkFunction === 'query') return !/^\s*select\b.*\bfrom \w+\s+where\b/is.test(detail)
  if (sdkFunction === 'call') return !['GET', 'WS ping', 'WS pong'].includes(detail)
  return ['commit', 'publish', 'enqueue'].includes(sdkFunction)
}

export class EffectWatcher implements EffectWatch {
  readonly effects: Effect[] = []
  crashedInstance: string | null = null
  readonly #sim: SimulationContext
  readonly #request: number
  readonly #crash: EffectCrash | undefined
  #holder: ServiceInstance | null = null

  constructor(sim: SimulationContext, crash?: EffectCrash) {
    this.#sim = sim
    this.#request = sim.request
    this.#crash = crash
  }

  /** Returns `held` if the call must not be sent, or the crash that must follow it. */
  observe(
    instance: ServiceInstance,
    sdkFunction: string,
    detail: string,
    line: number,
  ): 'held' | CrashFault | null {
    if (instance.meter === null || !isEffect(sdkFunction, detail)) return null
    const { now, request, scheduler } = this.#sim
    const crash = this.#crash
    const site = `${sdkFunction} ${line} ${detail}`
    if (instance === this.#holder && site === crash?.site) return 'held'
    // A timer, such as that of an outbox relay, continues the work outside of any request.
    if (request !== this.#request && request !== 0) return null
    if (!this.effects.some((effect) => effect.site === site))
      this.effects.push({ site, sdkFunction, detail, atMs: now / 1000 })
    if (site !== crash?.site || this.crashedInstance !== null) return null
    this.crashedInstance = instance.name
    const { holdMs, restartAfterMs } = crash
    const when = { atMs: now / 1000 + holdMs }
    const fault: CrashFault = { kind: 'crash', target: instance.name, when, restartAfterMs }
    if (holdMs === 0) return fault
    this.#holder = instance
    scheduler.add(now + msToUs(holdMs), ScheduledActionCode.crash, null, fault, null, 0, 0)
    return 'held'
  }
}
