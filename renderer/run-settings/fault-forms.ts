/** Defines the forms for creating and editing faults. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import type { UiMessages } from '../i18n/translate.ts'

export type FaultFieldKind =
  | 'instance'
  | 'process'
  | 'disk'
  | 'service'
  | 'party'
  | 'ms'
  | 'number'
  | 'side'
  | 'point'
/** A form field. `start` is its initial value. */
export interface FaultFormField {
  readonly name: string
  /** The key of the field's label in the `faultFields` UI strings. */
  readonly labelKey: keyof UiMessages['faultFields']
  readonly kind: FaultFieldKind
  readonly start: number | string
}
/** Field values by field name. */
export type FaultFormValues = Readonly<Record<string, number | string>>

/** The form for one kind of fault. */
export interface FaultForm {
  /** Also the key of the form's label in the `faultForms` UI strings. */
  readonly id: keyof UiMessages['faultForms']
  readonly fields: readonly FaultFormField[]
  readonly build: (values: FaultFormValues) => Fault
}

const target: FaultFormField = { name: 'target', labelKey: 'instance', kind: 'instance', start: '' }
/** An instance or a database. The broker is not offered, because it cannot be paused or slowed. */
const process: FaultFormField = { name: 'target', labelKey: 'what', kind: 'process', start: '' }
const at: FaultFormField = { name: 'atMs', labelKey: 'at', kind: 'ms', start: 1_000 }
const from: FaultFormField = { name: 'fromMs', labelKey: 'from', kind: 'ms', start: 1_000 }
const until: FaultFormField = { name: 'untilMs', labelKey: 'until', kind: 'ms', start: 2_000 }
const restartAfter: FaultFormField = {
  name: 'restartAfterMs',
  labelKey: 'backAfter',
  kind: 'ms',
  start: 300,
}
const sender: FaultFormField = { name: 'from', labelKey: 'from', kind: 'party', start: '' }
const receiver: FaultFormField = { name: 'to', labelKey: 'to', kind: 'party', start: '' }
const nth: FaultFormField = { name: 'nth', labelKey: 'number', kind: 'number', start: 1 }

const readText = (values: FaultFormValues, name: string) => String(values[name] ?? '')
const readNumber = (values: FaultFormValues, name: string) => Number(values[name] ?? 0)
const readCount = (values: FaultFormValues, name: string) =>
  Math.max(1, Math.round(readNumber(values, name)))
const readInterval = (values: FaultFormValues) => ({
  fromMs: readNumber(values, 'fromMs'),
  untilMs: Math.max(readNumber(values, 'fromMs') + 1, readNumber(values, 'untilMs')),
})
const readMessage = (values: FaultFormValues) => ({
  from: readText(values, 'from'),
  to: readText(values, 'to'),
  nth: readCount(values, 'nth'),
})
const readSide = (values: FaultFormValues) =>
  readText(values, 'side') === 'after' ? 'after' : 'before'
/** Without `restartAfterMs`, the platform's default restart behavior applies. */
const readRestartOptions = (values: FaultFormValues) => ({
  ...('restartAfterMs' in values ? { restartAfterMs: readNumber(values, 'restartAfterMs') } : {}),
  ...('losesDisk' in values ? { losesDisk: readText(values, 'losesDisk') === 'true' } : {}),
})

/** A crash has one form for each trigger. */
const crashForms: readonly FaultForm[] = [
  {
    id: 'crash-call',
    fields: [
      target,
      { name: 'side', labelKey: 'when', kind: 'side', start: 'before' },
      { name: 'point', labelKey: 'step', kind: 'point', start: 'commit' },
      nth,
      restartAfter,
    ],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: {
        side: readSide(values),
        point: readText(values, 'point'),
        nth: readCount(values, 'nth'),
      },
      ...readRestartOptions(values),
    }),
  },
  {
    id: 'crash-at',
    fields: [process, at, restartAfter],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { atMs: readNumber(values, 'atMs') },
      ...readRestartOptions(values),
    }),
  },
  {
    id: 'lose-disk',
    fields: [{ ...process, kind: 'disk' }, at, restartAfter],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { atMs: readNumber(values, 'atMs') },
      ...readRestartOptions(values),
      losesDisk: true,
    }),
  },
  {
    id: 'crash-event',
    fields: [target, { name: 'event', labelKey: 'event', kind: 'number', start: 1 }, restartAfter],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { event: readCount(values, 'event') },
      ...readRestartOptions(values),
    }),
  },
  {
    id: 'crash-nth',
    fields: [
      target,
      { name: 'side', labelKey: 'when', kind: 'side', start: 'before' },
      { name: 'call', labelKey: 'call', kind: 'number', start: 1 },
      restartAfter,
    ],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { side: readSide(values), call: readCount(values, 'call') },
      ...readRestartOptions(values),
    }),
  },
]

type SingleFormKind = Exclude<Fault['kind'], 'crash'>

