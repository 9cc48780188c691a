/** Validates the `component` of a service and applies its defaults. */
import type { Knobs } from '../../model/sdk/orrery.d.ts'
import { type ComponentConfig, componentDefaults } from '../platform/components/component-config.ts'
import { describeValue } from '../platform/sdk/call-site.ts'
import { isRecord } from '../platform/sdk/validate-arguments.ts'
import { type LabDefinition, LabError } from './lab-definition.ts'
import { resolveServiceReplicas } from './service-resources.ts'

const positiveAmounts = ['memoryKb', 'kilobytesPerSecond']
const elementsPerCommandTime = 50

/** Returns null for an ordinary service. Throws a {@link LabError} for an invalid declaration. */
export function resolveComponent(
  { id, spec: { services } }: LabDefinition,
  name: string,
  knobs: Knobs,
): ComponentConfig | null {
  const service = services[name]!
  const { component } = service
  if (component === undefined) return null
  const fail = (problem: string): never => {
    throw new LabError(`${id}/lab.ts`, `The component '${name}' ${problem}`)
  }
  if (!isRecord(component) || !Object.hasOwn(componentDefaults, component.kind)) {
    const kinds = Object.keys(componentDefaults).join(', ')
    fail(`needs a kind, as in component: { kind: 'cache' }. Valid kinds: ${kinds}.`)
  }
  const { kind, ...options } = component
  const excluded = ['database', 'meter', 'cpuMs', ...(kind === 'cache' ? ['cores', 'startMs'] : [])]
  for (const [key, value] of Object.entries(service)) {
    if (value !== undefined && excluded.includes(key)) fail(`cannot have ${key}. Remove it.`)
  }
  if (kind === 'cache' && resolveServiceReplicas(name, service, knobs) !== 1) {
    fail('must have one replica. To divide the keys among machines, declare several caches.')
  }
  const config: Record<string, unknown> = { ...componentDefaults[kind] }
  for (const [key, option] of Object.entries(options)) {
    if (!Object.hasOwn(config, key)) {
      fail(`has an unknown key '${key}'. Valid keys: kind, ${Object.keys(config).join(', ')}.`)
    }
    if (option === undefined) continue
    const value: unknown = typeof option === 'function' ? option(knobs) : option
    config[key] = value
    if (key === 'origin') continue
    const isPositive = positiveAmounts.includes(key)
    if (Number.isFinite(value) && (isPositive ? Number(value) > 0 : Number(value) >= 0)) continue
    const expected = `a finite, ${isPositive ? 'positive' : 'non-negative'} number`
    fail(`needs ${expected} for ${key}, but has ${describeValue(value)}.`)
  }
  if (component.kind === 'cache' && component.elementMs === undefined) {
    config.elementMs = Number(config.commandMs) / elementsPerCommandTime
  }
  if (component.kind === 'cdn') {
    const stores = Object.keys(services).filter(
      (other) => services[other]!.component?.kind === 'object-store',
    )
    if (!stores.includes(component.origin)) {
      const origin = describeValue(component.origin)
      const problem = `needs an object store as its origin, but has ${origin}`
      fail(`${problem}. Object stores in this lab: ${stores.join(', ') || 'none'}.`)
    }
  }
  return { ...config, kind } as ComponentConfig
}
