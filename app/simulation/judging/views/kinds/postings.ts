import {
  eventNumber,
  figure,
  label,
  list,
  nonNegative,
  number,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const problem = optional(oneOf('missing', 'wrong'))

export const postings: ViewKind = {
  parse: figure({
    server: label,
    maxPages: positive,
    searches: records({
      endEvent: optional(eventNumber),
      query: label,
      statement: label,
      lists: records({ term: label, ids: list(number, 5_000) }),
      relations: list(object({ name: label, pages: nonNegative, accesses: nonNegative }), 3),
      results: list(object({ id: number, text: label, problem })),
    }),
  }),
  parts: ['lists', 'pages'],
}
