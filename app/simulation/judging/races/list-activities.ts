/** Divides a trace into the executions of handlers, consumers, and timers, and their steps. */

import { stringifyLosslessJson } from '../../../analysis/formats/lossless-json.ts'
import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { isReadOnlyCall } from '../../../model/trace/rpc-rows.ts'
import { TableAccessAnalyzer } from '../../../model/trace/table-access.ts'

/** A statement, a cache command, a call, or a publication. */
export interface Step {
  readonly row: number
  readonly kind: 'statement' | 'call' | 'publish'
  /** Its source line and its text, which together identify a place in the code. */
  readonly site: string
  /** `file:line`, or an empty string. */
  readonly location: string
  readonly sentUs: number
  /** The tables, or the services, that it may read and write. */
  readonly reads: readonly string[]
  readonly writes: readonly string[]
  readonly isCommit: boolean
  /** Whether it is a write outside a transaction. */
  readonly autocommits: boolean
  /** What the transaction has written up to and including this step. */
  readonly uncommitted: readonly string[]
  /** The lifetime of the key that it sets, or Infinity for a lease of unknown length. */
  readonly lifetimeUs: number
  executedUs: number
  /** The callee's `reply` event, or 0. */
  replyRow: number
  /** The number of rows, or for a call, 0 if its result is empty and 1 otherwise. */
  count: number
}

export interface Activity {
  /** It stays the same in a run with holds. It is empty unless a load has caused the activity. */
  readonly id: string
  readonly handler: string
  readonly service: string
  readonly lane: number
  /** The event of the load's request, or 0. */
  readonly request: number
  /** The method of that request and the time at which it was sent. */
  readonly load: { readonly method: string; readonly sentUs: number } | null
  /** Its first event, and those of the activities that have led to it. */
  readonly row: number
  readonly causes: readonly number[]
  readonly startUs: number
  endUs: number
  /** Its `reply` event, or 0. */
  replyRow: number
  readonly steps: Step[]
  /** Whether a step has failed for a reason other than a conflict. */
  hasFailed: boolean
}

export const isTimer = ({ handler }: Pick<Activity, 'handler'>): boolean =>
  handler.endsWith(' timer')

const ignoredCallPattern = /^(?:ping|hello|client|select|auth|p?(?:un)?subscribe|connect)$/i
const ignoredSqlPattern = /^\s*(?:$|begin|start\s+transaction|set|connect|create|alter|listen)\b/i
const leasePattern = /\binterval\b|expir|_until\b|(?<!re)lease|acquire/i
const continuationKinds: readonly number[] = [
  EventKind.resume,
  EventKind.reject,
  EventKind.confirm,
  EventKind.rejoin,
]

const workKinds = new Set<number>([
  ...continuationKinds,
  ...[EventKind.query, EventKind.execute, EventKind.refuse, EventKind.publish],
  ...[EventKind.send, EventKind.reply, EventKind.fail],
])
const maxCauses = 8

/** IDs in a path or a statement do not make another place in the code. */
const omitValues = (name: string): string => name.replace(/\?.*|[\w-]*\d[\w-]*/g, '')

function readLifetimeUs(name: string, payload: unknown): number {
  const words = Array.isArray(payload)
    ? [name, ...payload].map((it) => String(it).toUpperCase())
    : []
  const read = (word: string, offset: number) => Number(words[words.indexOf(word) + offset])
  if (words.includes('PX')) return read('PX', 1) * 1_000
  if (words.includes('EX')) return read('EX', 1) * 1_000_000
  if (['PSETEX', 'PEXPIRE'].includes(name)) return read(name, 2) * 1_000
  if (['SETEX', 'EXPIRE'].includes(name)) return read(name, 2) * 1_000_000
  const isLease = words.includes('PXAT') || words.includes('EXAT') || leasePattern.test(name)
  return isLease ? Number.POSITIVE_INFINITY : 0
}

/** Returns the time at which an activity first touches anything but its memory. */
export const getFirstStepUs = ({ steps, startUs }: Activity): number => steps[0]?.sentUs ?? startUs

