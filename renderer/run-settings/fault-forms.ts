/** Faults as forms. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import type { Words } from '../i18n/translate.ts'

/** What a field of a fault's form asks for. */
export type FieldKind =
  | 'instance'
  | 'process'
  | 'disk'
  | 'service'
  | 'party'
  | 'ms'
  | 'number'
  | 'side'
  | 'point'
/** One field; `start` is what it holds first. */
export interface Field {
  readonly name: string
  /** What it is called, among the words of `faultFields`. */
  readonly word: keyof Words['faultFields']
  readonly kind: FieldKind
  readonly start: number | string
}
/** Field → what it holds. */
export type Values = Readonly<Record<string, number | string>>

/** One kind of fault as a form offers it. */
export interface FaultForm {
  /** It is called so among the words of `faultForms`. */
  readonly id: keyof Words['faultForms']
  readonly fields: readonly Field[]
  readonly build: (values: Values) => Fault
}

const target: Field = { name: 'target', word: 'instance', kind: 'instance', start: '' }
/** An instance or a database; what befalls the broker is a crash alone. */
const process: Field = { name: 'target', word: 'what', kind: 'process', start: '' }
const at: Field = { name: 'atMs', word: 'at', kind: 'ms', start: 1_000 }
const from: Field = { name: 'fromMs', word: 'from', kind: 'ms', start: 1_000 }
const until: Field = { name: 'untilMs', word: 'until', kind: 'ms', start: 2_000 }
const back: Field = { name: 'restartAfterMs', word: 'backAfter', kind: 'ms', start: 300 }
const sender: Field = { name: 'from', word: 'from', kind: 'party', start: '' }
const receiver: Field = { name: 'to', word: 'to', kind: 'party', start: '' }
const nth: Field = { name: 'nth', word: 'number', kind: 'number', start: 1 }

const text = (values: Values, name: string) => String(values[name] ?? '')
const number = (values: Values, name: string) => Number(values[name] ?? 0)
const whole = (values: Values, name: string) => Math.max(1, Math.round(number(values, name)))
const span = (values: Values) => ({
  fromMs: number(values, 'fromMs'),
  untilMs: Math.max(number(values, 'fromMs') + 1, number(values, 'untilMs')),
})
const way = (values: Values) => ({
  from: text(values, 'from'),
  to: text(values, 'to'),
  nth: whole(values, 'nth'),
})
const sideOf = (values: Values) => (text(values, 'side') === 'after' ? 'after' : 'before')
/** A fault that says nothing of a restart leaves it to the platform. */
const restart = (values: Values) => ({
  ...('restartAfterMs' in values ? { restartAfterMs: number(values, 'restartAfterMs') } : {}),
  ...('losesDisk' in values ? { losesDisk: text(values, 'losesDisk') === 'true' } : {}),
})

