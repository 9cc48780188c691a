/** The SDK functions that record what a check has measured. */
import { maxNumberedSteps } from '../../../model/protocol/story-types.ts'
import type * as Sdk from '../../../model/sdk/orrery.d.ts'
import type {
  EvidenceLimit,
  Occurrence,
  WitnessCurve,
  WitnessEvidence,
} from '../../../model/sdk/orrery.d.ts'
import { percentile } from './run-view.ts'

const getMs = (item: Occurrence): number => ('atMs' in item ? item.atMs : item.sentMs)

const sortByTime = <Item extends Occurrence>(items: readonly Item[]): Item[] =>
  [...items].sort((a, b) => getMs(a) - getMs(b))

const violates = (value: number, { atMost, atLeast = -Infinity }: EvidenceLimit): boolean =>
  atMost === undefined ? value < atLeast : value > atMost

function findWorst(values: readonly number[], { atMost, atLeast }: EvidenceLimit): number {
  return percentile(values, atMost === undefined && atLeast !== undefined ? 0 : 1)
}

function createEvidence(
  value: number,
  items: readonly Occurrence[],
  curve: WitnessCurve,
): WitnessEvidence {
  const { unit, atMost, atLeast } = curve
  const limit = atMost ?? atLeast
  const counted = items.flatMap(({ event }) => event ?? [])
  return {
    counted,
    value,
    ...(limit !== undefined && { limit }),
    ...(unit && { unit }),
    ...(curve.points.length > 1 && { curve }),
  }
}

/** With fewer items in an interval, a rate would mostly show chance. */
const itemsPerInterval = 20
const maxIntervals = 30

export const evidence: (typeof Sdk)['evidence'] = {
  count(title, items, limit) {
    const points = items.map((item) => ({ atMs: getMs(item) }))
    const found = createEvidence(items.length, items, { title, ...limit, cumulative: true, points })
    if (items.length <= maxNumberedSteps) delete found.curve
    return found
  },

  share(title, items, matches, limit) {
    const matching: Occurrence[] = []
    const points = sortByTime(items).map((item, index) => {
      if (matches(item)) matching.push(item)
      return { atMs: getMs(item), value: (100 * matching.length) / (index + 1) }
    })
    const value = points.at(-1)?.value ?? 0
    const summary = { label: 'Overall', value }
    // A share that is too low is explained by the items that do not match.
    const counted = limit.atMost === undefined ? items.filter((item) => !matches(item)) : matching
    return createEvidence(value, counted, {
      title: `${title}, as a share of all so far`,
      ...limit,
      unit: '%',
      shape: 'steps',
      summary,
      points,
    })
  },

  rate(title, items, { fromMs, untilMs, ...limit }) {
    const inside = items.filter((item) => fromMs <= getMs(item) && getMs(item) <= untilMs)
    const length = Math.max(1, Math.min(maxIntervals, Math.floor(inside.length / itemsPerInterval)))
    const stepMs = (untilMs - fromMs) / length
    const counts = Array.from({ length }, () => 0)
    for (const item of inside)
      counts[Math.min(length - 1, Math.floor((getMs(item) - fromMs) / stepMs))]!++
    const points = [...counts, counts.at(-1)!].map((count, index) => ({
      atMs: fromMs + index * stepMs,
      value: (1_000 * count) / stepMs,
    }))
    const value = (1_000 * inside.length) / (untilMs - fromMs)
    const summary = { label: 'Mean', value }
    return createEvidence(value, inside, {
      title: `${title}, in intervals of ${Math.round(stepMs)} ms`,
      ...limit,
      unit: '/s',
      shape: 'steps',
      ...((limit.atMost ?? limit.atLeast) !== undefined && { summary }),
      points,
    })
  },

  values(title, items, getValue, { statistic, ...limit }) {
    const points = items.map((item) => ({ atMs: getMs(item), value: getValue(item) }))
    const values = points.map(({ value }) => value)
    const beyond = items.filter((_, index) => violates(values[index]!, limit))
    const curve = { title, ...limit, shape: 'dots', points } as const
    if (statistic === undefined) return createEvidence(findWorst(values, limit), beyond, curve)
    if (statistic !== 'mean' && !(statistic >= 0 && statistic <= 1))
      throw new RangeError(
        `The statistic of '${title}' is ${statistic}. Use 'mean' or a number from 0 to 1, such as 0.95 for P95.`,
      )
    const summary =
      statistic === 'mean'
        ? { label: 'Mean', value: values.reduce((sum, it) => sum + it, 0) / (values.length || 1) }
        : {
            label: `P${Number((statistic * 100).toFixed(3))}`,
            value: percentile(values, statistic),
          }
    return createEvidence(summary.value, beyond, { ...curve, summary })
  },

  latency: (title, calls, options) =>
    evidence.values(title, calls, ({ waitedMs }) => waitedMs, { ...options, unit: 'ms' }),

  level(title, changes, getValue, limit) {
    const found = evidence.values(title, changes, getValue, limit)
    return found.curve ? { ...found, curve: { ...found.curve, shape: 'steps' } } : found
  },
}
