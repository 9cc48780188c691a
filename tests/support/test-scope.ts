/** Reads how much to test from the environment, which the scripts in `scripts/` set. */
import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { listLabIds } from '../../workers/read-labs.ts'
import { repositoryRoot } from './source-files.ts'

/** True under `npm run test:deep`, which tests all seeds and crash points without a time limit. */
export const isDeepTestRun = process.env.ORRERY_SUITE === 'deep'
/** True under `npm run test:full` and `npm run test:deep`. */
export const isFullTestRun = isDeepTestRun || process.env.ORRERY_SUITE === 'full'

export const labsFolder = path.join(repositoryRoot, 'patterns')
/** The shipped labs and the template. */
export const allLabIds: readonly string[] = ['_template', ...listLabIds(labsFolder)]
export const selectedLabIds: readonly string[] =
  process.env.ORRERY_LABS?.split(',').filter(Boolean) ?? allLabIds

/**
 * Returns the seed of the sampled tests. It derives from the commit, so that one commit always has
 * the same result and successive commits cover different cases.
 */
export function getSampleSeed(): number {
  if (process.env.ORRERY_SAMPLE_SEED) return Number(process.env.ORRERY_SAMPLE_SEED)
  try {
    const options = { cwd: repositoryRoot, encoding: 'utf8', stdio: 'pipe' } as const
    return Number.parseInt(execFileSync('git', ['rev-parse', 'HEAD'], options).slice(0, 6), 16)
  } catch {
    // A source archive has no commit.
    return 1
  }
}
