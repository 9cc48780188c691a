/**
 * Draws the users' requests for a challenge that has missed its latency or availability objective.
 */
import { reduceCurve } from '../../model/protocol/reduce-curve.ts'
import type { StoryCurve } from '../../model/protocol/story-types.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { getDurationMs, hasFailed, type Step } from './collect-steps.ts'
import type { Evidence } from './evidence.ts'
import type { StoryWitness } from './story-input.ts'

/** A request lasts from its first attempt to the end of its last one. */
function listRequests({ trace, index }: Evidence): Step[] {
  const attempts = index.steps.filter(
    ({ kind, from }) => kind === 'call' && index.isClient(from) && trace.lane(from).kind !== 'load',
  )
  const groups = groupBy(
    attempts,
    ({ event, name, input }) => `${trace.request(event)} ${name} ${input}`,
  )
  const requests: Step[] = []
  for (const group of groups.values())
    for (const [at, step] of group.entries())
      requests.push(group[at - 1]?.isError ? { ...step, event: requests.pop()!.event } : step)
  return requests.sort((a, b) => a.event - b.event)
}

export function measureObjective(
  evidence: Evidence,
  { checkId, measurement }: StoryWitness,
  client: string,
): StoryCurve | null {
  if (!measurement || (checkId !== 'latency' && checkId !== 'availability')) return null
  const { trace } = evidence
  const { value, limit } = measurement
  const requests = listRequests(evidence)
  const getMs = ({ event }: Step) => trace.time(event) / 1_000
  // The percentile has no value if too many requests have failed.
  const drawn =
    checkId === 'latency' && value !== null
      ? ({
          measure: 'delay',
          unit: 'ms',
          shape: 'dots',
          limit,
          summary: { label: 'P99', value },
          points: requests.map((step) => ({
            atMs: getMs(step),
            value: getDurationMs(trace, step),
          })),
        } as const)
      : ({
          measure: 'failures',
          unit: '',
          shape: 'steps',
          limit: null,
          isTotal: true,
          points: requests
            .filter(hasFailed)
            .map((step, at) => ({ atMs: getMs(step), value: at + 1 })),
        } as const)
  return drawn.points.length > 0 ? reduceCurve({ ...drawn, of: client, percentile: 0 }) : null
}
