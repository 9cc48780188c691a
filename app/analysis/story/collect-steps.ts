/** Groups the events of a trace into steps, such as a call with its response. */

import type { StoryFaultKind, StoryNote } from '../../model/protocol/story-types.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { getMessageEndpoints } from '../../model/trace/message-endpoints.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import {
  formatDuration,
  formatSqlStatement,
  pluralize,
} from '../../model/trace/text/format-value.ts'
import { isDiscardedMessage } from '../../model/trace/websocket-frames.ts'
import { type MatchedOrigin, matchProgramRows } from './match-program-rows.ts'
import {
  formatChange,
  formatData,
  formatReason,
  formatRequest,
  formatResponse,
  maxSearchedLength,
} from './step-text.ts'
import type { StoryRun } from './story-input.ts'

export interface Step {
  readonly kind:
    | 'call'
    | 'publish'
    | 'delivery'
    | 'statement'
    | 'state'
    | 'log'
    | 'sleep'
    | 'work'
    | 'broker'
    | 'platform'
    | 'error'
  readonly event: number
  /** The event at which the initiator learns the outcome, or 0 if it never does. */
  endEvent: number
  /** The event at which the callee responds, or 0. */
  replyEvent: number
  /** The event at which a queued handler starts, or 0. */
  startEvent: number
  /** The event at which a call reaches its callee, or 0. */
  arrivalEvent: number
  /** Lane numbers. They are equal for a step within one machine. */
  readonly from: number
  to: number
  /** The first event of the request, or of the round of background work, that contains the step. */
  readonly activity: number
  readonly name: string
  input: string
  output: string
  isError: boolean
  readonly commits: string[]
  /** Identifies the table rows in `commits`. */
  readonly rowKeys: string[]
  /** The statements of one transaction share this object. */
  transaction?: { end?: Step }
  /** The events at which a statement began to wait for a lock. */
  blocks?: readonly number[]
  readonly notes: StoryNote[]
  /** The events at which its messages were dropped, delayed, or duplicated, or its commit held. */
  readonly faults: { readonly event: number; readonly kind: StoryFaultKind }[]
}

/** A committed update of a row that has a primary key. It can leave every value as it was. */
export interface RowUpdate {
  readonly step: Step
  readonly event: number
  /** Is equal for all updates of one row. */
  readonly row: string
  readonly table: string
  readonly key: readonly string[]
  /** The new values of the columns that have changed. */
  readonly cells: readonly { readonly column: string; readonly value: string }[]
}

export interface StepIndex {
  readonly updates: readonly RowUpdate[]
  readonly steps: readonly Step[]
  readonly byActivity: ReadonlyMap<number, readonly Step[]>
  /** Returns the step that contains an event, or else the one that caused it. */
  findStep(event: number): Step | undefined
  isClient(lane: number): boolean
}

/** A longer trace is read only around the witness, which bounds the time that a story takes. */
const maxEvents = 300_000

export function collectSteps(run: StoryRun, event: number): StepIndex {
  const last = Math.min(run.trace.count, Math.max(maxEvents, event + maxEvents / 5))
  return new StepCollector(run, Math.max(1, last - maxEvents), last)
}

export const getLastEvent = ({ kind, event, endEvent }: Step): number =>
  kind === 'sleep' ? event : Math.max(event, endEvent)

/** A step without an outcome lasts until the end of the run. */
export const getDurationMs = (trace: TraceReader, { event, endEvent }: Step): number =>
  (trace.time(endEvent || trace.count) - trace.time(event)) / 1_000

/** Steps with the same signature do the same thing with different data. */
export function getSignature(trace: TraceReader, step: Step): string {
  const name = step.kind === 'state' ? step.name.split('.')[0] : step.name
  const route = `${trace.lane(step.from).service} ${trace.lane(step.to).service}`
  return `${step.kind} ${route} ${name} ${step.isError} ${step.commits.length > 0}`
}

export const overlaps = (a: Step, b: Step): boolean =>
  a.event < getLastEvent(b) && b.event < getLastEvent(a)

export const hasFailed = ({ isError, endEvent, output }: Step): boolean =>
  isError || endEvent === 0 || /^[45]\d\d ·/.test(output)

export function findBest<Item>(items: Iterable<Item>, rate: (item: Item) => number) {
  let best: { item: Item; score: number } | undefined
  for (const item of items) {
    const score = rate(item)
    if (best === undefined || score > best.score) best = { item, score }
  }
  return best?.item
}