/** The forms, in the order they are offered. */
export const faultForms: readonly FaultForm[] = [
  {
    id: 'crash-call',
    fields: [
      target,
      { name: 'side', word: 'when', kind: 'side', start: 'before' },
      { name: 'point', word: 'step', kind: 'point', start: 'commit' },
      nth,
      back,
    ],
    build: (values) => ({
      kind: 'crash',
      target: text(values, 'target'),
      when: {
        side: sideOf(values),
        point: text(values, 'point'),
        nth: whole(values, 'nth'),
      },
      ...restart(values),
    }),
  },
  {
    id: 'crash-at',
    fields: [process, at, back],
    build: (values) => ({
      kind: 'crash',
      target: text(values, 'target'),
      when: { atMs: number(values, 'atMs') },
      ...restart(values),
    }),
  },
  {
    id: 'lose-disk',
    fields: [{ ...process, kind: 'disk' }, at, back],
    build: (values) => ({
      kind: 'crash',
      target: text(values, 'target'),
      when: { atMs: number(values, 'atMs') },
      ...restart(values),
      losesDisk: true,
    }),
  },
  {
    id: 'crash-event',
    fields: [target, { name: 'event', word: 'event', kind: 'number', start: 1 }, back],
    build: (values) => ({
      kind: 'crash',
      target: text(values, 'target'),
      when: { event: whole(values, 'event') },
      ...restart(values),
    }),
  },
  {
    id: 'crash-nth',
    fields: [
      target,
      { name: 'side', word: 'when', kind: 'side', start: 'before' },
      { name: 'call', word: 'call', kind: 'number', start: 1 },
      back,
    ],
    build: (values) => ({
      kind: 'crash',
      target: text(values, 'target'),
      when: { side: sideOf(values), call: whole(values, 'call') },
      ...restart(values),
    }),
  },
  {
    id: 'pause',
    fields: [process, from, until],
    build: (values) => ({ kind: 'pause', target: text(values, 'target'), ...span(values) }),
  },
  {
    id: 'slow',
    fields: [process, { name: 'factor', word: 'times', kind: 'number', start: 5 }, from, until],
    build: (values) => ({
      kind: 'slow',
      target: text(values, 'target'),
      factor: Math.max(0.01, number(values, 'factor')),
      ...span(values),
    }),
  },
  {
    id: 'partition',
    fields: [
      { ...sender, name: 'a', word: 'between' },
      { ...receiver, name: 'b', word: 'and' },
      from,
      until,
    ],
    build: (values) => ({
      kind: 'partition',
      a: text(values, 'a'),
      b: text(values, 'b'),
      ...span(values),
    }),
  },
  {
    id: 'drop',
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'drop', ...way(values) }),
  },
  {
    id: 'duplicate',
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'duplicate', ...way(values) }),
  },
  {
    id: 'delay',
    fields: [sender, receiver, nth, { name: 'byMs', word: 'by', kind: 'ms', start: 500 }],
    build: (values) => ({ kind: 'delay', ...way(values), byMs: number(values, 'byMs') }),
  },
  {
    id: 'deliver',
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'deliver', ...way(values) }),
  },
  {
    id: 'overtake',
    fields: [
      receiver,
      nth,
      { name: 'by', word: 'by', kind: 'number', start: 1 },
      { name: 'withinMs', word: 'within', kind: 'ms', start: 250 },
    ],
    build: (values) => ({
      kind: 'overtake',
      to: text(values, 'to'),
      nth: whole(values, 'nth'),
      by: whole(values, 'by'),
      ...('withinMs' in values ? { withinMs: number(values, 'withinMs') } : {}),
    }),
  },
  {
    id: 'start',
    fields: [{ name: 'service', word: 'service', kind: 'service', start: '' }, at],
    build: (values) => ({
      kind: 'start',
      service: text(values, 'service'),
      atMs: number(values, 'atMs'),
    }),
  },
  {
    id: 'stop',
    fields: [target, at, { name: 'drainMs', word: 'timeToFinish', kind: 'ms', start: 1_000 }],
    build: (values) => ({
      kind: 'stop',
      target: text(values, 'target'),
      atMs: number(values, 'atMs'),
      drainMs: number(values, 'drainMs'),
    }),
  },
  {
    id: 'restart',
    fields: [process, at],
    build: (values) => ({
      kind: 'restart',
      target: text(values, 'target'),
      atMs: number(values, 'atMs'),
    }),
  },
]

/** The form a fault is edited in, and what it holds there. */
export function formOf(fault: Fault): { form: FaultForm; values: Values } {
  const flat: Record<string, number | string> = {}
  const { when, ...rest } = { when: {}, ...fault }
  for (const [name, value] of Object.entries({ ...rest, ...when })) {
    if (typeof value === 'number' || typeof value === 'string') flat[name] = value
    else if (typeof value === 'boolean') flat[name] = String(value)
  }
  const form = faultForms.find(({ id }) => id === idOf(fault))!
  return { form, values: flat }
}

function idOf(fault: Fault): string {
  if (fault.kind !== 'crash') return fault.kind
  const { when } = fault
  if ('atMs' in when) return fault.losesDisk ? 'lose-disk' : 'crash-at'
  return 'event' in when ? 'crash-event' : 'call' in when ? 'crash-nth' : 'crash-call'
}

/** Steps a crash can be bound to; a method's name may follow `call:`. */
export const crashPoints = ['commit', 'publish', 'query', 'call', 'sleep', 'work'] as const

/** Names in a lab that faults can be about. */
export interface FaultParts {
  readonly instances: readonly string[]
  readonly services: readonly string[]
  readonly parties: readonly string[]
  /** `database/order`. */
  readonly databases?: readonly string[]
}

/** What a field may hold: names of the lab's parts. Undefined for a number. */
export function choicesOf(kind: FieldKind, parts: FaultParts): readonly string[] | undefined {
  const { databases = [] } = parts
  switch (kind) {
    case 'instance':
      return parts.instances
    case 'process':
      return [...parts.instances, ...databases]
    case 'disk':
      return databases
    case 'service':
      return parts.services
    case 'party':
      return parts.parties
    case 'side':
      return ['before', 'after']
    case 'point':
      return crashPoints
    default:
      return undefined
  }
}
