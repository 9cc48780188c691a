/** Implements `globalThis` for the libraries of one instance. Writes to it stay private. */
import { listSdkNames } from '../../../model/sdk/manifest.ts'
import type { BuiltinModuleContext } from './module-context.ts'

const instanceGlobalNames = listSdkNames({ scope: 'global' })

export function createGlobalObject({
  instance,
  getBinding,
  loadModule,
}: BuiltinModuleContext): object {
  const scope: object = Object.create(globalThis)
  const define = (name: string, value: unknown): void => {
    Object.defineProperty(scope, name, { value, writable: true, configurable: true })
  }
  for (const name of instanceGlobalNames) {
    Object.defineProperty(scope, name, {
      get: () => getBinding(name),
      set: (value: unknown) => define(name, value),
      configurable: true,
    })
  }
  define('process', loadModule('process'))
  define('global', scope)
  define('globalThis', scope)
  instance.meter?.references.roots.set('globalThis', scope)
  return scope
}
