/** Reads how much to test from the environment, which the scripts in `scripts/` set. */
import path from 'node:path'
import { listLabIds } from '../../workers/read-labs.ts'
import { repositoryRoot } from './source-files.ts'

/** True under `npm run test:deep`, which tests all seeds and crash points without a time limit. */
export const isDeepTestRun = process.env.ORRERY_SUITE === 'deep'
/** True in the rotation of `.ci/run`, and under `npm run test:full` and `npm run test:deep`. */
export const isFullTestRun = isDeepTestRun || process.env.ORRERY_SUITE === 'full'

export const labsFolder = path.join(repositoryRoot, 'patterns')
/** The shipped labs and the template. */
export const allLabIds: readonly string[] = ['_template', ...listLabIds(labsFolder)]
export const selectedLabIds: readonly string[] = readSelection('ORRERY_LABS') ?? allLabIds

/** Returns the comma-separated names in a variable, or undefined if it restricts nothing. */
export function readSelection(variable: string): string[] | undefined {
  return process.env[variable] ? process.env[variable].split(',') : undefined
}
