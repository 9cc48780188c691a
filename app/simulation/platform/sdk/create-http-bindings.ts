/** Creates `fetch` and `serve` from the `call` and `handle` functions of either host. */

import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { createFetch } from './fetch.ts'
import type { CallFunction } from './rpc.ts'
import { createServe, type HandleFunction } from './serve.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'

export function createHttpBindings(
  sim: Simulation,
  instance: ServiceInstance,
  rpc: SdkGroupBindings<'rpc'>,
  { detectsDisconnects = false } = {},
): SdkGroupBindings<'http'> {
  const $fetch = createFetch(sim, instance, rpc.$call as CallFunction)
  const $serve = createServe(sim, instance, rpc.$handle as HandleFunction, detectsDisconnects)
  return {
    $fetch,
    fetch: omitSourceLineArgument($fetch),
    $serve,
    serve: omitSourceLineArgument($serve),
  }
}
