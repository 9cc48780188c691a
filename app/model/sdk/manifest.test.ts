import { expect, test } from 'vitest'
import { runTestSimulation } from '../../../tests/engine/harness.ts'
import { labDefinitionBuilders } from '../../simulation/definition/lab-builders.ts'
import { serviceGlobalNames } from '../../simulation/platform/load-module.ts'
import { listSdkNames } from './manifest.ts'

test('the simulation creates every name that a service can use', async () => {
  const names = [...listSdkNames({ scope: 'service' }), ...serviceGlobalNames]
  let missing = names
  await runTestSimulation({
    services: {
      shop: (sdk) => {
        missing = names.filter((name) => Reflect.get(sdk, name) === undefined)
      },
    },
  })
  expect(missing).toEqual([])
})

test('lab files receive exactly the functions that they can import', () => {
  expect(Object.keys(labDefinitionBuilders).sort()).toEqual(
    listSdkNames({ scope: 'lab' }).toSorted(),
  )
})

test('selects the names that match every property of the filter', () => {
  expect(listSdkNames({ scope: 'global', tracksLine: true })).toEqual([
    'setTimeout',
    'setInterval',
    'setImmediate',
    'fetch',
  ])
})
