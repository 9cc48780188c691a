import {
  eventNumber,
  figure,
  flag,
  label,
  list,
  nonNegative,
  number,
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
const segment = object({ label, amount: number, isHeld: flag })

const transfers = object({
  participants: list(label, 2),
  unit: label,
  messages: records({
    workflow: label,
    participant: label,
    isFromParticipant: flag,
    text: label,
    isSecondPhase: flag,
    endEvent: optional(eventNumber),
  }),
  accounts: records({
    workflow: label,
    participant: label,
    account: label,
    balance: number,
    committed: number,
    change: optional(object({ amount: number, status: oneOf('prepared', 'committed', 'aborted') })),
    isLocked: flag,
  }),
  decisions: optional(records({ workflow: label, text: label })),
  requests: optional(
    records({
      participant: label,
      account: label,
      text: label,
      isRejected: flag,
      endEvent: optional(eventNumber),
    }),
  ),
})

const choreography = object({
  services: list(label, 5),
  reactions: records({
    workflow: label,
    topic: label,
    from: label,
    to: label,
    title: label,
    isUndo: flag,
    deliveries: list(eventNumber),
    endEvent: optional(eventNumber),
    problem: optional(object({ event: eventNumber, text: label })),
  }),
})

const progress = object({
  instances: list(label, 4),
  store: label,
  states: records({ workflow: label, text: label, checkpoints: list(nonNegative), isLost: flag }),
  harms: records({ workflow: label, step: nonNegative, text: label }),
})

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
    transfers: optional(transfers),
    choreography: optional(choreography),
    progress: optional(progress),
  }),
  parts: ['steps', 'compensations', 'data', 'locks'],
}
