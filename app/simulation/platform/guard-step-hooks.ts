import type { StepHooks } from '../../model/protocol/step-probes.ts'
import { guardHostFunctions, toRealmError } from './globals/guard-host-functions.ts'

/** `open` is null while the statements of a frame are only counted. */
export type HostStepHooks = StepHooks<{ readonly frame: { readonly open: unknown } }>

/**
 * Guards the hooks that the host implements. An infinite loop calls four of them 100 million times,
 * so those avoid the general guard, which V8 cannot inline.
 */
export function guardStepHooks(host: HostStepHooks): HostStepHooks {
  const guarded = guardHostFunctions(host)
  return {
    ...guarded,
    operand: (scope, index, value) =>
      scope.frame.open === null ? value : guarded.operand(scope, index, value),
    end: (scope, value) => (scope.frame.open === null ? value : guarded.end(scope, value)),
    begin(scope, index) {
      try {
        return host.begin(scope, index)
      } catch (thrown) {
        throw toRealmError(thrown)
      }
    },
    scope(outer, index, read) {
      try {
        return host.scope(outer, index, read)
      } catch (thrown) {
        throw toRealmError(thrown)
      }
    },
  }
}
