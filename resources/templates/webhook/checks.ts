import { always, eventually, type Run, type Witness } from 'orrery'
import settings from './settings.json'

const versionsQuery: string | null = settings.versionsQuery

function listAcknowledged(run: Run): { id: string; version: number; account: number }[] {
  const announced = run.requests().filter(({ failed }) => !failed)
  return announced.map(({ payload, result }) => ({ ...payload, ...result }))
}

/**
 * Returns the columns of each row by position, as text. A row as an object would lose a column
 * whose name occurs twice.
 */
function readRows(run: Run, query: string): (string | null)[][] {
  // An error then quotes the query as it was written.
  run.query('receiver', query)
  const rows = run.query<{ columns: (string | null)[] }>(
    'receiver',
    `select array(select value from json_each_text(to_json(result.*))) as columns
     from (${query.replace(/;[\s;]*(--[^'\n]*\s*)?$/, '')}\n) as result`,
  )
  return rows.map(({ columns }) => columns)
}

const readFirstColumn = (run: Run, query: string): string[] =>
  readRows(run, query).map(([first]) => String(first))

/** The first statements with an ID usually show which attempts have read the same state. */
const listFirstStatements = (run: Run, id: string): number[] =>
  run
    .events('query')
    .filter(({ name, payload }) => JSON.stringify([name, payload]).includes(id))
    .slice(0, 4)
    .map(({ event }) => event)

function findRepeatedEffects(run: Run): Witness[] {
  const effects = readFirstColumn(run, settings.effectsQuery)
  return listAcknowledged(run).flatMap(({ id }) => {
    const count = effects.filter((effect) => effect === id).length
    if (count <= 1) return []
    const because = `${id} took effect ${count} times`
    return { subject: id, because, related: listFirstStatements(run, id) }
  })
}

function findUnacknowledged(run: Run): Witness[] {
  const abandoned = run.requests().filter(({ outcome }) => outcome === 'failed')
  if (abandoned.length === 0 && run.requests().some(({ outcome }) => outcome === 'pending'))
    throw new Error('The provider had not finished. Make the receiver respond sooner')
  const advice =
    listAcknowledged(run).length === 0
      ? '. No delivery succeeded, so the route, the payload, or the signature in settings.json may be wrong'
      : ''
  return abandoned.map(({ lastEvent, error }) => ({ event: lastEvent, because: error + advice }))
}

function findLostEvents(run: Run): Witness[] {
  const effects = readFirstColumn(run, settings.effectsQuery)
  const acknowledged = listAcknowledged(run)
  const lost = acknowledged.filter(({ id }) => !effects.includes(id))
  const found = effects.length === 0 ? 'no rows' : `only other IDs, such as ${effects[0]}`
  return lost.map(({ id }) => ({
    subject: id,
    because:
      lost.length === acknowledged.length
        ? `${lost.length} events were acknowledged, such as ${id}, but effectsQuery found ${found}. The query in settings.json may be wrong`
        : `${id} was acknowledged, but it has no effect`,
  }))
}

function findOutdatedAccounts(run: Run): Witness[] {
  const stored = readFirstColumn(run, versionsQuery!)
  const events = listAcknowledged(run)
  return [...Map.groupBy(events, ({ account }) => account)].flatMap(([account, own]) => {
    const latest = own.at(-1)!
    if (stored.includes(String(latest.version))) return []
    const older = own.find(({ version }) => stored.includes(String(version)))
    const because = older
      ? `account ${account} has version ${older.version} from ${older.id}, but its latest is ${latest.version} from ${latest.id}`
      : `versionsQuery found no version of account ${account}. The query in settings.json may be wrong`
    return { subject: [older?.id, latest.id], because }
  })
}

export default [
  always('no event takes effect twice', findRepeatedEffects, { id: 'no-repeated-effect' }),
  eventually('every event is acknowledged', findUnacknowledged, { id: 'acknowledged' }),
  eventually('every acknowledged event takes effect', findLostEvents, { id: 'no-lost-event' }),
  eventually('every account ends with its latest version', findOutdatedAccounts, {
    id: 'latest-version',
    when: () => versionsQuery !== null,
  }),
]
