/** Defines the forms for creating and editing faults. */

import type { FaultKind } from '../../../app/model/sdk/fault-kinds.ts'
import { heldSteps } from '../../../app/model/sdk/fault-kinds.ts'
import type { Fault, HeldStep } from '../../../app/model/sdk/orrery.d.ts'
import { t, type UiMessages } from '../../base/i18n/translate.ts'
import { formatFaultDuration } from './fault-descriptions.ts'
import type { FaultTargetNames } from './fault-targets.ts'

export type FaultFieldKind =
  | 'instance'
  | 'caller'
  | 'process'
  | 'crashable'
  | 'stoppable'
  | 'disk'
  | 'service'
  | 'party'
  | 'peer'
  | 'sender'
  | 'receiver'
  | 'destination'
  | 'ms'
  | 'number'
  | 'side'
  | 'step'
  | 'silent'
  | 'point'
/** A form field. `start` is its initial value. */
export interface FaultFormField {
  readonly name: string
  /** The key of the field's label in the `faultFields` UI strings. */
  readonly labelKey: keyof UiMessages['faultFields']
  readonly kind: FaultFieldKind
  readonly start: number | string
  /** Whether the number can be negative. */
  readonly isSigned?: true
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
const process: FaultFormField = { name: 'target', labelKey: 'target', kind: 'process', start: '' }
const crashable: FaultFormField = { ...process, kind: 'crashable' }
/** An instance that makes SDK calls. */
const caller: FaultFormField = { ...target, kind: 'caller' }
const at: FaultFormField = { name: 'atMs', labelKey: 'at', kind: 'ms', start: 1_000 }
const from: FaultFormField = { name: 'fromMs', labelKey: 'from', kind: 'ms', start: 1_000 }
const until: FaultFormField = { name: 'untilMs', labelKey: 'until', kind: 'ms', start: 2_000 }
const restartAfter: FaultFormField = {
  name: 'restartAfterMs',
  labelKey: 'restartAfter',
  kind: 'ms',
  start: 300,
}
const silent: FaultFormField = {
  name: 'silent',
  labelKey: 'connections',
  kind: 'silent',
  start: 'false',
}
const sender: FaultFormField = { name: 'from', labelKey: 'from', kind: 'sender', start: '' }
const receiver: FaultFormField = { name: 'to', labelKey: 'to', kind: 'receiver', start: '' }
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
const readCrashOptions = (values: FaultFormValues) => ({
  ...('restartAfterMs' in values ? { restartAfterMs: readNumber(values, 'restartAfterMs') } : {}),
  ...('losesDisk' in values ? { losesDisk: readText(values, 'losesDisk') === 'true' } : {}),
  ...(values.silent === 'true' && { silent: true }),
})

/** A crash has one form for each trigger. */
const crashForms: readonly FaultForm[] = [
  {
    id: 'crash-call',
    fields: [
      caller,
      { name: 'side', labelKey: 'when', kind: 'side', start: 'before' },
      { name: 'point', labelKey: 'step', kind: 'point', start: '' },
      nth,
      restartAfter,
      silent,
    ],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: {
        side: readSide(values),
        point: readText(values, 'point'),
        nth: readCount(values, 'nth'),
      },
      ...readCrashOptions(values),
    }),
  },
  {
    id: 'crash-at',
    fields: [crashable, at, restartAfter, silent],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { atMs: readNumber(values, 'atMs') },
      ...readCrashOptions(values),
    }),
  },
  {
    id: 'lose-disk',
    fields: [{ ...process, kind: 'disk' }, at, restartAfter, silent],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { atMs: readNumber(values, 'atMs') },
      ...readCrashOptions(values),
      losesDisk: true,
    }),
  },
  {
    id: 'crash-event',
    fields: [
      target,
      { name: 'event', labelKey: 'event', kind: 'number', start: 1 },
      restartAfter,
      silent,
    ],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { event: readCount(values, 'event') },
      ...readCrashOptions(values),
    }),
  },
  {
    id: 'crash-nth',
    fields: [
      caller,
      { name: 'side', labelKey: 'when', kind: 'side', start: 'before' },
      { name: 'call', labelKey: 'call', kind: 'number', start: 1 },
      restartAfter,
      silent,
    ],
    build: (values) => ({
      kind: 'crash',
      target: readText(values, 'target'),
      when: { side: readSide(values), call: readCount(values, 'call') },
      ...readCrashOptions(values),
    }),
  },
]