class StepCollector implements StepIndex {
  readonly steps: Step[] = []
  readonly updates: RowUpdate[] = []
  readonly byActivity: ReadonlyMap<number, readonly Step[]>
  readonly #run: StoryRun
  readonly #trace: TraceReader
  readonly #owners = new Map<number, Step>()
  readonly #activities: Uint32Array
  readonly #matches: ReadonlyMap<number, MatchedOrigin>
  /** The matched value of each row that belongs to a matched step of an outside program. */
  readonly #matchedValues = new Map<number, string>()
  readonly #transactions = new Map<string, { end?: Step }>()

  constructor(run: StoryRun, first: number, last: number) {
    this.#run = run
    this.#trace = run.trace
    this.#activities = new Uint32Array(last + 1)
    this.#matches = matchProgramRows(run.trace)
    for (let row = first; row <= last; row++) {
      this.#activities[row] = this.#findActivity(row)
      const step = this.#begin(row) ?? this.#continue(row)
      if (step !== undefined) this.#owners.set(row, step)
    }
    this.#addCommits()
    this.byActivity = groupBy(this.steps, ({ activity }) => activity)
  }

  isClient(lane: number): boolean {
    const { kind, service } = this.#trace.lane(lane)
    return kind === 'load' || service === this.#run.client
  }

