/** Describes what an input caused, from the events of its recorded route. */
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { appendTo } from '../../../app/model/trace/collections.ts'
import { EventKind, type TableRowChange } from '../../../app/model/trace/format.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { readResponseStatus } from '../../../app/model/trace/response-status.ts'
import { t } from '../../base/i18n/translate.ts'
import { indexOutcomes, listRouteEvents } from '../trace/route-events.ts'

export interface InputEffect {
  readonly row: number
  readonly actor: string
  readonly text: string
  count: number
}

const maxQuoteCharacters = 160
const quote = (text: unknown): string =>
  String(text).split('\n')[0]!.replaceAll('`', "'").slice(0, maxQuoteCharacters)

/** Without the steps of the run, it finds only the events that have the input's trace context. */
export function listInputEffects(
  trace: TraceReader,
  changes: readonly TableRowChange[],
  event: number,
  run: SteppedRun | undefined,
): InputEffect[] {
  const rows = run ? listRouteEvents(run, run.getRoute(event)) : new Set<number>()
  for (let row = event; row <= trace.count; row++) if (trace.request(row) === event) rows.add(row)
  const outcomes = indexOutcomes(trace, rows)
  const changesByRow = new Map<number, TableRowChange[]>()
  for (const change of changes)
    if (rows.has(change.event)) appendTo(changesByRow, change.event, change)

  const effects = new Map<string, InputEffect>()
  for (const row of rows) {
    if (row === event) continue
    const lane = trace.lane(
      trace.kind(row) === EventKind.accept ? trace.peer(row) : trace.instance(row),
    )
    for (const text of [
      ...describeChanges(changesByRow.get(row) ?? []),
      describeEvent(trace, row, outcomes),
    ]) {
      if (text === null) continue
      const key = `${lane.name} ${text}`
      if (!effects.has(key)) effects.set(key, { row, actor: lane.name, text, count: 0 })
      effects.get(key)!.count++
    }
  }
  return [...effects.values()]
}

function describeChanges(changes: readonly TableRowChange[]): string[] {
  const groups = new Map<string, TableRowChange[]>()
  for (const change of changes) appendTo(groups, `${change.op} ${change.table}`, change)
  return [...groups.values()].map((group) =>
    t('send.effect.rows', { op: group[0]!.op, table: group[0]!.table, count: group.length }),
  )
}

/** A Redis command is a call whose payload lists its arguments. `end` is its outcome. */
function describeCacheCommand(trace: TraceReader, row: number, end: number): string | null {
  const [name, payload] = [trace.name(row), trace.payload(row)]
  if (!/^[A-Z]+$/.test(name) || !Array.isArray(payload) || typeof payload[0] !== 'string')
    return null
  if (end === 0 || trace.kind(end) === EventKind.reject) return null
  const reply = trace.kind(end) === EventKind.resume ? trace.parent(end) : end
  const isLookup = /^H?GET(EX|DEL)?$/.test(name) && trace.kind(reply) === EventKind.reply
  return t('send.effect.command', {
    command: quote(`${name} ${payload[0]}`),
    to: trace.lane(trace.peer(row)).name,
    outcome: isLookup ? ((trace.payload(reply) ?? null) === null ? 'miss' : 'hit') : 'other',
  })
}

function describeEvent(
  trace: TraceReader,
  row: number,
  outcomes: ReadonlyMap<number, number>,
): string | null {
  const name = trace.name(row)
  const readMessage = () => quote((trace.payload(row) as { message?: string } | undefined)?.message)
  switch (trace.kind(row)) {
    case EventKind.send: {
      const end = outcomes.get(row) ?? 0
      const command = describeCacheCommand(trace, row, end)
      if (command !== null) return command
      const status = readResponseStatus(trace, end)?.label ?? ''
      const outcome = status ? 'status' : end === 0 ? 'pending' : trace.kindName(end)
      return t('send.effect.call', { name, to: trace.lane(trace.peer(row)).name, outcome, status })
    }
    case EventKind.accept:
      return t('send.effect.publish', { name })
    case EventKind.deliver:
      return t('send.effect.deliver', { name })
    case EventKind.nack:
      return t('send.effect.nack')
    case EventKind.deadLetter:
      return t('send.effect.deadLetter', { name })
    case EventKind.rows:
      return /^\s*select\b/i.test(name) ? t('send.effect.read', { count: trace.value(row) }) : null
    case EventKind.refuse:
    case EventKind.uncaught:
      return t('send.effect.error', { message: readMessage() })
    case EventKind.state:
      return t('send.effect.state', { name })
    case EventKind.log:
      return t('send.effect.log', { text: quote(trace.payload(row)) })
    case EventKind.crash:
      return t('send.effect.crash')
    default:
      return null
  }
}
