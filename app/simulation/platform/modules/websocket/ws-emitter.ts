import { warnAtRunningCode } from '../../report-refusal.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

export type Listener = (...args: never[]) => unknown

export interface Emitter {
  on(event: string, listener: Listener): this
  once(event: string, listener: Listener): this
  off(event: string, listener: Listener): this
  emit(event: string, ...args: unknown[]): boolean
  listeners(event: string): Listener[]
}

const missingEvents = ['headers', 'redirect', 'unexpected-response', 'upgrade', 'wsClientError']

/** Returns the base class of sockets and servers, which warns about events that never occur. */
export function createEmitterClass({ loadModule }: BuiltinModuleContext): new () => Emitter {
  return class extends (loadModule('events').EventEmitter as new () => Emitter) {
    override on(event: string, listener: Listener): this {
      if (missingEvents.includes(event)) {
        warnAtRunningCode(
          `In the simulation, ws does not emit '${event}'. Use 'connection', 'open', or 'error'.`,
        )
      }
      return super.on(event, listener)
    }
  }
}
