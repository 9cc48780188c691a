/** Connects the client of a component to its service. */

import { asyncContext } from '../../engine/async-context.ts'
import type { DeployedService } from '../../engine/instances/instance.ts'
import { reportRefusal } from '../report-refusal.ts'
import { describeValue } from '../sdk/call-site.ts'
import type { CallFunction } from '../sdk/rpc.ts'
import { isRecord } from '../sdk/validate-arguments.ts'
import type { BuiltinModuleContext } from './module-context.ts'

/** Throws a TypeError if the lab has no such component. `caller` names the client's function. */
export function findComponent(
  { sim }: BuiltinModuleContext,
  caller: string,
  kind: NonNullable<DeployedService['component']>,
  name: unknown,
): DeployedService {
  const candidates = [...sim.deployment.services.values()].filter((it) => it.component === kind)
  const service = candidates.find((candidate) => candidate.name === name)
  if (service !== undefined) return service
  const designField = kind === 'cache' ? 'caches' : 'objectStore'
  const advice =
    candidates.length > 0
      ? `Use one of these names: ${candidates.map((candidate) => candidate.name).join(', ')}.`
      : `Declare one in lab.ts with component: { kind: '${kind}' }, or under ${designField} in a design's system.ts.`
  throw new TypeError(`${caller}(): there is no ${kind} named ${describeValue(name)}. ${advice}`)
}

/** Sends an ordinary call, which the trace attributes to the line that uses the client. */
export function callComponent(
  { getBinding }: BuiltinModuleContext,
  target: string,
  method: string,
  payload: unknown,
  timeoutMs: number,
): Promise<unknown> {
  const call = getBinding('$call') as CallFunction
  return call(asyncContext.line, target, method, payload, { timeoutMs }) as Promise<unknown>
}

/** Returns the options of a client's function. Throws a TypeError if one of them is unknown. */
export function readOptions(
  caller: string,
  options: unknown,
  names: readonly string[],
): Record<string, unknown> {
  if (options === undefined) return {}
  const unknown = isRecord(options) && Object.keys(options!).find((key) => !names.includes(key))
  if (unknown === undefined) return options as Record<string, unknown>
  const problem =
    unknown === false
      ? `the options must be an object, but received ${describeValue(options)}`
      : `the option '${unknown}' is not available`
  throw reportRefusal(
    new TypeError(`${caller}(): ${problem}. Available options: ${names.join(', ')}.`),
  )
}
