/**
 * Limits the sampled tests to a few CPU seconds per lab. The budget is measured in events, so every
 * machine performs the same runs regardless of its load. `npm run test:deep` removes the limit.
 */
import { isDeepTestRun } from './test-scope.ts'

/** The approximate number of events per CPU second. */
const eventsPerSecond = 330_000
/** The relative cost of an event in a lab that uses HTTP. */
const httpEventCost = 10
/** The relative cost of an event in a lab that uses a database. */
const sqlEventCost = 40

/** The approximate number of runs until an answer is rejected or has used its budget. */
const runsPerAnswer = 4

const budgetSeconds = {
  /** A sweep over all scenarios with every correct variant. */
  sweep: 1,
  /** All trials of one exercise's solution. */
  solution: 0.3,
  /** The sampled fault runs of `orrery verify`. Its baselines and comparisons come on top. */
  faults: 1,
  /** The sampled answers of `orrery verify`, and separately its sampled mutants. */
  answers: 1,
}

/** Returns the event budget for a kind of test. `services` maps file names to the lab's code. */
export function getTestEventBudget(
  purpose: keyof typeof budgetSeconds,
  services: Readonly<Record<string, string>>,
): number {
  if (isDeepTestRun) return Number.POSITIVE_INFINITY
  const uses = (pattern: RegExp) => Object.values(services).some((text) => pattern.test(text))
  const eventCost = Math.max(
    uses(/\bdb\b/) ? sqlEventCost : 1,
    uses(/^import \{[^}]*\bserve\b/m) ? httpEventCost : 1,
  )
  return (budgetSeconds[purpose] * eventsPerSecond) / eventCost
}

/** Returns the number of seeds to sweep, given the total number of events per seed. */
export function getSweepSeedBudget(
  events: number,
  services: Readonly<Record<string, string>>,
): number {
  const affordable = Math.floor(getTestEventBudget('sweep', services) / events)
  return Math.min(Math.max(affordable, 1), isDeepTestRun ? 1_000 : 200)
}

/** Returns the number of answers or mutants to grade, given the number of events in one run. */
export function getAnswerSampleSize(
  events: number,
  services: Readonly<Record<string, string>>,
): number {
  const budget = getTestEventBudget('answers', services)
  return Math.min(Math.max(Math.floor(budget / (events * runsPerAnswer)), 2), 6)
}
