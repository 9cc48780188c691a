/** Implements `orrery:effects`, with which the judge of a design aims its faults. */
import type { EffectCrash, EffectWatch } from '../../../model/protocol/effect-types.ts'
import { EffectWatcher } from '../../engine/faults/effect-watcher.ts'
import type { BuiltinModuleContext } from './module-context.ts'

export function createEffectsModule({ sim, instance }: BuiltinModuleContext): object {
  if (instance.meter)
    throw new TypeError("Only the judge can use 'orrery:effects'. Remove the import.")
  return {
    watchEffects(crash?: EffectCrash): EffectWatch {
      sim.crashPoints.watcher = new EffectWatcher(sim, crash)
      return sim.crashPoints.watcher
    },
    stopWatching(): void {
      sim.crashPoints.watcher = null
    },
    reseedInstances(seed: number, isShared: boolean): void {
      for (const { instance: other, lane } of sim.deployment.replicas.values())
        if (other?.meter) other.random.reseed(seed, isShared ? 0 : lane + 1)
    },
  }
}
