/** Finds the flow that a question is about, and answers it after the run. */
import { types } from 'node:util'
import type { SteppedRun } from '../../../../app/analysis/stepping/stepped-run.ts'
import type { OriginAnswer, OriginSubject } from '../../../../app/model/protocol/value-origins.ts'
import { EventKind } from '../../../../app/model/trace/format.ts'
import { findRequestRow } from '../../../../app/model/trace/message-endpoints.ts'
import { FlowObserver } from '../flow-observer.ts'
import { formatPreview } from '../format-preview.ts'
import type { LiveScope, LiveStatement } from '../live-scopes.ts'
import type { StepTracker } from '../step-tracker.ts'
import { formatChildLabel } from '../value-observers.ts'
import { missingValue } from '../value-reader.ts'
import { FlowTracker } from './flow-tracker.ts'
import { endFlow, type Flow, type Hop } from './flows.ts'
import { OriginLister } from './list-origins.ts'
import { createCell } from './row-hops.ts'
import { SentCalls } from './sent-calls.ts'

/** It also records the steps, from which the links between services and rows are derived. */
export class OriginObserver extends FlowObserver {
  readonly flows: FlowTracker
  readonly #tracker: StepTracker
  readonly #subject: OriginSubject
  #found: { flow: Flow; text: string } | undefined

  constructor(tracker: StepTracker, subject: OriginSubject) {
    super(tracker)
    this.#tracker = tracker
    this.#subject = subject
    this.flows = new FlowTracker(tracker)
  }

  override onBegin(statement: LiveStatement, scope: LiveScope): void {
    super.onBegin(statement, scope)
    const subject = this.#subject
    this.flows.beginStatement(scope.frame)
    this.flows.isStopped ||=
      'step' in subject
        ? statement.step > subject.step
        : this.#tracker.sim!.recorder.count > subject.event
    this.flows.lastResult = undefined
    this.#readSubject(statement.step, scope)
  }

  override onEnd(statement: LiveStatement, scope: LiveScope, step: number): void {
    super.onEnd(statement, scope, step)
    this.#readSubject(step, scope)
  }

  /** The window or the command already has the values of the steps. */
  override onValue(): void {}

  #readSubject(step: number, scope: LiveScope): void {
    if (!('step' in this.#subject) || step !== this.#subject.step) return
    const { heap, lastResult } = this.flows
    const [name, ...labels] = this.#subject.path
    const { line } = scope.frame.file.probes.sites[scope.frame.lastSite]!
    const at = { step, code: { label: this.#subject.path.join('.'), line } }
    let flow =
      name === undefined
        ? lastResult
        : this.flows.variables.read(scope, { ...at.code, kind: 'variable', name }, missingValue)
    for (const label of labels) {
      const object = heap.unwrap(flow!.value)
      if (types.isMap(object)) {
        const keys = [...Map.prototype.keys.call(object)]
        const key = keys.find((other) => formatChildLabel(heap.reader, 'map', other) === label)
        flow =
          heap.readEntry(flow!, key) ?? endFlow('unknown', at, Map.prototype.get.call(object, key))
      } else flow = heap.read(at, flow!, label, missingValue)
    }
    const text = flow?.value === missingValue ? '' : formatPreview(heap.reader, flow?.value, 60)
    this.#found = flow && { flow, text }
  }

  #findStart(sent: SentCalls): Hop | undefined {
    const subject = this.#subject
    if ('step' in subject) return this.#found && { next: this.#found.flow }
    const { event } = subject
    const { rows, steps } = sent.run
    if (event < 1 || event > steps.trace.count) return undefined
    if ('table' in subject) {
      const at = { step: -1, code: { label: '', line: 0 } }
      const write = [
        ...rows.commits,
        ...[...rows.queriesByStep.values()].flat().flatMap(({ writes }) => writes),
      ].findLast(
        (other) =>
          (other.event === event || other.commit === event) &&
          other.table === subject.table &&
          JSON.stringify(other.after) === JSON.stringify(subject.cells),
      )
      const row = write?.row ?? rows.findInitialRow(subject.table, subject.cells)
      const hasColumn = row !== undefined && subject.column < subject.cells.length
      return hasColumn ? { next: createCell(at, row, write, subject.column) } : undefined
    }
    const kind = steps.trace.kind(event)
    if (kind === EventKind.query) return { next: sent.findCall(event)?.args[1] }
    const request = kind === EventKind.start ? 0 : findRequestRow(steps.trace, event)
    if (request !== 0) return sent.followReply(request, [], true)
    return sent.followContent(sent.findDeparture(event) || event, [])
  }

  answer(run: SteppedRun): OriginAnswer {
    if (this.flows.isFull) return { kind: 'origin', lists: [] }
    const sent = new SentCalls(run, this.flows)
    const start = this.#findStart(sent)
    const first = start?.next || start?.kind ? start : ({ kind: 'unknown' } as const)
    return {
      kind: 'origin',
      lists: new OriginLister(sent, this.flows.heap).list(first, this.#found?.text ?? ''),
    }
  }
}
