/** Implements `$meter`, which the compiler inserts into metered services and their modules. */
import type { InstanceMeter } from '../../engine/metering/meter-interface.ts'
import type {
  PrivateFieldReader,
  VariableReader,
} from '../../engine/metering/reference-registry.ts'
import type { Simulation } from '../../engine/simulation.ts'

type Variables = readonly VariableReader[]

export function createMeteringHooks(sim: Simulation, meter: InstanceMeter): object {
  const { topLevelVariables, captures, privateFields } = meter.references
  return {
    step: (): void => meter.countStep(),
    enter(site: string): void {
      meter.countStep()
      sim.metrics.recordFunctionCall(site, sim.span)
    },
    topLevel(variables: Variables): void {
      topLevelVariables.push(...variables)
    },
    closure(closure: object, variables: Variables): object {
      captures.set(closure, variables)
      return closure
    },
    methods(object: object, names: readonly string[], variables: Variables): object {
      captures.set(object, variables)
      // A method can outlive its object, as in `const { get } = createCache()`.
      for (const name of names) {
        const method: unknown = Object.getOwnPropertyDescriptor(object, name)?.value
        if (typeof method === 'function' && !captures.has(method)) captures.set(method, variables)
      }
      return object
    },
    class(
      owner: { prototype: object },
      variables: Variables,
      fields: readonly PrivateFieldReader[],
    ): void {
      if (variables.length > 0) captures.set(owner, variables)
      privateFields.set(owner.prototype, fields)
    },
  }
}
