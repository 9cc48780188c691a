/**
 * Defines the selectors in a lesson's event links, such as `crash:order`, `call:billing.capture`,
 * and `breaker=open`.
 */
import { EventKind, type EventKindCode } from '../../model/trace/format.ts'
import { readHttpResponse } from '../../model/trace/http-rows.ts'
import { readLockWait } from '../../model/trace/lock-waits.ts'
import type { TraceReader } from '../../model/trace/reader.ts'

/** The event kinds that a selector matches, and the names by which it can address each row. */
export interface EventSelector {
  readonly kinds: readonly EventKindCode[]
  /** Returns an empty list for a row that the selector does not match. */
  readonly names: (trace: TraceReader, row: number, target?: string | null) => readonly string[]
}

type NameResolver = EventSelector['names']
const createSelector = (kinds: readonly EventKindCode[], names: NameResolver): EventSelector => ({
  kinds,
  names,
})

/** Returns the instance and service names, for both ends in the case of a network link. */
const getLaneNames: NameResolver = (trace, row) => {
  const lanes = [trace.lane(trace.instance(row)), trace.lane(trace.peer(row))]
  return lanes.flatMap(({ name, service }) => [name, service]).filter((name) => name !== '')
}

/** Returns the instance that the platform was asked to start or stop. */
const getPeerNames: NameResolver = (trace, row) => {
  const { name, service } = trace.lane(trace.peer(row))
  return [name, service]
}

const getEventName: NameResolver = (trace, row) => [trace.name(row)]

/**
 * Returns names such as `charge` and `payments.charge`. `lane` selects the callee's column. A link
 * cannot contain a space, so `GET /orders` is written as `GET/orders`.
 */
const createMethodResolver =
  (lane: 'instance' | 'peer'): NameResolver =>
  (trace, row) => {
    const name = trace.name(row).replace(' /', '/')
    return [name, `${trace.lane(trace[lane](row)).service}.${name}`]
  }

/** Without a network hop, a load receives the response at the moment of the `reply` event. */
const getResponseNames: NameResolver = (trace, row) => {
  if (trace.kind(row) === EventKind.resume) return createMethodResolver('peer')(trace, row)
  const { kind } = trace.lane(trace.peer(row))
  const request = trace.request(row)
  const isDirectReply = kind === 'load' && request > 0 && trace.kind(request) === EventKind.arrive
  return isDirectReply ? createMethodResolver('instance')(trace, row) : []
}

/** Returns names such as `429` and `gateway.429` for an HTTP response. */
const getStatusNames: NameResolver = (trace, row) => {
  const status = readHttpResponse(trace, row)?.status
  if (status === undefined) return []
  return [String(status), `${trace.lane(trace.instance(row)).service}.${status}`]
}

/**
 * Returns the name of a message, or the target if that is its routing key. Of the two rows of a
 * publication, `publish` matches by name and `accept` by key, so a message matches once.
 */
const getMessageNames: NameResolver = (trace, row, target) => {
  const [name, kind] = [trace.name(row), trace.kind(row)]
  if (target && target !== name && kind !== EventKind.publish) {
    // Only the broker's `accept` row records the key.
    let accept = row
    while (accept > 0 && trace.kind(accept) !== EventKind.accept) accept = trace.parent(accept)
    const { key } = ((accept > 0 && trace.payload(accept)) || {}) as { key?: unknown }
    if (key === target) return [target]
  }
  return kind === EventKind.accept ? [] : [name]
}

const getErrorField = (trace: TraceReader, row: number, field: 'code' | 'name'): unknown =>
  (trace.payload(row) as Readonly<Record<string, unknown>> | null | undefined)?.[field]

const createRejectionSelector = (code: string): EventSelector => {
  const getCalleeNames = createMethodResolver('peer')
  return createSelector([EventKind.reject], (trace, row) =>
    getErrorField(trace, row, 'code') === code ? getCalleeNames(trace, row) : [],
  )
}

const getFailureNames: NameResolver = (trace, row) => {
  const error = getErrorField(trace, row, 'name')
  return [
    ...createMethodResolver('instance')(trace, row),
    ...(typeof error === 'string' ? [error] : []),
  ]
}

/** Matches a newly started instance, but not one that restarts after a crash. */
const getStartedNames: NameResolver = (trace, row) => {
  const lane = trace.instance(row)
  // The instance may have called other services before it became ready.
  let restart = trace.parent(row)
  while (
    restart !== 0 &&
    (trace.kind(restart) !== EventKind.restart || trace.instance(restart) !== lane)
  )
    restart = trace.parent(restart)
  if (restart === 0) return []
  for (let before = restart - 1; before > 0; before--) {
    if (trace.instance(before) !== lane) continue
    if (trace.kind(before) === EventKind.crash) return []
    if (trace.kind(before) === EventKind.stop) break
  }
  return getLaneNames(trace, row)
}

