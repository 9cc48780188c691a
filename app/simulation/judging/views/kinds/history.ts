import type { HistoryViewData, HistoryViewOperation } from '../../../../model/protocol/lab-views.ts'
import {
  byEvent,
  eventNumber,
  figure,
  flag,
  integer,
  label,
  list,
  number,
  object,
  oneOf,
  optional,
  type Parser,
  period,
  positive,
  records,
  reject,
  unsortedRecords,
  type ViewKind,
} from '../view-parsers.ts'

const tone = optional(oneOf('subject', 'other', 'context'))

const operation = {
  client: label,
  label,
  key: optional(label),
  startMs: number,
  endMs: optional(number),
  // A call that is still pending has the end event -1.
  endEvent: ((value, ...rest) =>
    value === -1 ? undefined : optional(eventNumber)(value, ...rest)) satisfies Parser,
  tone,
  outcome: optional(label),
  isFailure: flag,
  // A lab can pass the same operations to the check and to the view, which ignores these fields.
  input: () => undefined,
  output: () => undefined,
}

/** Keeps the indexes of a violation. Its key and state are not displayed. */
const violation: Parser = (value, path, context) => {
  const { index, placed } = (value ?? {}) as Record<string, unknown>
  if (!Array.isArray(placed))
    return reject(path, 'the violation that checkLinearizability returned', value)
  const indexes = Array.from(placed, (item, i) => integer(item, `${path}.placed[${i}]`, context))
  return { index: integer(index, `${path}.index`, context), placed: indexes }
}

const phase = {
  client: label,
  style: oneOf('work', 'wait', 'lock', 'timer'),
  label,
  endMs: optional(number),
  result: optional(label),
}
const mark = {
  client: label,
  label: optional(label),
  status: optional(oneOf('rejected', 'wrong', 'failed')),
  from: optional(label),
}
const storedValue = { name: label, text: label, tone, isFailure: flag, from: optional(label) }
const item = { slot: positive, text: label, tone, status: optional(oneOf('wrong', 'missing')) }

const historyFields = figure({
  operations: unsortedRecords(operation, 'client'),
  violation: optional(violation),
  clients: optional(list(object({ name: label, instance: optional(label) }))),
  phases: optional(records(phase, 'client')),
  marks: optional(records(mark, 'client')),
  values: optional(records(storedValue, 'name')),
  tally: optional(object({ title: label, capacity: optional(positive), items: records(item) })),
  scores: optional(records({ value: label, label, isFailure: flag })),
  periods: optional(list(period)),
})

const parse: Parser = (value, path, context): HistoryViewData => {
  const { violation: declared, ...data } = historyFields(
    value,
    path,
    context,
  ) as HistoryViewData & {
    violation?: { index: number; placed: number[] }
  }
  // The indexes of a violation are meaningless once an operation has been omitted.
  const isComplete = data.operations.length === (value as HistoryViewData).operations.length
  const violation = isComplete ? declared : undefined
  if (violation !== undefined && data.operations[violation.index] === undefined)
    reject(`${path}.violation.index`, `an index into ${path}.operations`, violation.index)
  const orders = new Map(violation?.placed.map((index, at) => [index, at + 1]))
  const operations = data.operations.map((one, index): HistoryViewOperation => {
    if (one.endMs !== undefined)
      eventNumber(one.endEvent, `${path}.operations[${index}].endEvent`, context)
    const order = orders.get(index)
    const verdict =
      index === violation?.index ? { isViolation: true as const } : order ? { order } : {}
    return { ...one, index, ...verdict }
  })
  return { ...data, operations: operations.sort(byEvent) }
}

export const history: ViewKind = { parse, parts: ['values', 'tally'] }
