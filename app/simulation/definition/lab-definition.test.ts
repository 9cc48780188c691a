import { expect, test } from 'vitest'
import type { LabSpec } from '../../model/sdk/orrery.d.ts'
import {
  createLabDefinition,
  createLabDescription,
  getScenarioEndMs,
  getScenarioSpec,
  type LabError,
  resolveScenarioKnobs,
} from './lab-definition.ts'

const spec: LabSpec = {
  services: { shop: {} },
  knobs: {
    rate: { about: 'Requests', unit: '1/s', min: 1, max: 10, default: 5 },
    order: { about: 'Order', options: ['fifo', 'lifo'], default: 'fifo' },
  },
  scenarios: {
    calm: { title: 'Calm', about: 'Nothing happens.', endMs: 100, load: [] },
    busy: { title: 'Busy', about: 'Much.', endMs: 100, load: [], knobs: { rate: 9 } },
  },
}
const checks = [{ kind: 'always' as const, name: 'fine', test: () => undefined }]
const defined = createLabDefinition('shop', { 'lab.ts': spec, 'checks.ts': checks })

/** Returns the file and the message of the error for an invalid lab. */
function getDefinitionError(files: Record<string, unknown>): string {
  try {
    createLabDefinition('shop', { 'lab.ts': spec, 'checks.ts': checks, ...files })
  } catch (error) {
    return `${(error as LabError).file}: ${(error as LabError).message}`
  }
  return 'none'
}

test('reports each definition error with its file', () => {
  const scenarios = (overrides: object) => ({
    ...spec,
    scenarios: { calm: { ...spec.scenarios.calm, ...overrides } },
  })
  expect([
    getDefinitionError({}),
    getDefinitionError({ 'lab.ts': undefined }),
    getDefinitionError({ 'lab.ts': { ...spec, servics: {} } }),
    getDefinitionError({ 'lab.ts': { ...spec, services: {} } }),
    getDefinitionError({ 'lab.ts': { ...spec, services: { shop: { replica: 2 } } } }),
    getDefinitionError({ 'lab.ts': { ...spec, scenarios: {} } }),
    getDefinitionError({ 'lab.ts': scenarios({ endMs: 0 }) }),
    getDefinitionError({ 'lab.ts': scenarios({ knobs: { rat: 1 } }) }),
    getDefinitionError({ 'lab.ts': { ...spec, charts: [{ title: 'Votes', windowMs: 0 }] } }),
    getDefinitionError({ 'checks.ts': [{ name: 'no test' }] }),
    getDefinitionError({ 'checks.ts': [...checks, ...checks] }),
    getDefinitionError({ 'exercises.ts': {} }),
    getDefinitionError({ 'lab.ts': { ...spec, stepOver: 'lib/outbox.ts' } }),
  ]).toMatchInlineSnapshot(`
    [
      "none",
      "shop/lab.ts: The default export of lab.ts must be lab({ services, scenarios, … }).",
      "shop/lab.ts: The lab has an unknown key 'servics'. Valid keys: services, topics, links, knobs, scenarios, database, loadScale, maxHoldMs, charts, views, untoleratedFaults, broker, stepOver, env.",
      "shop/lab.ts: The lab declares no services. Add at least one, as in services: { api: {} }.",
      "shop/lab.ts: Service 'shop' has an unknown key 'replica'. Valid keys: replicas, database, restartAfterMs, startMs, places, cores, routes, cpuMs, meter, component, env, args.",
      "shop/lab.ts: The lab declares no scenarios. Add at least one scenario.",
      "shop/lab.ts: The endMs of scenario 'calm' must be a finite number greater than 0, but is 0.",
      "shop/lab.ts: Scenario 'calm' sets the unknown parameter 'rat'. Correct the name, or declare it, as in knobs: { rat: { about: 'Description', unit: 'ms', min: 0, max: 100, default: 10 } }.",
      "shop/lab.ts: The windowMs of chart 'Votes' must be a finite number greater than 0, but is 0.",
      "shop/checks.ts: The default export of checks.ts must be an array of checks, such as [always(…)].",
      "shop/checks.ts: Two checks are named 'fine'. Give each check a unique name.",
      "shop/exercises.ts: The default export of exercises.ts must be an array of exercises, such as [exercise({…})].",
      "shop/lab.ts: stepOver must be an array of modules, such as ['lib/outbox.ts'].",
    ]
  `)
})

