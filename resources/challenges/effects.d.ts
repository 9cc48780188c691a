/** The module `orrery:effects`, which only the judge uses. */
import type { EffectCrash, EffectWatch } from '../../app/model/protocol/effect-types.ts'

/** Watches the current request and all timers of the design. It replaces any earlier watch. */
export function watchEffects(crash?: EffectCrash): EffectWatch
export function stopWatching(): void