/** Every other kind of fault has one form, whose ID is the kind. */
const formsByKind: {
  readonly [Kind in SingleFormKind]: {
    readonly fields: readonly FaultFormField[]
    readonly build: (values: FaultFormValues) => Fault & { kind: Kind }
  }
} = {
  pause: {
    fields: [process, from, until],
    build: (values) => ({
      kind: 'pause',
      target: readText(values, 'target'),
      ...readInterval(values),
    }),
  },
  slow: {
    fields: [process, { name: 'factor', labelKey: 'times', kind: 'number', start: 5 }, from, until],
    build: (values) => ({
      kind: 'slow',
      target: readText(values, 'target'),
      factor: Math.max(0.01, readNumber(values, 'factor')),
      ...readInterval(values),
    }),
  },
  partition: {
    fields: [
      { ...sender, name: 'a', labelKey: 'between' },
      { ...receiver, name: 'b', labelKey: 'and' },
      from,
      until,
    ],
    build: (values) => ({
      kind: 'partition',
      a: readText(values, 'a'),
      b: readText(values, 'b'),
      ...readInterval(values),
    }),
  },
  drop: {
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'drop', ...readMessage(values) }),
  },
  duplicate: {
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'duplicate', ...readMessage(values) }),
  },
  delay: {
    fields: [sender, receiver, nth, { name: 'byMs', labelKey: 'by', kind: 'ms', start: 500 }],
    build: (values) => ({
      kind: 'delay',
      ...readMessage(values),
      byMs: readNumber(values, 'byMs'),
    }),
  },
  deliver: {
    fields: [sender, receiver, nth],
    build: (values) => ({ kind: 'deliver', ...readMessage(values) }),
  },
  overtake: {
    fields: [
      receiver,
      nth,
      { name: 'by', labelKey: 'by', kind: 'number', start: 1 },
      { name: 'withinMs', labelKey: 'within', kind: 'ms', start: 250 },
    ],
    build: (values) => ({
      kind: 'overtake',
      to: readText(values, 'to'),
      nth: readCount(values, 'nth'),
      by: readCount(values, 'by'),
      ...('withinMs' in values ? { withinMs: readNumber(values, 'withinMs') } : {}),
    }),
  },
  start: {
    fields: [{ name: 'service', labelKey: 'service', kind: 'service', start: '' }, at],
    build: (values) => ({
      kind: 'start',
      service: readText(values, 'service'),
      atMs: readNumber(values, 'atMs'),
    }),
  },
  stop: {
    fields: [target, at, { name: 'drainMs', labelKey: 'timeToFinish', kind: 'ms', start: 1_000 }],
    build: (values) => ({
      kind: 'stop',
      target: readText(values, 'target'),
      atMs: readNumber(values, 'atMs'),
      drainMs: readNumber(values, 'drainMs'),
    }),
  },
  restart: {
    fields: [process, at],
    build: (values) => ({
      kind: 'restart',
      target: readText(values, 'target'),
      atMs: readNumber(values, 'atMs'),
    }),
  },
}

/** The forms in display order. */
export const faultForms: readonly FaultForm[] = [
  ...crashForms,
  // A type error here means that `faultForms` in `en.json` has no label for a kind.
  ...(Object.keys(formsByKind) as SingleFormKind[]).map((id) => ({ id, ...formsByKind[id] })),
]

/** Returns the form that edits a fault, with the fault's values. */
export function getFormForFault(fault: Fault): { form: FaultForm; values: FaultFormValues } {
  const flat: Record<string, number | string> = {}
  const { when, ...rest } = { when: {}, ...fault }
  for (const [name, value] of Object.entries({ ...rest, ...when })) {
    if (typeof value === 'number' || typeof value === 'string') flat[name] = value
    else if (typeof value === 'boolean') flat[name] = String(value)
  }
  const form = faultForms.find(({ id }) => id === getFormId(fault))!
  return { form, values: flat }
}

function getFormId(fault: Fault): string {
  if (fault.kind !== 'crash') return fault.kind
  const { when } = fault
  if ('atMs' in when) return fault.losesDisk ? 'lose-disk' : 'crash-at'
  return 'event' in when ? 'crash-event' : 'call' in when ? 'crash-nth' : 'crash-call'
}

/** The steps at which a crash can occur. `call` can be followed by `:` and a method name. */
const crashPoints = ['commit', 'publish', 'query', 'call', 'sleep', 'work'] as const

/** The names in a lab that faults can target. */
export interface FaultTargetNames {
  readonly instances: readonly string[]
  readonly services: readonly string[]
  readonly endpoints: readonly string[]
  /** Names such as `database/order`. */
  readonly databases?: readonly string[]
}

/** Returns the allowed values of a field, or undefined for a numeric field. */
export function getFaultFieldChoices(
  kind: FaultFieldKind,
  targets: FaultTargetNames,
): readonly string[] | undefined {
  const { databases = [] } = targets
  switch (kind) {
    case 'instance':
      return targets.instances
    case 'process':
      return [...targets.instances, ...databases]
    case 'disk':
      return databases
    case 'service':
      return targets.services
    case 'party':
      return targets.endpoints
    case 'side':
      return ['before', 'after']
    case 'point':
      return crashPoints
    default:
      return undefined
  }
}
