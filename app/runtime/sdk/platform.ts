/** `platform` of one life: instances started and stopped, wherever the platform is. */

import { placed } from '../../engine/error-location.ts'
import type { Instance, Replica, Service } from '../../engine/instances/instance.ts'
import { checkWish, launch, retire, type Wish } from '../../engine/instances/platform.ts'
import { usOf } from '../../engine/instances/timers.ts'
import type { CallFailure } from '../../engine/rpc/call-types.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { CallError } from './errors.ts'
import { startOptions, stopOptions } from './option-schemas.ts'
import { at0, never } from './source-line.ts'
import { checkArgument, checkOptions, type Rule, rules } from './validate-arguments.ts'

const instanceRule: Rule = { ...rules.string, expected: 'the name of an instance' }

/** The way to the platform. Both answer with the instance's name when it is done. */
export interface PlatformDesk {
  start(service: Service, wish: Wish, line: number): Promise<string>
  stop(replica: Replica, drainUs: number, line: number): Promise<string>
}

/** The words, over a way to the platform. */
export function platformWords(sim: Simulation, instance: Instance, desk: PlatformDesk) {
  const passing = (word: string, whom: string, line: number, act: () => Promise<string>) => {
    const side = sim.crashPoints.pass(instance, word, whom, line)
    if (side === 1) return never()
    const done = act()
    if (side === 2) sim.crashPoints.die(instance)
    return done
  }
  const $start = (line: number, name: string, options?: Wish) => {
    if (!instance.alive) return never()
    const site = { sim, instance, name: 'platform.start', line }
    checkArgument(site, 'service', rules.serviceName, name)
    const { version, place } = checkOptions(site, startOptions, options) ?? {}
    const service = sim.deployment.service(name)
    checkWish(service, { version, place })
    return passing('start', name, line, () => desk.start(service, { version, place }, line))
  }
  const $stop = async (line: number, name: string, options?: { drainMs?: number }) => {
    if (!instance.alive) return never()
    const site = { sim, instance, name: 'platform.stop', line }
    checkArgument(site, 'instance', instanceRule, name)
    const replica = sim.deployment.replica(name)
    if (replica === undefined) throw new TypeError(`There is no instance '${name}' to stop`)
    const drainUs = usOf(checkOptions(site, stopOptions, options)?.drainMs ?? 0)
    await passing('stop', name, line, () => desk.stop(replica, drainUs, line))
  }
  return { platform: Object.freeze({ $start, start: at0($start), $stop, stop: at0($stop) }) }
}

/** The platform of an instance's own simulation. */
export function deskOf(sim: Simulation, instance: Instance): PlatformDesk {
  const asked = (line: number, ask: (asker: NonNullable<Parameters<typeof launch>[3]>) => void) =>
    new Promise<string>((resolve, refuse) => {
      const { span, request } = sim
      const reject = (failure: CallFailure) =>
        refuse(placed(new CallError(failure), instance.program, line))
      ask({ instance, line, span, request, row: 0, resolve, reject })
    })
  return {
    start: (service, wish, line) => asked(line, (asker) => launch(sim, service, wish, asker)),
    stop: (replica, drainUs, line) => asked(line, (asker) => retire(sim, replica, drainUs, asker)),
  }
}