/** Lists the activities in the order in which they began. A timer needs a step to count. */
export function listActivities(trace: TraceReader): Activity[] {
  return new ActivityReader(trace).read()
}

class ActivityReader {
  readonly #trace: TraceReader
  readonly #analyzer = new TableAccessAnalyzer()
  readonly #activities: Activity[] = []
  readonly #owners: (Activity | undefined)[] = []
  readonly #steps = new Map<number, Step>()
  /** The latest activity of each instance for each request. */
  readonly #latest = new Map<string, Activity>()
  readonly #countsByOrigin = new Map<string, number>()
  /** What the open transaction of an activity has written. */
  readonly #transactions = new Map<Activity, readonly string[]>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  read(): Activity[] {
    const trace = this.#trace
    for (let row = 1; row <= trace.count; row++) {
      const kind = trace.kind(row)
      const owner = this.#findOwner(row, kind)
      this.#owners[row] = owner
      if (owner !== undefined) this.#readEvent(row, kind, owner)
    }
    return this.#activities.filter((it) => it.steps.length > 0 || it.id !== '')
  }

  #findOwner(row: number, kind: number): Activity | undefined {
    const trace = this.#trace
    const [lane, request] = [trace.instance(row), trace.request(row)]
    if (kind === EventKind.arrive) return this.#begin(row, trace.peer(row), row, trace.name(row))
    if (kind === EventKind.receive || kind === EventKind.deliver)
      return this.#begin(row, lane, request, trace.name(row))
    if (kind === EventKind.notification) return this.#begin(row, lane, request, trace.name(row))
    if (request === 0 && (kind === EventKind.fire || kind === EventKind.wake))
      return this.#begin(row, lane, 0, 'timer')
    const parent =
      this.#owners[continuationKinds.includes(kind) ? trace.value(row) : trace.parent(row)]
    if (parent?.lane === lane && (parent.request === request || parent.id === '')) return parent
    return this.#latest.get(`${lane} ${request}`)
  }

  #begin(row: number, lane: number, request: number, name: string): Activity {
    const trace = this.#trace
    const { service } = trace.lane(lane)
    const handler = `${service} ${omitValues(name)}`
    const isFromLoad = request > 0 && trace.lane(trace.instance(request)).kind === 'load'
    const origin = isFromLoad ? `${this.#describeRequest(request)} ${handler}` : ''
    const count = (this.#countsByOrigin.get(origin) ?? 0) + 1
    this.#countsByOrigin.set(origin, count)
    const startUs = trace.time(row)
    const activity: Activity = {
      id: origin && `${origin} ${count}`,
      ...{ handler, service, lane, request: isFromLoad ? request : 0, startUs, endUs: startUs },
      load: isFromLoad ? { method: trace.name(request), sentUs: trace.time(request) } : null,
      ...{ row, causes: this.#listCauses(row), replyRow: 0, steps: [], hasFailed: false },
    }
    this.#activities.push(activity)
    if (request > 0) this.#latest.set(`${lane} ${request}`, activity)
    return activity
  }

  /** The value of a load's request is its number, which several loads of a client can share. */
  #describeRequest(row: number): string {
    const trace = this.#trace
    const payload = stringifyLosslessJson(trace.payload(row) ?? null).slice(0, 200)
    return `${trace.instance(row)} ${trace.name(row)} ${trace.value(row)} ${payload}`
  }

  #listCauses(row: number): number[] {
    for (let at = this.#trace.parent(row); at > 0; at = this.#trace.parent(at)) {
      const cause = this.#owners[at]
      if (cause !== undefined) return [cause.row, ...cause.causes.slice(0, maxCauses - 1)]
    }
    return []
  }

  #readEvent(row: number, kind: number, owner: Activity): void {
    const trace = this.#trace
    // A timeout that fires after the response does not prolong the activity.
    if (!workKinds.has(kind)) return
    owner.endUs = trace.time(row)
    if (kind === EventKind.query || kind === EventKind.send || kind === EventKind.publish) {
      const step = this.#createStep(row, kind, owner)
      if (step === null) return
      this.#steps.set(row, step)
      owner.steps.push(step)
    } else if (kind === EventKind.execute) {
      const step = this.#steps.get(trace.parent(row))
      if (step) Object.assign(step, { executedUs: owner.endUs, count: trace.value(row) })
    } else if (kind === EventKind.reply || kind === EventKind.fail) {
      owner.replyRow ||= row
      const step = this.#steps.get(trace.value(row))
      if (step?.replyRow !== 0) return
      const result = trace.payload(row) as { status?: number } | null | undefined
      const count = Number(kind === EventKind.reply && Boolean(result) && !(result!.status! >= 400))
      Object.assign(step, { replyRow: row, executedUs: owner.endUs, count })
    } else if (kind === EventKind.reject) {
      owner.hasFailed ||= (trace.payload(row) as { code?: string }).code !== 'failed'
    } else if (kind === EventKind.refuse) {
      owner.hasFailed ||= !/^(?:23|40)/.test((trace.payload(row) as { code: string }).code)
    }
  }

  #createStep(row: number, kind: number, owner: Activity): Step | null {
    const trace = this.#trace
    const name = trace.name(row)
    const line = trace.line(row)
    const location = line === 0 ? '' : `${trace.module(row) ?? `${owner.service}.ts`}:${line}`
    const sentUs = trace.time(row)
    const step = {
      ...{ row, site: `${location} ${omitValues(name)}`, location, sentUs, executedUs: sentUs },
      ...{ isCommit: false, autocommits: false, lifetimeUs: 0, replyRow: 0, count: 0 },
      uncommitted: this.#transactions.get(owner) ?? [],
    }
    if (kind === EventKind.publish)
      return { ...step, kind: 'publish', reads: [], writes: [`broker/${name}`] }
    if (kind === EventKind.send) {
      if (ignoredCallPattern.test(name) || trace.peer(row) === 0) return null
      const callee = [trace.lane(trace.peer(row)).service]
      const writes = isReadOnlyCall(name) ? [] : callee
      const lifetimeUs = writes.length > 0 ? readLifetimeUs(name, trace.payload(row)) : 0
      return { ...step, kind: 'call', reads: callee, writes, lifetimeUs }
    }
    if (/^\s*(?:begin|start)\b/i.test(name)) this.#transactions.set(owner, [])
    if (/^\s*(?:commit|rollback)\s*$/i.test(name)) {
      this.#transactions.delete(owner)
      const writes = step.uncommitted
      return { ...step, kind: 'statement', reads: [], writes, uncommitted: [], isCommit: true }
    }
    if (/^\s*create\b/i.test(name)) this.#analyzer.define(name)
    if (ignoredSqlPattern.test(name)) return null
    const qualify = (table: string) => `${trace.lane(owner.lane).database}/${table}`
    const access = this.#analyzer.analyze(name)
    // A function can read and write any table.
    const isUnknown = access.reads.length + access.writes.length === 0
    const reads = (isUnknown ? ['*'] : access.reads).map(qualify)
    const writes = (isUnknown ? ['*'] : access.locksRows ? access.reads : access.writes).map(
      qualify,
    )
    const isInTransaction = this.#transactions.has(owner)
    const uncommitted = isInTransaction ? [...step.uncommitted, ...writes] : []
    if (isInTransaction) this.#transactions.set(owner, uncommitted)
    const autocommits = !isInTransaction && writes.length > 0
    const lifetimeUs = writes.length > 0 ? readLifetimeUs(name, null) : 0
    return { ...step, kind: 'statement', reads, writes, uncommitted, autocommits, lifetimeUs }
  }
}

function isSameResource(one: string, other: string): boolean {
  const covers = (all: string, part: string) =>
    all.endsWith('/*') && part.startsWith(all.slice(0, -1))
  return one === other || covers(one, other) || covers(other, one)
}

/** Whether a step reads or writes one of these tables or services. */
export const touches = ({ reads, writes }: Step, resources: readonly string[]): boolean =>
  resources.some((resource) => [...reads, ...writes].some((it) => isSameResource(it, resource)))

export const areConflicting = (one: Step, other: Step): boolean =>
  touches(other, one.writes) || touches(one, other.writes)