type SingleFormKind = Exclude<FaultKind, 'crash'>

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
    fields: [
      process,
      { name: 'factor', labelKey: 'factor', kind: 'number', start: 5 },
      from,
      until,
    ],
    build: (values) => ({
      kind: 'slow',
      target: readText(values, 'target'),
      factor: Math.max(0.01, readNumber(values, 'factor')),
      ...readInterval(values),
    }),
  },
  skew: {
    fields: [
      target,
      at,
      { name: 'stepMs', labelKey: 'clockStep', kind: 'ms', start: -1_000, isSigned: true },
      { name: 'driftPpm', labelKey: 'clockDrift', kind: 'number', start: 0, isSigned: true },
    ],
    build: (values) => ({
      kind: 'skew',
      target: readText(values, 'target'),
      atMs: readNumber(values, 'atMs'),
      ...('stepMs' in values ? { stepMs: readNumber(values, 'stepMs') } : {}),
      ...('driftPpm' in values ? { driftPpm: readNumber(values, 'driftPpm') } : {}),
    }),
  },
  partition: {
    fields: [
      { name: 'a', labelKey: 'between', kind: 'party', start: '' },
      { name: 'b', labelKey: 'and', kind: 'peer', start: '' },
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
      { ...receiver, kind: 'destination' },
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
  overlap: {
    fields: [
      { ...process, kind: 'disk' },
      { name: 'commitDelayMs', labelKey: 'commitDelay', kind: 'ms', start: 0 },
    ],
    build: (values) => {
      const commitDelayMs = readNumber(values, 'commitDelayMs')
      const delay = commitDelayMs > 0 ? { commitDelayMs } : {}
      // The form has no fields for the options of a race test, but it keeps them.
      return {
        kind: 'overlap',
        target: readText(values, 'target'),
        ...delay,
        ...('commitWindowMs' in values && { commitWindowMs: readNumber(values, 'commitWindowMs') }),
        ...('holds' in values && { holds: JSON.parse(readText(values, 'holds')) }),
      }
    },
  },
  hold: {
    fields: [
      { name: 'step', labelKey: 'step', kind: 'step', start: 'result' },
      { name: 'event', labelKey: 'event', kind: 'number', start: 1 },
      { name: 'forMs', labelKey: 'by', kind: 'ms', start: 100 },
    ],
    build: (values) => ({
      kind: 'hold',
      step: readText(values, 'step') as HeldStep,
      event: readCount(values, 'event'),
      forMs: readNumber(values, 'forMs'),
      ...('endsLoad' in values && {
        endsLoad: readText(values, 'endsLoad'),
        endsLoadAtMs: readNumber(values, 'endsLoadAtMs'),
      }),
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
    fields: [
      { ...target, kind: 'stoppable' },
      at,
      { name: 'drainMs', labelKey: 'gracePeriod', kind: 'ms', start: 1_000 },
    ],
    build: (values) => ({
      kind: 'stop',
      target: readText(values, 'target'),
      atMs: readNumber(values, 'atMs'),
      drainMs: readNumber(values, 'drainMs'),
    }),
  },
  restart: {
    fields: [crashable, at],
    build: (values) => ({
      kind: 'restart',
      target: readText(values, 'target'),
      atMs: readNumber(values, 'atMs'),
    }),
  },
}

type FormGroup = keyof UiMessages['faultGroups']

/** The group of each form, in display order. The first form that applies is the default. */
const formGroups: Readonly<Record<FaultForm['id'], FormGroup>> = {
  'crash-at': 'crashes',
  'crash-call': 'crashes',
  'crash-nth': 'crashes',
  'crash-event': 'crashes',
  'lose-disk': 'crashes',
  pause: 'slowdowns',
  slow: 'slowdowns',
  overlap: 'slowdowns',
  hold: 'slowdowns',
  skew: 'clocks',
  partition: 'network',
  drop: 'network',
  duplicate: 'network',
  delay: 'network',
  overtake: 'network',
  deliver: 'network',
  restart: 'deployment',
  start: 'deployment',
  stop: 'deployment',
}

export const getFormGroup = ({ id }: FaultForm): FormGroup => formGroups[id]

export const faultForms: readonly FaultForm[] = [
  ...crashForms,
  // A type error here means that `faultForms` in `en.json` has no label for a kind.
  ...(Object.keys(formsByKind) as SingleFormKind[]).map((id) => ({ id, ...formsByKind[id] })),
]

/** Returns the form that edits a fault, with the fault's values. */
export function getFormForFault(fault: Fault): { form: FaultForm; values: FaultFormValues } {
  // An omitted step must not become the form's initial value.
  const flat: Record<string, number | string> =
    fault.kind === 'skew' && fault.stepMs === undefined ? { stepMs: 0 } : {}
  if (fault.kind === 'crash') flat.silent = 'false'
  const { when, ...rest } = { when: {}, ...fault }
  for (const [name, value] of Object.entries({ ...rest, ...when })) {
    if (typeof value === 'number' || typeof value === 'string') flat[name] = value
    else if (typeof value === 'boolean') flat[name] = String(value)
    else if (Array.isArray(value)) flat[name] = JSON.stringify(value)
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

/**
 * Returns the allowed values of a field, or undefined for a numeric field. They can depend on the
 * `values` of earlier fields.
 */
export function getFaultFieldChoices(
  kind: FaultFieldKind,
  targets: FaultTargetNames,
  values: FaultFormValues,
): readonly string[] | undefined {
  const { instances, databases, topics, links, crashPoints } = targets
  const broker = topics.length > 0 ? ['broker'] : []
  const endpoints = [...instances, ...broker, ...targets.loads]
  const listPeers = (name: unknown) => links.flatMap(([from, to]) => (from === name ? to : []))
  const unique = (names: readonly string[]) => [...new Set(names)]
  switch (kind) {
    case 'instance':
      return instances
    case 'caller':
      return [...crashPoints.keys()]
    case 'process':
      return [...instances, ...databases]
    case 'crashable':
      return unique([...instances, ...databases, ...broker])
    case 'stoppable':
      return unique([...instances, ...broker])
    case 'disk':
      return databases
    case 'service':
      return targets.services
    case 'party':
      return unique(endpoints)
    case 'peer':
      return unique(['*', ...listPeers(values.a), ...endpoints]).filter((name) => name !== values.a)
    case 'sender':
      return unique(links.map(([from]) => from))
    case 'receiver':
      return unique(listPeers(values.from))
    case 'destination':
      return [
        ...instances.filter((name) => listPeers(name).length > 0),
        ...topics.map((topic) => `broker/${topic}`),
        ...databases,
      ]
    case 'side':
      return ['before', 'after']
    case 'step':
      return heldSteps
    case 'silent':
      return ['false', 'true']
    case 'point':
      return crashPoints.get(readText(values, 'target')) ?? []
    case 'ms':
    case 'number':
      return undefined
  }
}

/** Returns a value for each field: the entered one if it is allowed, and otherwise the default. */
export function fillFaultForm(
  { fields }: FaultForm,
  entered: FaultFormValues,
  targets: FaultTargetNames,
): FaultFormValues {
  const values: Record<string, number | string> = {}
  for (const { name, kind, start } of fields) {
    const value = entered[name] ?? start
    const choices = getFaultFieldChoices(kind, targets, values)
    values[name] = !choices || choices.includes(String(value)) ? value : (choices[0] ?? '')
  }
  return values
}

/** Returns the forms that have a target in the lab, in display order. */
export function listApplicableForms(targets: FaultTargetNames, isOnThreads = false): FaultForm[] {
  const order = Object.keys(formGroups)
  const needsSimulation = ({ id }: FaultForm) => ['crash-event', 'lose-disk', 'skew'].includes(id)
  return faultForms
    .filter((form) => !Object.values(fillFaultForm(form, {}, targets)).includes(''))
    .filter((form) => !isOnThreads || !needsSimulation(form))
    .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id))
}

/** Explains why the values do not describe a fault that can occur, or returns null. */
export function findFaultFormProblem(values: FaultFormValues, endMs: number): string | null {
  if (Number(values.atMs ?? values.fromMs) > endMs)
    return t('run.startsAfterEnd', { end: formatFaultDuration(endMs) })
  if (Number(values.untilMs) <= Number(values.fromMs)) return t('run.endsBeforeStart')
  if (Number(values.factor) <= 0) return t('run.factorMustBePositive')
  if (Math.abs(Number(values.driftPpm)) > 1_000_000) return t('run.driftTooLarge')
  const counts = [values.nth, values.call, values.event, values.by]
  const isCount = (value: unknown) => Number.isInteger(value) && Number(value) >= 1
  return counts.every((value) => value === undefined || isCount(value))
    ? null
    : t('run.countMustBePositive')
}
