import type { BuiltinModuleName } from '../../protocol/builtin-modules.ts'
import { createAsyncHooksModule } from './async-hooks.ts'
import { createGlobalObject } from './global-object.ts'
import type { BuiltinModuleFactory } from './module-context.ts'
import { createProcessModule } from './process.ts'

export const builtinModuleFactories: Readonly<Record<BuiltinModuleName, BuiltinModuleFactory>> = {
  async_hooks: createAsyncHooksModule,
  process: createProcessModule,
  'orrery:global': createGlobalObject,
}
