/** Values of `state` that are one of a few words, over time: a breaker, a leader, who is up. */
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'

/** A stretch in which a value stayed the same. */
export interface Stay {
  readonly fromMs: number
  readonly toMs: number
  readonly value: string
}
/** One value over the run. */
export interface StateLine {
  /** `checkout breaker` */
  readonly label: string
  readonly service: string
  readonly stays: readonly Stay[]
}

const mostWords = 6
const mostLines = 12
const mostTold = 2_000

/** The lines worth drawing: words that change, and not too many different ones. */
export function stateLines({ trace, values, lanes }: Readings, endMs: number): StateLine[] {
  const lines: StateLine[] = []
  for (const lane of lanes.shown) {
    const { name: instance, service, kind } = trace.lane(lane)
    if (kind !== 'service' || values.countOf(lane) > mostLines) continue
    const crashes = values.crashesOf(lane)
    for (const { name, told } of values.histories(lane)) {
      const words = new Set(told.map(({ value }) => wordOf(value)))
      if (words.has(null) || words.size < 2 || words.size > mostWords) continue
      if (told.length > mostTold) continue
      const msOf = (row: number) => trace.time(row) / 1_000
      const stays = told.flatMap(({ row, value }, i): Stay[] => {
        const next = told[i + 1]?.row ?? Number.POSITIVE_INFINITY
        const died = crashes.find((crash) => crash > row && crash < next)
        const toMs = died !== undefined ? msOf(died) : next > trace.count ? endMs : msOf(next)
        return value === undefined ? [] : [{ fromMs: msOf(row), toMs, value: wordOf(value)! }]
      })
      lines.push({ label: `${instance} ${name}`, service, stays })
    }
  }
  return lines.slice(0, mostLines)
}

/** A word, or null for what is none. */
function wordOf(value: unknown): string | null {
  if (typeof value === 'boolean' || value === undefined) return String(value)
  return typeof value === 'string' && value.length <= 16 ? value : null
}
