/** How a lab says that messages travel. */
import type { LinkSpec } from '../../sdk/orrery.d.ts'

/** What a lab says of links: the same for all that it means. */
export class LinkModel {
  readonly low: number
  readonly spread: number
  readonly mean: number
  readonly loss: number
  readonly duplication: number
  readonly reordering: number
  readonly bytesPerUs: number
  /** No loss: but for faults and cuts only a latency to draw. */
  readonly simple: boolean
  /** Reliable and at once: but for faults and cuts nothing to decide. */
  readonly plain: boolean
  /** What every message takes, µs; −1 where chance has a say. */
  readonly steadyUs: number

  constructor(spec: LinkSpec | null) {
    const { low, spread, mean } = latencyOf(spec?.latencyMs ?? 0)
    this.low = low
    this.spread = spread
    this.mean = mean
    this.loss = spec?.loss ?? 0
    this.duplication = spec?.duplication ?? 0
    this.reordering = spec?.reordering ?? 0
    this.bytesPerUs = (spec?.bandwidth ?? 0) / 1e6
    this.simple = this.loss + this.duplication + this.bytesPerUs === 0
    this.plain = this.simple && low + spread + mean === 0
    this.steadyUs = this.simple && this.reordering + spread + mean === 0 ? low : -1
  }
}

function latencyOf(latencyMs: NonNullable<LinkSpec['latencyMs']>) {
  if (typeof latencyMs === 'number')
    return { low: Math.round(latencyMs * 1000), spread: 0, mean: 0 }
  if ('mean' in latencyMs) return { low: 0, spread: 0, mean: Math.round(latencyMs.mean * 1000) }
  const low = Math.round(latencyMs[0] * 1000)
  return { low, spread: Math.round(latencyMs[1] * 1000) - low, mean: 0 }
}
