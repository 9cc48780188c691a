import {
  always,
  type CallView,
  compare,
  eventually,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

export interface Row {
  id: number
  address: string
  version: number
}

export const stores = ['monolith', 'addresses']
export const peerOf = (store: string): string => (store === 'monolith' ? 'addresses' : 'monolith')
const maxSaveLatencyMs = 80

const readTable = (run: Run, store: string): readonly Row[] =>
  run.table(store, store === 'monolith' ? 'customers' : 'addresses')
const readAddresses = (run: Run, store: string): Map<number, string> =>
  new Map(readTable(run, store).map(({ id, address }) => [id, address]))
const listOwners = (run: Run): string[] =>
  stores.filter((store) => run.table(store, 'ownership')[0]?.role !== 'replica')

export const listRequests = (run: Run, method: string): CallView[] =>
  run.requests().filter((request) => request.method === method)
export const getLatencyMs = (run: Run, { sentMs, endMs = run.endMs }: CallView): number =>
  endMs - sentMs
export const getEndEvent = ({ event, endEvent }: CallView): number =>
  endEvent < 0 ? event : endEvent
export const getRows = ({ payload }: CallView): Row[] =>
  Array.isArray(payload) ? payload.filter(Boolean) : []
export const carriesRow = (call: CallView, row: Row): boolean =>
  getRows(call).some(({ id, version }) => id === row.id && version >= row.version)

/** Returns the saves that a store confirmed to the gateway. Each result is the saved row. */
export const listAcceptedSaves = (run: Run, store: string): CallView[] =>
  run.calls(store, 'saveAddress').filter(({ result }) => result?.version !== undefined)

const isConfirmed = ({ outcome }: CallView): boolean => outcome === 'ok'
const quote = (address: unknown): string => (address ? `"${address}"` : 'no address')

/**
 * Returns the addresses that a customer can have between two times, with the latest confirmed one
 * first. A save whose outcome is unknown may take effect at any later time, or never.
 */
function listValidAddresses(saves: CallView[], id: number, fromMs: number, toMs: number): string[] {
  const own = saves.filter(({ payload, sentMs }) => payload.id === id && sentMs <= toMs)
  const completed = own.filter((save) => isConfirmed(save) && save.endMs! <= fromMs)
  const isReplaced = (save: CallView) =>
    isConfirmed(save) && completed.some(({ sentMs }) => sentMs > save.endMs!)
  const candidates = [...completed.toReversed(), ...own].filter((save) => !isReplaced(save))
  const initial = completed.length === 0 ? [`${id} Old Street`] : []
  return [...initial, ...candidates.map(({ payload }) => payload.address)]
}

function findStaleReads(run: Run): Witness[] {
  const saves = listRequests(run, 'saveAddress')
  return listRequests(run, 'getAddress')
    .filter(isConfirmed)
    .flatMap(({ payload: { id }, result, sentMs, endMs, endEvent }) => {
      const valid = listValidAddresses(saves, id, sentMs, endMs!)
      if (valid.includes(result?.address)) return []
      const because = `A courier received ${quote(result?.address)} for customer ${id}; expected ${quote(valid[0])}`
      return [
        {
          event: endEvent,
          because,
          subject: `customer ${id}`,
          highlights: [valid[0], result?.address],
        },
      ]
    })
}

/** Returns the first command of each change of ownership. */
function listPromotions(run: Run): CallView[] {
  const commands = stores
    .flatMap((store) => run.calls(store, 'setRole'))
    .filter(({ payload, startedMs }) => payload?.role !== 'replica' && startedMs !== undefined)
    .sort((a, b) => a.event - b.event)
  return commands.filter(({ service }, n) => service !== (commands[n - 1]?.service ?? 'monolith'))
}

/** Returns the event at which a client first receives a response after a change of ownership. */
function findFirstResponse(run: Run, promotion: CallView): number {
  const event = getEndEvent(promotion)
  const next = run
    .requests()
    .find(({ method, endEvent }) => method.endsWith('Address') && endEvent > event)
  return next?.endEvent ?? event
}

function findLostSaves(run: Run): Witness[] {
  const saves = listRequests(run, 'saveAddress')
  const promotion = listPromotions(run).at(-1)
  const ids = Array.from({ length: run.knobs.customers }, (_, n) => n + 1)
  return listOwners(run).flatMap((owner) => {
    const table = readAddresses(run, owner)
    return ids.flatMap((id) => {
      const valid = listValidAddresses(saves, id, run.endMs, run.endMs)
      if (valid.includes(table.get(id) ?? '')) return []
      const because = `The owner \`${owner}\` stores ${quote(table.get(id))} for customer ${id}; expected ${quote(valid[0])}`
      return [
        {
          event: promotion && findFirstResponse(run, promotion),
          because,
          subject: `customer ${id}`,
        },
      ]
    })
  })
}

function findDifferingRows(run: Run): Witness[] {
  const [legacy, extracted] = [readAddresses(run, 'monolith'), readAddresses(run, 'addresses')]
  return [...new Set([...legacy.keys(), ...extracted.keys()])]
    .filter((id) => legacy.get(id) !== extracted.get(id))
    .map((id) => ({
      because: `Customer ${id} has ${quote(legacy.get(id))} in the monolith and ${quote(extracted.get(id))} in the new service; expected equal rows`,
      subject: `customer ${id}`,
    }))
}

/** Finds saves that the old owner accepted and that had not reached the new owner in time. */
function findEarlyPromotions(run: Run): Witness[] {
  return listPromotions(run).flatMap((promotion) => {
    const precedes = ({ startedMs = Infinity }: CallView) => startedMs < promotion.startedMs!
    const received = run.calls(promotion.service, 'applyRows').filter(precedes)
    const missed = listAcceptedSaves(run, peerOf(promotion.service))
      .filter(precedes)
      .filter(({ result }) => !received.some((call) => carriesRow(call, result)))
    if (missed.length === 0) return []
    const because = `\`${promotion.service}\` became the owner before it had received ${missed.length} of the confirmed saves; expected 0`
    return [{ event: findFirstResponse(run, promotion), because }]
  })
}

function findWrongOwner(run: Run): Witness | undefined {
  const owners = listOwners(run)
  const command = run.requests().findLast(({ from }) => from === 'operator')
  const requested = command?.method === 'migrate' ? 'addresses' : 'monolith'
  // A command that failed may or may not have taken effect.
  const expected = command && isConfirmed(command) ? [requested] : stores
  if (owners.length === 1 && expected.includes(owners[0]!)) return undefined
  return {
    because: `The run ended with the owners [${owners.join(', ')}]; expected only ${expected.join(' or ')}`,
  }
}

function findFailedRequests(run: Run): Witness[] {
  const crashes = run.events('crash').filter(({ instance }) => stores.includes(instance))
  const isInterrupted = ({ sentMs, endMs = run.endMs, request }: CallView) =>
    crashes.some(
      ({ instance, atMs }) =>
        sentMs <= atMs &&
        atMs <= endMs &&
        run.calls(instance).some((call) => call.request === request),
    )
  const failed = run
    .requests()
    .filter(({ method }) => method === 'saveAddress' || method === 'getAddress')
    .filter((request) => !isConfirmed(request) && !isInterrupted(request))
  return failed.map((request) => ({
    event: getEndEvent(request),
    because: `${failed.length} address requests failed; expected 0. This \`${request.method}\` ended with: ${request.error ?? request.outcome}`,
  }))
}

function findSlowSaves(run: Run): Witness | undefined {
  const saves = listRequests(run, 'saveAddress')
  const latencies = saves.map((save) => getLatencyMs(run, save))
  const p95 = run.percentile(latencies, 0.95)
  if (p95 <= maxSaveLatencyMs) return undefined
  return {
    event: getEndEvent(saves[latencies.indexOf(p95)]!),
    because: `P95 save latency is ${Math.round(p95)} ms; expected at most ${maxSaveLatencyMs} ms`,
  }
}

/** A repair is a write by the mover after it has read the same store for a comparison. */
function findRepairs(run: Run): Witness[] {
  return stores.flatMap((store) => {
    const comparison = run.calls(store, 'readRows').find(({ payload }) => payload?.limit > 10)
    return run
      .calls(store, 'applyRows')
      .filter((call) => call.from === 'mover' && isConfirmed(call))
      .filter(({ event }) => comparison !== undefined && event > comparison.event)
      .map((call) => ({
        event: call.endEvent,
        because: `Reconciliation repaired ${getRows(call).length} of the rows in \`${store}\``,
      }))
  })
}

function findSavesBehindBackfill(run: Run): Witness[] {
  const batches = run.calls('addresses', 'applyRows').filter(({ from }) => from === 'mover')
  const cutoverMs = listPromotions(run)[0]?.sentMs ?? run.endMs
  return listAcceptedSaves(run, 'monolith')
    .filter(({ sentMs }) => sentMs < cutoverMs)
    .filter(({ payload, sentMs }) =>
      batches.some(
        (batch) => batch.sentMs < sentMs && getRows(batch).some(({ id }) => id === payload.id),
      ),
    )
    .map(({ event, payload }) => ({
      event,
      because: `Customer ${payload.id} saved an address after the backfill had copied that row`,
      subject: `customer ${payload.id}`,
    }))
}

/** A fault on the owner or on a cutover delays requests in any design. */
const hasOnlyScenarioFaults = (run: Run): boolean => {
  const faults = ['crash', 'pause', 'partition', 'slow'].flatMap((kind) => run.events(kind))
  return faults.length <= (run.scenario === 'outage' ? 2 : 0)
}

const countLostSaves = (run: Run): number => findLostSaves(run).length

export default [
  always('each read returns the latest confirmed address', findStaleReads, {
    id: 'no-parcel-goes-address',
    role: 'invariant',
  }),
  eventually("every confirmed save is in the owner's table", findLostSaves, {
    id: 'every-confirmed-change-table',
    role: 'invariant',
  }),
  always('a store receives every confirmed save before it becomes the owner', findEarlyPromotions, {
    id: 'current-at-cutover',
    role: 'invariant',
  }),
  eventually('both tables contain the same addresses', findDifferingRows, {
    id: 'both-tables-say-same',
    role: 'invariant',
    when: (run) => listRequests(run, 'migrate').some(isConfirmed),
  }),
  eventually('the requested store is the only owner', findWrongOwner, {
    id: 'requested-owner',
    role: 'invariant',
  }),
  always('no address request fails unless a crash interrupts it', findFailedRequests, {
    id: 'move-costs-no-customer',
    role: 'performance',
  }),
  always(`P95 save latency is at most ${maxSaveLatencyMs} ms`, findSlowSaves, {
    id: '95-100-changes-saved',
    role: 'performance',
    when: hasOnlyScenarioFaults,
  }),
  sometimes('reconciliation repairs a row', findRepairs, {
    id: 'comparison-finds-copy-missed',
    scenarios: ['outage', 'way-back'],
  }),
  sometimes('a customer changes a row that the backfill has copied', findSavesBehindBackfill, {
    id: 'customer-moves-whose-row',
    scenarios: ['quiet-night'],
  }),
  compare('a big-bang cutover loses confirmed saves, and the incremental migration loses none', {
    id: 'cutover-loses-nothing',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: countLostSaves,
    unit: 'lost saves',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),
  compare('a rollback loses no saves, whether it comes before or after the cutover', {
    id: 'rollback-loses-nothing',
    runs: {
      naive: { scenario: 'way-back', variant: 'naive' },
      duringBackfill: { scenario: 'way-back', knobs: { rollbackAfterMs: 400 } },
      nearCutover: { scenario: 'way-back', knobs: { rollbackAfterMs: 650 } },
      afterCutover: { scenario: 'way-back' },
    },
    measure: countLostSaves,
    unit: 'lost saves',
    holds: ({ naive, duringBackfill, nearCutover, afterCutover }) =>
      naive > 0 && duringBackfill + nearCutover + afterCutover === 0,
  }),
]
