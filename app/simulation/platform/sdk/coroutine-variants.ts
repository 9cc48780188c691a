/**
 * Uses promises to run handlers that were compiled to generators, for hosts in which the engine
 * does not resume them.
 */
import type { CoroutineBindings } from '../../../model/sdk/manifest.ts'

type SdkFunction = (line: number, ...args: unknown[]) => unknown
type Coroutine = (payload: unknown, request: unknown) => Generator

const toAsyncHandler = (run: Coroutine) => async (payload: unknown, request: unknown) => {
  const body = run(payload, request)
  let step = body.next()
  while (!step.done) {
    let resolved: unknown
    try {
      resolved = await step.value
    } catch (error) {
      step = body.throw(error)
      continue
    }
    step = body.next(resolved)
  }
  return step.value
}

/** Creates the `$$` coroutine variants of SDK functions from their `$` variants. */
export function createSdkCoroutineVariants(
  bindings: Readonly<Record<string, unknown>>,
): CoroutineBindings {
  const { $handle, $call, $sleep, $work } = bindings as Record<string, SdkFunction>
  const $$handle: SdkFunction = (line, method, run, options) =>
    $handle!(line, method, toAsyncHandler(run as Coroutine), options)
  return { $$handle, $$call: $call!, $$sleep: $sleep!, $$work: $work! }
}
