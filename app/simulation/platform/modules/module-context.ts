import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'

export type ModuleExports = Record<string, unknown>

/** What a built-in module can use. Each incarnation of an instance has its own context. */
export interface BuiltinModuleContext {
  readonly sim: Simulation
  readonly instance: ServiceInstance
  /** Returns an SDK function, one of its variants, or a guard, in either host. */
  readonly getBinding: (name: string) => unknown
  /** Loads a module that is listed under `requires` in `app/model/protocol/builtin-modules.ts`. */
  readonly loadModule: (specifier: string) => ModuleExports
}

/**
 * Creates a module for one instance. As in CommonJS, the returned value is the default export, and
 * its properties are the named exports.
 */
export type BuiltinModuleFactory = (context: BuiltinModuleContext) => object
