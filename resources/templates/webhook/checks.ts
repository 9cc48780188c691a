import { always, eventually, type Run, type Witness } from 'orrery'
import {
  findAbandoned,
  findLostEffects,
  findRepeatedEffects,
  listFinished,
} from './_support/effects.ts'
import { readFirstColumn } from './_support/queries.ts'
import settings from './settings.json'

const versionsQuery: string | null = settings.versionsQuery

const readEffects = (run: Run): string[] => readFirstColumn(run, 'receiver', settings.effectsQuery)
const listAcknowledged = listFinished<{ id: string; version: number; account: number }>

function findUnacknowledged(run: Run): Witness[] {
  const advice =
    'No delivery succeeded, so the route, the payload, or the signature in settings.json may be wrong'
  return findAbandoned(run, advice)
}

function findLostEvents(run: Run): Witness[] {
  const words = { noun: 'events', participle: 'acknowledged' }
  return findLostEffects(listAcknowledged(run), readEffects(run), words)
}

function findOutdatedAccounts(run: Run): Witness[] {
  const stored = readFirstColumn(run, 'receiver', versionsQuery!)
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
  always('no event takes effect twice', (run) => findRepeatedEffects(run, readEffects(run)), {
    id: 'no-repeated-effect',
  }),
  eventually('every event is acknowledged', findUnacknowledged, { id: 'acknowledged' }),
  eventually('every acknowledged event takes effect', findLostEvents, { id: 'no-lost-event' }),
  eventually('every account ends with its latest version', findOutdatedAccounts, {
    id: 'latest-version',
    when: () => versionsQuery !== null,
  }),
]