  findStep(event: number): Step | undefined {
    for (let row = event; row > 0; row = Math.min(row - 1, this.#trace.parent(row)))
      if (this.#owners.has(row)) return this.#owners.get(row)
    return undefined
  }

  #findActivity(row: number): number {
    const trace = this.#trace
    const [kind, parent, request] = [trace.kind(row), trace.parent(row), trace.request(row)]
    const match = this.#matches.get(row)
    const value = match?.value ?? (request === 0 ? this.#matchedValues.get(parent) : undefined)
    if (value !== undefined) this.#matchedValues.set(row, value)
    if (match !== undefined) return this.#activities[match.origin] || row
    if (kind <= EventKind.arrive && this.isClient(trace.instance(row))) return row
    if (request === 0 && (kind === EventKind.fire || kind === EventKind.wake)) return row
    // One request can resume another, for example by releasing a lock.
    const isInherited = request === 0 || (parent > 0 && trace.request(parent) === request)
    return (isInherited ? this.#activities[parent] : 0) || request || row
  }

  #add(row: number, kind: Step['kind'], fields: Partial<Step>): Step | undefined {
    const lane = this.#trace.instance(row)
    const step: Step = {
      kind,
      event: row,
      endEvent: row,
      replyEvent: 0,
      startEvent: 0,
      arrivalEvent: 0,
      from: lane,
      to: lane,
      activity: this.#activities[row]!,
      name: this.#trace.name(row),
      input: '',
      output: '',
      isError: false,
      commits: [],
      rowKeys: [],
      notes: [],
      faults: [],
      ...fields,
    }
    if (this.isClient(step.from) && this.isClient(step.to)) return undefined
    const value = this.#trace.lane(lane).isProgram && this.#matchedValues.get(row)
    if (value) step.notes.push({ kind: 'matched', value })
    this.steps.push(step)
    return step
  }

  #begin(row: number): Step | undefined {
    const trace = this.#trace
    const kind = trace.kindName(row)
    switch (kind) {
      case 'send':
      case 'arrive':
      case 'publish':
        return this.#add(row, kind === 'publish' ? kind : 'call', {
          ...getMessageEndpoints(trace, row),
          input: formatRequest(trace, row),
          endEvent: 0,
        })
      case 'deliver':
        return this.#addDelivery(row)
      case 'query':
        return this.#addStatement(row)
      case 'state':
        return this.#add(row, kind, { input: `= ${formatData(trace.payload(row)) || 'undefined'}` })
      case 'log':
        return this.#add(row, kind, { name: kind, input: formatReason(trace, row) })
      case 'notification':
        return this.#add(row, 'log', {
          name: `${kind} ${trace.name(row)}`,
          input: formatData(trace.payload(row)),
        })
      case 'sleep':
      case 'work': {
        const notes = [{ kind, value: formatDuration(trace.value(row)) }]
        return this.#add(row, kind, { notes, endEvent: 0 })
      }
      case 'timer': {
        const notes = [{ kind, value: formatDuration(trace.value(row)) }]
        // The trace does not record whether a timer is cleared, so it lasts until it is due.
        const endEvent = trace.rowAt(trace.time(row) + trace.value(row))
        const isShown = trace.request(row) > 0 && !this.#isLibraryTimer(row)
        return isShown ? this.#add(row, 'sleep', { notes, endEvent }) : undefined
      }
      case 'declare':
      case 'deadLetter': {
        const name = `${kind === 'declare' ? kind : 'dead-letter'} ${trace.name(row)}`
        return this.#add(row, 'broker', { name, input: formatReason(trace, row) })
      }
      case 'commitOffset':
        return this.#add(row, 'broker', {
          name: `commit ${trace.name(row)}`,
          input: `offset ${trace.value(row)}`,
        })
      case 'launch':
      case 'drain':
      case 'stop': {
        const to = trace.peer(row) || trace.instance(row)
        const notes = [{ kind, value: trace.lane(to).name }]
        const grace = kind === 'drain' ? `timeout: ${formatDuration(trace.value(row))}` : ''
        const input = grace || formatReason(trace, row).replace(/(, )?\w+: undefined/g, '')
        return this.#add(row, 'platform', { to, name: kind, notes, input })
      }
      case 'uncaught': {
        const notes: StoryNote[] = [{ kind: 'threw', value: '' }]
        return this.#add(row, 'error', { input: formatReason(trace, row), isError: true, notes })
      }
      default:
        return undefined
    }
  }

  /** The timeout of a client library is recorded with the line that calls the library. */
  #isLibraryTimer(row: number): boolean {
    const trace = this.#trace
    const file = trace.module(row) ?? `${trace.lane(trace.instance(row)).service}.ts`
    const text = this.#run.readFile?.(file)?.split('\n')[trace.line(row) - 1]
    return text !== undefined && !/time(out|r)|interval|sleep|delay|every|after/i.test(text)
  }

  #addDelivery(row: number): Step | undefined {
    const trace = this.#trace
    const { payload } = (trace.payload(row) ?? {}) as { payload?: unknown }
    const attempt = trace.value(row)
    const notes = this.#owners.get(trace.parent(row))?.notes
    if (notes?.at(-1)?.kind === 'undelivered') notes.pop()
    return this.#add(row, 'delivery', {
      ...getMessageEndpoints(trace, row),
      input: formatData(payload),
      endEvent: 0,
      notes: attempt > 1 ? [{ kind: 'redelivery', value: String(attempt) }] : [],
    })
  }

  #addStatement(row: number): Step | undefined {
    const trace = this.#trace
    const sql = trace.name(row).replace(/^[ \t]*--.*$/gm, '')
    const { isProgram } = trace.lane(trace.instance(row))
    // The driver of an outside program sends these by itself.
    if (sql === 'describe' || (sql === 'connect' && isProgram)) return
    const input = formatSqlStatement(sql, trace.payload(row), maxSearchedLength)
    const session = `${trace.instance(row)} ${this.#activities[row]}`
    if (/^begin\b/i.test(input)) this.#transactions.set(session, {})
    // The statements of a program's transaction follow from each other, whatever their activity.
    const isChained = isProgram && !/^begin\b/i.test(input)
    const transaction = isChained
      ? this.findStep(trace.parent(row))?.transaction
      : this.#transactions.get(session)
    const to = trace.peer(row) || trace.instance(row)
    const step = this.#add(row, 'statement', { input, to, endEvent: 0 })
    if (step && transaction) {
      step.transaction = transaction
      if (/^(commit|rollback);?$|^prepare transaction/i.test(input)) transaction.end = step
      if (transaction.end) this.#transactions.delete(session)
    }
    return step
  }

  /** Adds an event to the step that it continues. */
  #continue(row: number): Step | undefined {
    const trace = this.#trace
    const kind = trace.kindName(row)
    const refersToStart = /^(start|reply|fail|resume|reject|confirm|n?ack)$/.test(kind)
    const step = this.#owners.get(refersToStart ? trace.value(row) : trace.parent(row))
    if (step === undefined) return undefined
    switch (kind) {
      case 'start':
        step.startEvent = row
        break
      case 'receive':
        step.to = trace.instance(row)
        step.arrivalEvent ||= row
        break
      case 'reply':
      case 'fail':
        step.replyEvent ||= row
        if (isDiscardedMessage(trace, step.event, row))
          step.notes.push({ kind: 'discarded', value: '' })
        if (trace.kind(step.event) === EventKind.arrive) this.#end(step, row, row)
        break
      case 'resume':
      case 'reject': {
        const isAnswer = step.replyEvent > 0 && trace.parent(row) >= step.replyEvent
        this.#end(step, row, isAnswer ? step.replyEvent : row)
        break
      }
      case 'delay': {
        const isHeld = formatReason(trace, row).includes('held for')
        const cause = isHeld ? 'held' : step.kind === 'statement' ? 'hold' : kind
        step.faults.push({ event: row, kind: cause })
        break
      }
      case 'block':
        step.blocks = [...(step.blocks ?? []), row]
        break
      case 'drop':
      case 'duplicate':
        step.faults.push({ event: row, kind })
        break
      case 'confirm':
      case 'wake':
      case 'worked':
        step.endEvent ||= row
        break
      default:
        return addBrokerEvent(trace, step, row) || addResult(trace, step, row) ? step : undefined
    }
    return step
  }

  #end(step: Step, row: number, payloadRow: number): void {
    if (step.endEvent > 0) return
    step.endEvent = row
    step.output = formatResponse(this.#trace, payloadRow)
    step.isError = this.#trace.kind(payloadRow) !== EventKind.reply
  }

  #addCommits(): void {
    const { changes, shapes } = this.#run
    // A row without a primary key is identified by its first values, even after an update.
    const origins = new Map<string, readonly unknown[]>()
    for (const change of changes) {
      const step = this.#owners.get(change.event)
      if (step === undefined) continue
      const { service, table, before, after } = change
      const shape = shapes.find((item) => item.service === service && item.table === table)
      if (before && after && shape?.key.length) {
        const key = shape.key.map((index) => String(after[index]))
        const cells = shape.columns.flatMap((column, index) =>
          before[index] === after[index] ? [] : { column, value: String(after[index]) },
        )
        const row = `${service} ${table} ${key}`
        this.updates.push({ step, event: change.event, row, table, key, cells })
      }
      if (JSON.stringify(before) === JSON.stringify(after)) continue
      const cells = after ?? before ?? []
      const key = shape?.key.length
        ? shape.key.map((index) => cells[index])
        : (origins.get(`${service} ${table} ${before}`) ?? before ?? cells)
      if (before && after && !shape?.key.length) origins.set(`${service} ${table} ${after}`, key)
      step.commits.push(formatChange(change, shape))
      step.rowKeys.push(`${service} ${table} ${key}`)
    }
  }
}

