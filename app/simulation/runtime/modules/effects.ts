/** Implements `orrery:effects`, with which the judge of a design aims its crashes. */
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
  }
}
