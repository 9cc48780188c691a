import {
  eventNumber,
  figure,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  positive,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const laterEvent = optional(eventNumber)
const items = list(object({ post: label, problem: optional(oneOf('missing', 'wrong')) }))

export const feeds: ViewKind = {
  parse: figure({
    authors: records({ name: label, followers: nonNegative }),
    worker: label,
    feedCount: positive,
    lateMs: positive,
    posts: records({ id: label, author: label }),
    jobs: records({ post: label, startEvent: laterEvent, endEvent: laterEvent }),
    copies: records({ post: label, feed: nonNegative }),
    pages: records({ reader: label, queries: nonNegative, pulled: list(label), items }),
  }),
  parts: ['page', 'history'],
}
