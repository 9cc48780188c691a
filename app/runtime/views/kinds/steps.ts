import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  object,
  oneOf,
  optional,
  records,
  type ViewKind,
} from '../view-parsers.ts'

const step = object({
  title: label,
  detail: label,
  phase: optional(label),
  undo: optional(label),
  isUndoMissing: flag,
})
const segment = object({ label, amount: nonNegative, isHeld: flag })

export const steps: ViewKind = {
  parse: figure({
    driver: label,
    workflows: records(
      { name: label, endEvent: eventNumber, isFeatured: flag, steps: list(step, 8) },
      'name',
    ),
    attempts: records({
      workflow: label,
      step: nonNegative,
      isUndo: flag,
      endEvent: optional(eventNumber),
      outcome: optional(oneOf('done', 'rejected', 'failed')),
      reason: optional(label),
    }),
    facts: records({
      workflow: label,
      owner: label,
      note: optional(label),
      row: optional(object({ key: label, value: label })),
      segments: optional(list(segment, 3)),
      text: label,
      isFailure: flag,
    }),
  }),
  parts: ['steps', 'compensations', 'data'],
}
