/** Evaluates a scenario's loads and faults, which can depend on the knobs and the seed. */

import type { Chance, FaultListEntry, Knobs, Load, ScenarioSpec } from '../../model/sdk/orrery.d.ts'
import { createRandomChoiceApi } from '../engine/load/load-generator.ts'
import { randomStreamIds, SeededRandom } from '../engine/random.ts'
import { resetLabLoopBudget } from '../platform/loop-budget.ts'

function resolveList<T>(
  list: T[] | ((knobs: Knobs, chance: Chance) => T[]) | undefined,
  knobs: Knobs,
  seed: number,
  stream: number,
): T[] {
  resetLabLoopBudget()
  if (typeof list !== 'function') return list ?? []
  return list(knobs, createRandomChoiceApi(new SeededRandom(seed, stream)))
}

export function resolveScenarioLoads({ load }: ScenarioSpec, knobs: Knobs, seed: number): Load[] {
  return resolveList(load, knobs, seed, randomStreamIds.scenarioLoads)
}

export function resolveScenarioFaults(
  spec: ScenarioSpec,
  knobs: Knobs,
  seed: number,
): FaultListEntry[] {
  return resolveList(spec.faults, knobs, seed, randomStreamIds.scenarioFaults)
}
