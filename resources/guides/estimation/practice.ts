/** Generates practice problems. Saved answers refer to them by number, so they must not change. */
import type { Worksheet } from '../../../app/content/guide/figure-types.ts'
import { formatEstimate as format } from '../../../app/content/guide/units.ts'
import {
  bandwidthFigure,
  createDayFigure,
  createLimitsFigure,
  type Demand,
  serversFigure,
  storageFigure,
} from './figures.ts'

const products = [
  { title: 'Messaging app', items: 'messages', reads: 200, writes: 40, sizeKb: 1 },
  { title: 'Review site', items: 'reviews', reads: 60, writes: 0.1, sizeKb: 2 },
  { title: 'Voice mail service', items: 'recordings', reads: 20, writes: 2, sizeKb: 300 },
  { title: 'Note-taking app', items: 'notes', reads: 40, writes: 3, sizeKb: 5 },
  { title: 'Marketplace', items: 'listings', reads: 80, writes: 0.2, sizeKb: 400 },
]

export const createPractice: NonNullable<Worksheet['createPractice']> = (number) => {
  // The lists have coprime lengths, so 420 problems pass before one repeats.
  const pick = <Value>(values: readonly Value[]): Value => values[(number - 1) % values.length]!
  const { title, items, reads, writes, sizeKb } = pick(products)
  const millions = pick([20, 5, 30, 50, 4, 12, 40])
  const factor = pick([4, 3, 5])
  const capacity = pick([2_000, 500, 400, 250])
  const peak = millions * 10 * reads * factor
  const storageTb = (millions * writes * sizeKb * 365) / 1e3
  const gigabits = (peak * sizeKb * 8) / 1e6
  const demands: readonly Demand[] = [
    ['writes', millions * 10 * writes * factor, 5_000, 'writes/s'],
    ['storage', storageTb, 10, 'TB'],
    ['bandwidth', gigabits, 10, 'Gbit/s'],
  ]
  const names = ['Writes at the peak', `One year of ${items}`, 'Bandwidth at the peak']
  const listDemands = (fits: boolean): string =>
    demands
      .map(([key, amount, limit, unit], at) =>
        amount <= limit === fits
          ? `\n>   - ${names[at]} {#${key}}\n>     - The demand is ${format(amount)} ${unit}, which is ${format((amount / limit) * 100)}% of the limit.`
          : '',
      )
      .join('')
  const id = `practice-${number}`
  const markdown = `---
title: Practice problem ${number}
---

A ${title.toLowerCase()} has ${millions} million daily users. On average, each user reads ${reads} ${items} per day and creates ${writes}. The ${items} have ${sizeKb}\u00a0KB each.

> The peak factor is ${factor}. **How many reads per second arrive at the peak?** {#${id}-peak} {within=2} {label="Peak rate"}
> - ${format(peak)} reads/s {correct}
>   - ${millions} million users × ${reads} reads ÷ 100,000 s × ${factor}
> - ${format(peak / factor)} reads/s
>   - That is the average. Multiply it by the peak factor.

> One server can sustain ${format(capacity)} reads per second. **How many servers handle the peak at 60% utilization?** {#${id}-servers} {within=1.3} {label="Servers"}
> - ${format(Math.ceil((peak * 100) / (capacity * 60)))} servers {correct}
>   - ${format(peak)} reads/s ÷ (${format(capacity)} reads/s × 60%)
> - ${format(peak / capacity)} servers
>   - That number leaves too little headroom.

> Count one copy. **How much space do the ${items} of one year take?** {#${id}-storage} {within=2} {per=year} {label="Storage"}
> - ${format(storageTb)} TB {correct}
>   - ${millions} million users × ${writes} writes × ${sizeKb} KB × 365 days
> - ${format(storageTb * factor)} TB
>   - Storage depends on the total, so the peak factor does not apply.

> Each read returns ${sizeKb} KB. **How much bandwidth does the peak need?** {#${id}-bandwidth} {within=2} {label="Bandwidth"}
> - ${format(gigabits)} Gbit/s {correct}
>   - ${format(peak)} reads/s × ${sizeKb} KB × 8 bits per byte
> - ${format(gigabits / 8)} Gbit/s
>   - That is the number of gigabytes, and each byte has 8 bits.

> One database machine can commit 5,000 writes per second, store 10 TB, and send 10 Gbit/s. **Which demands fit on one machine?** {#${id}-limits} {sort}
> - One machine {#one}${listDemands(true)}
> - Several machines {#several}${listDemands(false)}
`
  const facts = `${millions} million users, each with ${reads} reads and ${writes} writes of ${sizeKb} KB per day`
  const figures = {
    [`${id}-peak`]: createDayFigure(factor),
    [`${id}-servers`]: serversFigure,
    [`${id}-storage`]: storageFigure,
    [`${id}-bandwidth`]: bandwidthFigure,
    [`${id}-limits`]: createLimitsFigure(demands),
  }
  return { markdown, worksheet: { title, facts, figures } }
}
