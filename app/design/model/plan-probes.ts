/** Chooses the probes for each promise, or gives the reason why no probe could be trusted. */

import { changesTable, hasEffect, isClaim, isLookup } from '../vocabulary/step-options.ts'
import { findFirstChange, type ModelPromise } from './model-promises.ts'
import type {
  ModelPlan,
  PlannedCheck,
  PlannedOperation,
  PlannedStep,
  PlannedSubject,
} from './plan-types.ts'

export interface ProbePlan {
  readonly subjects: readonly PlannedSubject[]
  /** The reason, by the ID of each promise that is not tested. */
  readonly untested: ReadonlyMap<string, string>
}

const reasons = {
  off: 'You turned it off.',
  entangled: 'Two steps of this operation use the same rows, so a probe cannot tell them apart.',
  unreturned: 'The response does not contain the result of this read.',
  unchanged: 'No other operation changes this table.',
  disturbed: 'A probe could not repeat this read without changing the rows that it observes.',
}

export function planProbes(plan: ModelPlan, promises: readonly ModelPromise[]): ProbePlan {
  const subjects = new Map<string, PlannedSubject>()
  const untested = new Map<string, string>()
  function add(
    operation: PlannedOperation,
    check: PlannedCheck,
    mode: PlannedSubject['mode'] = 'single',
    suffix = '',
  ): void {
    const name = operation.id + suffix
    const checks = [...(subjects.get(name)?.checks ?? []), check]
    subjects.set(name, { name, operation: operation.id, mode, checks })
  }

  function addReads(reader: PlannedOperation, read: PlannedStep, check: PlannedCheck): void {
    const pairs = plan.operations
      .filter((writer) => writer !== reader)
      .flatMap((writer) => writer.steps.map((write) => ({ writer, write })))
      .filter(({ write }) => changesTable(write) && write.table === read.table)
    const usable = pairs.filter(({ writer, write }) => canObserve(reader, read, writer, write))
    if (usable.length === 0)
      untested.set(check.promise, pairs.length === 0 ? reasons.unchanged : reasons.disturbed)
    // A crash that is aimed at a write must not hit the effects of the reading operation.
    const suffix = reader.steps.some(hasEffect) ? `/${read.id}` : ''
    for (const { writer, write } of usable)
      add(writer, { ...check, step: write.id, reader: read.id }, 'single', suffix)
  }

  for (const promise of promises) {
    const { id, aspect, isOff } = promise
    if (isOff) untested.set(id, reasons.off)
    if (isOff || aspect === undefined) continue
    const operation = plan.operations.find((item) => item.id === promise.operation)!
    const step = operation.steps.find((item) => item.id === promise.step)!
    // A duplicate can arrive for as long as the original can.
    const timed = promises.find((item) => item.step === step.id && item.withinMs !== undefined)
    const check = { promise: id, aspect, step: step.id, withinMs: timed?.withinMs ?? 0 }
    if (step.isRead && step.caller !== null) untested.set(id, reasons.unreturned)
    else if (aspect === 'fresh') addReads(operation, step, check)
    else if (isEntangled(operation)) untested.set(id, reasons.entangled)
    else if (aspect === 'served') add(operation, check, 'single', '/files')
    else {
      if (aspect !== 'winner') add(operation, check)
      if (aspect === 'once') add(operation, check, 'repeated', '/repeated')
      const hasRivals = aspect === 'winner' || (aspect === 'done' && canCompete(operation, step))
      if (hasRivals) add(operation, check, 'rivals', `/${step.id}`)
    }
  }
  return { subjects: [...subjects.values()], untested }
}

const isNeeded = ({ verb, outputs }: PlannedStep): boolean =>
  verb === 'forEach' || Object.keys(outputs).length > 0

/** Returns whether one step can hide, undo, or multiply what another one does. */
function isEntangled({ steps, variables }: PlannedOperation): boolean {
  const loop = steps.findIndex(({ verb }) => verb === 'forEach')
  const variesByRow = ({ by }: PlannedStep): boolean =>
    variables.some(({ name, readBy = -1 }) => readBy >= loop && Object.values(by).includes(name))
  return steps.some((later, index) => {
    const selectsRow = later.verb !== 'add' && (changesTable(later) || isNeeded(later))
    if (later.isPerRow && selectsRow && later.caller !== null && !variesByRow(later)) return true
    return steps.slice(0, index).some((earlier) => {
      if (earlier.table === undefined || earlier.table !== later.table) return false
      const shared = Object.entries(later.by).filter(
        ([column, name]) => ({ ...earlier.by, ...earlier.set })[column] === name,
      )
      const isSameRow = shared.length === Object.keys(later.by).length
      if (isLookup(earlier) && isLookup(later)) return isNeeded(earlier) && isNeeded(later)
      if (isLookup(earlier))
        return earlier.verb === 'forEach' && (!variesByRow(later) || !selectsRow)
      if (isLookup(later)) return isNeeded(later) && later.verb !== 'forEach'
      if (later.verb === 'add') return earlier.verb !== 'add'
      if (shared.length === 0) return false
      if (!isSameRow || [earlier.verb, later.verb].includes('delete')) return true
      if (later.verb === 'increment') return earlier.counter === later.counter
      return earlier.verb === 'replace' || earlier.verb === 'replaceIfVersion'
    })
  })
}

/** Returns whether several requests for one row must all take effect. */
function canCompete(operation: PlannedOperation, step: PlannedStep): boolean {
  const first = findFirstChange(operation)
  if (step === first) return step.verb === 'replace' || step.verb === 'increment'
  if (step.verb !== 'increment' || operation.steps.some(isLookup) || first?.verb !== 'add')
    return false
  // The rivals' first rows must differ, or a unique index can rightly reject them.
  const keys = operation.variables.filter(({ name }) => Object.values(first.set).includes(name))
  const isShared = ({ name }: { name: string }) => Object.values(step.by).includes(name)
  return (
    first.table !== step.table &&
    !keys.some((key) => key.type === 'id' && isShared(key)) &&
    keys.some((key) => (key.type === 'id' || key.type === 'reference') && !isShared(key))
  )
}

/** Returns whether a read can be aimed at the row of a write without affecting that write. */
function canObserve(
  reader: PlannedOperation,
  read: PlannedStep,
  writer: PlannedOperation,
  write: PlannedStep,
): boolean {
  const keys = Object.values(read.by)
  if (isEntangled(writer) || new Set(keys).size < keys.length) return false
  if (write.verb === 'add' && Object.keys(read.by).some((key) => !(key in write.set))) return false
  return reader.steps.every((step, index) => {
    const isEarlier = index < reader.steps.indexOf(read)
    if (isEarlier && isClaim(step)) return false
    const others = writer.steps.filter(({ table }) => table !== undefined && table === step.table)
    if (step === read || others.length === 0) return true
    if (step.verb === 'increment') return others.every(({ counter }) => counter !== step.counter)
    if (changesTable(step)) return false
    // The probe loads a row for each earlier read, which the write must not mistake for its own.
    const sharesKey = Object.values(step.by).some((name) => keys.includes(name))
    const isApart = others.every(({ verb }) => verb === 'add' || verb === 'forEach')
    return !isEarlier || !isNeeded(step) || (step.table !== read.table && !sharesKey && isApart)
  })
}
