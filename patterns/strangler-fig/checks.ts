import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { customerCount } from './lab.ts'

const hasCustomerId = (path: string, maxId: number): boolean =>
  Number(/^\/addresses\/([1-9]\d*)$/.exec(path)?.[1]) <= maxId

export const requestRules: RequestRules = {
  'GET /addresses/:id': { isValid: ({ path }) => hasCustomerId(path, customerCount) },
  'PUT /addresses/:id': {
    isValid: ({ path, body }) =>
      hasCustomerId(path, 2 ** 31 - 1) &&
      typeof body.address === 'string' &&
      /^[^\0]{1,500}$/.test(body.address),
  },
}

export const stores = ['monolith', 'addresses']
export const peerOf = (store: string): string => (store === 'monolith' ? 'addresses' : 'monolith')
export const getCustomer = ({ http }: CallView): number => Number(http!.path.split('/')[2])
export const getAddress = ({ http }: CallView): string | undefined =>
  (http!.request.json ?? http!.response?.json)?.address

export const listSaves = (run: Run) => run.requests('PUT /addresses/:id')
export const listReads = (run: Run) => run.requests('GET /addresses/:id')
const listConfirmedSaves = (run: Run) =>
  listSaves(run).filter(({ http }) => Math.floor((http!.status ?? 0) / 100) === 2)
const getOwner = (run: Run): string =>
  run.table('gateway', 'routes').find(({ feature }) => feature === 'addresses')?.service ??
  'monolith'

/** Lists the calls with which the gateway forwarded a request. */
export const listForwarded = (run: Run, { request }: CallView): CallView[] =>
  [...stores, 'catalog']
    .flatMap((service) => run.calls(service))
    .filter((call) => call.from === 'gateway' && call.request === request)

/** After a save, the address is that of this save or of one that overlaps or follows it. */
const listPossibleAddresses = (
  run: Run,
  save: CallView,
  untilEvent = Infinity,
): (string | undefined)[] =>
  listSaves(run)
    .filter((other) => getCustomer(other) === getCustomer(save))
    .filter(({ event, lastEvent }) => lastEvent >= save.event && event < untilEvent)
    .map(getAddress)

export function findStaleReads(run: Run): Witness[] {
  const saves = listConfirmedSaves(run)
  return listReads(run).flatMap((read) => {
    const id = getCustomer(read)
    const save = saves.findLast((save) => getCustomer(save) === id && save.endEvent < read.event)
    const address = getAddress(read)
    const isCorrect = save
      ? listPossibleAddresses(run, save, read.endEvent).includes(address)
      : address !== undefined
    if (read.failed || isCorrect) return []
    const because = `A courier received ${address ?? 'no address'} for customer ${id}. Expected ${save ? getAddress(save) : 'an address'}.`
    return { event: read.endEvent, subject: `/addresses/${id}`, because }
  })
}

export function findLostSaves(run: Run): Witness[] {
  const owner = getOwner(run)
  const rows = stores.includes(owner) ? run.table(owner, 'addresses') : []
  const cutover = run.calls('mover', 'POST /cutover').at(-1)
  return listConfirmedSaves(run).flatMap((save) => {
    const id = getCustomer(save)
    const stored = rows.find((row) => row.id === id)?.address ?? 'no address'
    if (listPossibleAddresses(run, save).includes(stored)) return []
    const because = `\`${owner}\` has ${stored} for customer ${id}. Expected ${getAddress(save)}.`
    return { event: (cutover ?? save).lastEvent, subject: `/addresses/${id}`, because }
  })
}

function findWrongOwner(run: Run): Witness | undefined {
  const expected = run.requests('rollBack').length > 0 ? 'monolith' : 'addresses'
  const writable = stores
    .filter((store) => run.table(store, 'settings')[0]?.is_writable)
    .join(' and ')
  if (getOwner(run) === expected && writable === expected) return undefined
  return {
    because: `The route leads to ${getOwner(run)}, and ${writable || 'no system'} can save. Expected only ${expected}.`,
  }
}

/** Lists the calls with which one step of the mover wrote rows. */
export function listCopies(run: Run, step: 'backfill' | 'cutover'): CallView[] {
  const cutover = run.calls('mover', 'POST /cutover')[0]?.event ?? Infinity
  return stores
    .flatMap((store) => run.calls(store, 'PUT /internal/rows'))
    .filter(
      ({ from, event }) => from === 'mover' && (event < cutover ? 'backfill' : 'cutover') === step,
    )
}

function findSavesBehindBackfill(run: Run): Witness[] {
  const batches = listCopies(run, 'backfill')
  const isCopied = (save: CallView) =>
    batches.some(
      ({ event, http }) =>
        event < save.event && http!.request.body.includes(`"id":${getCustomer(save)},`),
    )
  return run
    .calls('monolith', 'PUT /addresses/:id')
    .filter((save) => !save.failed && isCopied(save))
    .map((save) => ({
      event: save.endEvent,
      because: `Customer ${getCustomer(save)} changed a row that was already copied.`,
    }))
}

const losesNothing = (scenario: string) => ({
  runs: { naive: { scenario, variant: 'naive' }, pattern: { scenario } },
  measure: (run: Run) => findLostSaves(run).length,
  unit: 'lost saves',
  holds: ({ naive, pattern }: { naive: number; pattern: number }) => naive > 0 && pattern === 0,
})

export default [
  always('each read returns the latest confirmed address', findStaleReads, {
    id: 'no-parcel-goes-address',
    role: 'invariant',
  }),
  eventually("every confirmed save is in the owner's table", findLostSaves, {
    id: 'every-confirmed-change-table',
    role: 'invariant',
  }),
  eventually('the requested store is the only owner', findWrongOwner, {
    id: 'requested-owner',
    role: 'demonstration',
  }),
  sometimes(
    'reconciliation repairs a row',
    (run) =>
      listCopies(run, 'cutover').map(({ lastEvent, service }) => ({
        event: lastEvent,
        because: `The cutover sent rows to \`${service}\`.`,
      })),
    {
      id: 'comparison-finds-copy-missed',
      scenarios: ['way-back'],
      never: 'Reconciliation never repaired a row',
    },
  ),
  sometimes('a customer changes a row that the backfill has copied', findSavesBehindBackfill, {
    id: 'customer-moves-whose-row',
    scenarios: ['quiet-night'],
    never: 'No customer changed a row that the backfill had copied',
  }),
  compare('a big-bang cutover loses confirmed saves, and the incremental migration loses none', {
    id: 'cutover-loses-nothing',
    ...losesNothing('quiet-night'),
  }),
  compare('a rollback loses no saves if the stores are synchronized', {
    id: 'rollback-loses-nothing',
    ...losesNothing('way-back'),
  }),
]
