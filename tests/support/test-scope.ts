/** Reads how much to test from the environment, which the scripts in `scripts/` set. */
import path from 'node:path'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { listLabIds } from '../../workers/read-labs.ts'
import { repositoryRoot } from './source-files.ts'

/** True under `npm run test:deep`, which tests all seeds and crash points without a time limit. */
export const isDeepTestRun = process.env.ORRERY_SUITE === 'deep'
/**
 * True with `--thorough`, which grades every trial and seed, and replaces samples with all cases.
 */
export const isThoroughTestRun = isDeepTestRun || process.env.ORRERY_SUITE === 'thorough'
/** True under every test command except for the quick tests of `npm test`. */
export const isFullTestRun = isThoroughTestRun || process.env.ORRERY_SUITE === 'full'

export const labsFolder = path.join(repositoryRoot, 'patterns')
/** The shipped labs and the template. */
export const allLabIds: readonly string[] = ['_template', ...listLabIds(labsFolder)]
export const selectedLabIds: readonly string[] = readSelection('ORRERY_LABS') ?? allLabIds

/** Returns every `step`-th item, starting at one that depends on the commit, or all if thorough. */
export function sampleEvery<T>(step: number, items: readonly T[]): readonly T[] {
  if (isThoroughTestRun || items.length < step) return items
  const offset = getSampleSeed() % step
  return items.filter((_, index) => index % step === offset)
}

/** Returns the comma-separated names in a variable, or undefined if it restricts nothing. */
export function readSelection(variable: string): string[] | undefined {
  return process.env[variable] ? process.env[variable].split(',') : undefined
}