function addBrokerEvent(trace: TraceReader, step: Step, row: number): boolean {
  const kind = trace.kind(row)
  if (kind === EventKind.accept) {
    const { id, key } = (trace.payload(row) ?? {}) as { id?: string; key?: string }
    const isGenerated = /^m-\d+$/.test(id ?? '')
    if (key !== undefined || !isGenerated)
      step.output = formatData({
        ...(key !== undefined && { key }),
        ...(!isGenerated && { messageId: id }),
      })
    step.notes.push({ kind: 'undelivered', value: '' })
  } else if (kind === EventKind.route) step.output += `${step.output && ' → '}${trace.name(row)}`
  else if (kind === EventKind.ack || kind === EventKind.nack) {
    step.endEvent = row
    step.replyEvent = row
    step.isError = kind === EventKind.nack
    step.output = step.isError ? formatRejection(trace, row) : 'ack'
  } else return false
  return true
}

function addResult(trace: TraceReader, step: Step, row: number): boolean {
  const kind = trace.kind(row)
  if (kind < EventKind.execute || kind > EventKind.refuse) return false
  const payload = trace.payload(row)
  if (kind === EventKind.execute) {
    const { pages } = (payload ?? {}) as { pages?: number }
    if (pages) step.output = pluralize(pages, 'page')
    return true
  }
  step.endEvent = row
  step.isError = kind === EventKind.refuse
  const rows: unknown[] = Array.isArray(payload) ? payload : []
  const hasCount = rows.length !== 1 && /^(select|insert|update|delete|with)/i.test(step.input)
  const parts = [
    step.output,
    hasCount && pluralize(trace.value(row), 'row'),
    formatData(rows.length > 1 ? rows : rows[0]),
  ]
  step.output = step.isError ? formatReason(trace, row) : parts.filter(Boolean).join(', ')
  return true
}

/** The trace does not say whether an AMQP client has called `reject` or `nack`. */
function formatRejection(trace: TraceReader, row: number): string {
  const reason = formatReason(trace, row)
  return reason.startsWith('rejected') ? reason : `nack: ${reason}`
}
