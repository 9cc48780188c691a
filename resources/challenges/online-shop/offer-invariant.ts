/** Compares each search with the offers that had been imported. */
import type { Invariant, Operation, Violation } from '../judge/history.ts'
import { describeWhen, formatValue, selectAnswered, selectSent } from '../judge/history.ts'

export interface Offer {
  id: number
  category: number
  price: number
  title: string
}

type Search = Operation<{ category: number; minPrice: number }>
/** `dueMs` is the time from which a search must include the offer. */
type ImportedOffer = Offer & { readonly dueMs: number }

const stalenessMs = 2000
const pageSize = 20

/** Returns what is wrong with a response, or null. `offers` are sorted by price. */
function checkSearch(
  { args, answer, startMs }: Search,
  offers: readonly ImportedOffer[],
): string | null {
  if (!Array.isArray(answer) || answer.length > pageSize)
    return `returned ${formatValue(answer)} instead of a list of at most ${pageSize} offers`
  let position = 0
  for (const { id, category, price, title, dueMs } of offers) {
    if (position === pageSize) return null
    if (category !== args.category || price < args.minPrice) continue
    const row = Object(answer[position])
    if (row.id === id && row.price === price && row.title === title) position++
    else if (dueMs < startMs)
      return `has ${formatValue(answer[position] ?? null)} at position ${position + 1}, instead of offer ${id} for ${price} cents`
  }
  return position < answer.length
    ? `listed ${formatValue(answer[position])}, which does not match`
    : null
}

export const foundOffers: Invariant = {
  id: 'found-offers',
  name: 'Searches are correct and at most 2 s old',
  appliesTo: ({ workload }) => Boolean(workload?.offers),
  findViolations(history, context) {
    const imports = selectSent<{ offers: Offer[] }, unknown>(history, 'importOffers')
    const offers = imports
      .flatMap(({ args, ok, endMs }) => {
        const dueMs = ok ? endMs + stalenessMs : Number.POSITIVE_INFINITY
        return args.offers.map((offer) => ({ ...offer, dueMs }))
      })
      .sort((a, b) => a.price - b.price || a.dueMs - b.dueMs)
      .filter(({ id }, i, all) => id !== all[i - 1]?.id)
    return (selectAnswered(history, 'searchOffers') as Search[]).flatMap((at): Violation | [] => {
      const problem = checkSearch(at, offers)
      return problem === null
        ? []
        : { at, reason: `A search ${describeWhen(at, context)} ${problem}` }
    })
  },
}
