/** Starts the simulation thread of a lab process from its code cache. */
import { loadBundle } from './code-cache.ts'
import type * as SimulationThread from './simulation-thread.bundle.ts'
import { setWasmFlags } from './v8-flags.ts'

// A cache is valid only for one set of flags, so they must not change before it is saved.
setWasmFlags()
const { beforeResult, saveCodeCache } = loadBundle<typeof SimulationThread>(
  new URL('./simulation-thread.cjs', import.meta.url),
)
beforeResult.push(saveCodeCache)
