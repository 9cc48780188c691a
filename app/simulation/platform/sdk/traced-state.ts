import { EventKind } from '../../../model/trace/format.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { clonePayload, NotPlainDataError } from '../../engine/network/clone-payload.ts'
import type { Simulation } from '../../engine/simulation.ts'

/** The object behind each proxy, which is kept only while a run is recorded for stepping. */
export const stateProxies: { targets: WeakMap<object, object> | null } = { targets: null }

/**
 * Creates the SDK's `state` object, which records every change in the trace, including changes to
 * nested objects and arrays.
 */
export function createTracedState(sim: Simulation, instance: ServiceInstance): object {
  const recordChange = (path: string, value: unknown) => {
    if (!instance.alive) return
    const name = sim.recorder.nameOf(path)
    sim.record(EventKind.state, instance.lane, 0, name, 0, sim.span, sim.request, 0)
    sim.payload(value)
  }
  const copyValue = (path: string, key: string | symbol, value: unknown) => {
    try {
      return clonePayload(value)
    } catch (error) {
      if (!(error instanceof NotPlainDataError)) throw error
      throw new TypeError(`state.${path}${String(key)} must be plain data. ${error.message}`)
    }
  }
  const watch = (target: object, path: string): object => {
    const proxy = new Proxy(target, {
      get(from, key, receiver) {
        const value = Reflect.get(from, key, receiver)
        if (value === null || typeof value !== 'object' || typeof key === 'symbol') return value
        // The methods of a Date do not work through a proxy.
        if (value instanceof Date) return value
        return watch(value, `${path}${key}.`)
      },
      set(from, key, value) {
        const stored = copyValue(path, key, value)
        const isArrayLength = Array.isArray(from) && key === 'length'
        // Assigning the current value is not recorded, because such events would obscure the real
        // changes.
        const isUnchanged = Object.hasOwn(from, key) && Object.is(Reflect.get(from, key), stored)
        if (typeof key === 'string' && !isArrayLength && !isUnchanged)
          recordChange(path + key, stored)
        return Reflect.set(from, key, stored)
      },
      deleteProperty(from, key) {
        if (typeof key === 'string' && key in from) recordChange(path + key, undefined)
        return Reflect.deleteProperty(from, key)
      },
    })
    stateProxies.targets?.set(proxy, target)
    return proxy
  }
  const state = {}
  instance.meter?.references.roots.set('state', state)
  return watch(state, '')
}