/** Matches the tables that follow a SQL keyword, in a top-level statement or inside `with`. */
const createSqlSelector = (keyword: string, statementPattern = /^/): EventSelector => {
  const pattern = new RegExp(`${keyword}\\s+(?:only\\s+)?("[^"]+"|[\\w.]+)`, 'gi')
  return createSelector([EventKind.query], (trace, row) => {
    const sql = trace.name(row).trim()
    const tables = statementPattern.test(sql)
      ? [...sql.matchAll(pattern)].map(([, table]) => table!)
      : []
    return tables.map((table) => table.replaceAll('"', ''))
  })
}

const getCommitNames: NameResolver = (trace, row) =>
  trace.name(row).trim().toLowerCase() === 'commit' ? getLaneNames(trace, row) : []

const getLockNames: NameResolver = (trace, row) => {
  const { name } = readLockWait(trace, row)
  return name === undefined ? [] : [name]
}

/** All selectors that precede a colon, except `check`. */
export const eventSelectors: ReadonlyMap<string, EventSelector> = new Map([
  ['crash', createSelector([EventKind.crash], getLaneNames)],
  ['restart', createSelector([EventKind.restart], getLaneNames)],
  ['start', createSelector([EventKind.ready], getStartedNames)],
  ['launch', createSelector([EventKind.launch], getPeerNames)],
  ['drain', createSelector([EventKind.drain], getPeerNames)],
  ['stop', createSelector([EventKind.stop], getLaneNames)],
  ['pause', createSelector([EventKind.pause], getLaneNames)],
  ['unpause', createSelector([EventKind.unpause], getLaneNames)],
  ['slow', createSelector([EventKind.slow], getLaneNames)],
  ['unslow', createSelector([EventKind.unslow], getLaneNames)],
  ['skew', createSelector([EventKind.skew], getLaneNames)],
  ['partition', createSelector([EventKind.partition], getLaneNames)],
  ['heal', createSelector([EventKind.heal], getLaneNames)],
  ['drop', createSelector([EventKind.drop], getEventName)],
  ['duplicate', createSelector([EventKind.duplicate], getEventName)],
  ['delay', createSelector([EventKind.delay], getEventName)],
  ['call', createSelector([EventKind.send, EventKind.arrive], createMethodResolver('peer'))],
  ['answer', createSelector([EventKind.resume, EventKind.reply], getResponseNames)],
  ['timeout', createRejectionSelector('timeout')],
  ['refused', createRejectionSelector('refused')],
  ['lost', createRejectionSelector('lost')],
  ['fail', createSelector([EventKind.fail, EventKind.nack], getFailureNames)],
  ['status', createSelector([EventKind.reply, EventKind.fail], getStatusNames)],
  ['publish', createSelector([EventKind.publish, EventKind.accept], getMessageNames)],
  ['deliver', createSelector([EventKind.deliver], getMessageNames)],
  ['dead', createSelector([EventKind.deadLetter], getEventName)],
  ['copy', createSelector([EventKind.route], getEventName)],
  ['assign', createSelector([EventKind.assign], getLaneNames)],
  ['commitOffset', createSelector([EventKind.commitOffset], getLaneNames)],
  ['select', createSqlSelector(String.raw`(?<!delete\s+)\b(?:from|join)`, /^(?:select|with)\b/i)],
  ['insert', createSqlSelector(String.raw`(?:^|\()\s*insert\s+into`)],
  ['update', createSqlSelector(String.raw`(?:^|\()\s*update`)],
  ['delete', createSqlSelector(String.raw`(?:^|\()\s*delete\s+from`)],
  ['commit', createSelector([EventKind.query], getCommitNames)],
  ['block', createSelector([EventKind.block], getLockNames)],
])

/** Creates the selector for `breaker=open`, which matches a `state` key that takes a value. */
export function createStateSelector(name: string): EventSelector {
  return createSelector([EventKind.state], (trace, row) =>
    trace.name(row) === name ? [String(trace.payload(row))] : [],
  )
}

/** The faults at which a link opens a run if it names no event. */
export const defaultLinkTargetFaultKinds: readonly EventKindCode[] = [
  EventKind.crash,
  EventKind.partition,
  EventKind.slow,
  EventKind.skew,
  EventKind.pause,
  EventKind.drop,
  EventKind.duplicate,
  EventKind.delay,
]
/**
 * The fallback for {@link defaultLinkTargetFaultKinds}. An external request takes precedence over
 * an internal one.
 */
export const defaultLinkTargetRequestKinds: readonly EventKindCode[] = [
  EventKind.send,
  EventKind.arrive,
]