test('accepts crashOnUnhandledError only if it is true', () => {
  const getError = (crashOnUnhandledError: boolean) =>
    getDefinitionError({ 'lab.ts': { ...spec, services: { shop: { crashOnUnhandledError } } } })
  expect(getError(true)).toBe('none')
  expect(getError(false)).toContain("Service 'shop' cannot turn off crashOnUnhandledError")
})

test('overrides parameter defaults with scenario values, and those with user values', () => {
  const knobs = (scenario: string, overrides: Record<string, number | string>) =>
    resolveScenarioKnobs(defined, getScenarioSpec(defined, scenario), overrides)
  expect(knobs('calm', {})).toEqual({ rate: 5, order: 'fifo' })
  expect(knobs('busy', {})).toEqual({ rate: 9, order: 'fifo' })
  expect(knobs('busy', { rate: 2, order: 'lifo' })).toEqual({ rate: 2, order: 'lifo' })
})

test('lists the valid choices for an invalid parameter, value, or scenario', () => {
  const getErrorMessage = (scenario: string, overrides: Record<string, number | string>) => {
    try {
      resolveScenarioKnobs(defined, getScenarioSpec(defined, scenario), overrides)
    } catch (error) {
      return (error as LabError).message
    }
    return 'none'
  }
  expect([
    getErrorMessage('calm', { rat: 1 }),
    getErrorMessage('calm', { rate: 11 }),
    getErrorMessage('calm', { rate: 'fast' }),
    getErrorMessage('calm', { order: 'random' }),
    getErrorMessage('claim', {}),
  ]).toEqual([
    "The parameter 'rat' does not exist. Available parameters: rate, order.",
    "The parameter 'rate' must be between 1 and 10 1/s, but is 11.",
    "The parameter 'rate' must be between 1 and 10 1/s, but is fast.",
    "The parameter 'order' cannot be 'random'. Valid values: fifo, lifo.",
    "The scenario 'claim' does not exist. Available scenarios: calm, busy.",
  ])
})

test('describes scenarios, parameters, and checks for the catalogue', () => {
  const description = createLabDescription(defined, ['pattern', 'naive'])
  expect(description.scenarios.map(({ id, variant, knobs }) => [id, variant, knobs])).toEqual([
    ['calm', 'pattern', {}],
    ['busy', 'pattern', { rate: 9 }],
  ])
  expect(description.knobs.map(({ id, min, options }) => [id, min, options])).toEqual([
    ['rate', 1, null],
    ['order', null, ['fifo', 'lifo']],
  ])
  expect(description.checks).toEqual([{ id: 'fine', name: 'fine', kind: 'always' }])
})

test('computes the end time of a run from its parameters', () => {
  const defineWithEnd = (endMs: (knobs: Record<string, number>) => number) => {
    const scenarios = { calm: { ...spec.scenarios.calm!, endMs, knobs: { rate: 4 } } }
    return createLabDefinition('shop', { 'lab.ts': { ...spec, scenarios }, 'checks.ts': checks })
  }
  const growing = defineWithEnd(({ rate = 0 }) => 100 * rate)
  expect(getScenarioEndMs(growing, 'calm', () => ({ rate: 10 }))).toBe(1_000)
  expect(createLabDescription(growing, []).scenarios[0]?.endMs).toBe(400)
  expect(() =>
    createLabDescription(
      defineWithEnd(() => Number.NaN),
      [],
    ),
  ).toThrow("The endMs of scenario 'calm' must be a finite number greater than 0, but is NaN.")
})

test.each([1, 11, Number.NaN])('rejects the verifiedMax %s outside the range', (verifiedMax) => {
  const knobs = { ...spec.knobs, rate: { ...spec.knobs!.rate, verifiedMax } }
  expect(getDefinitionError({ 'lab.ts': { ...spec, knobs } })).toBe(
    `shop/lab.ts: The verifiedMax of parameter 'rate' must be above 1 and at most 10, but is ${verifiedMax}.`,
  )
})
