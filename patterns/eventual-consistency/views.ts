import type {
  CallView,
  ReplicaRequest,
  ReplicaRow,
  ReplicasData,
  ReplicaTransfer,
  ViewRun,
  ViewSpec,
} from 'orrery'
import {
  findDivergence,
  findSessionViolations,
  listIds,
  listMissing,
  listPeerCalls,
  writtenId,
} from './checks.ts'

const replicas = ['replica#1', 'replica#2', 'replica#3']
const tones = ['subject', 'other', 'third'] as const
const getTone = (origin: unknown) => tones[replicas.indexOf(String(origin))] ?? 'context'
const isSimple = (run: ViewRun) => run.scenario === 'three-reloads'
const countComments = (count: number) => `${count} ${count === 1 ? 'comment' : 'comments'}`
const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? {} : { endEvent })

/** A deletion hides its comment, even if the comment arrives later. */
function listRows(run: ViewRun): ReplicaRow[] {
  const deleted = new Set<string>()
  const changes = run.hasTable('replica', 'writes') ? run.rowChanges('replica', 'writes') : []
  return changes.map(({ event, owner: holder, op, row }) => {
    const key = String(row.id)
    if (op === 'delete') return { event, holder, key, text: 'row removed', state: 'deleted' }
    if ((Object.hasOwn(row, 'deleted') && row.deleted === 't') || row.text === null)
      deleted.add(`${holder} ${key}`)
    if (deleted.has(`${holder} ${key}`))
      return { event, holder, key, text: 'tombstone', state: 'tombstone' }
    if (isSimple(run))
      return {
        event,
        holder,
        key,
        text: `“${row.text}”`,
        tone: key === 'Ana' ? 'subject' : 'context',
      }
    const text = row.reply_to ? `reply to ${row.reply_to}` : `from ${row.origin?.replace('#', ' ')}`
    return { event, holder, key, text, tone: getTone(row.origin) }
  })
}

/** Lists the batches of writes, and the pulls for which a user is waiting. */
function listTransfers(run: ViewRun): ReplicaTransfer[] {
  const visits = new Map(run.visits('replica').map((visit) => [visit.call.event, visit]))
  const describe = (writes: { id?: string }[]) =>
    writes.length === 1 ? String(writes[0]?.id) : `${writes.length} writes`
  return listPeerCalls(run).flatMap((call) => {
    const { event, from, to, payload, result, parent, failed } = call
    const visit = visits.get(event)
    const sent = {
      event,
      from,
      to,
      ...(visit ? { endEvent: visit.event } : { ...getEnd(call), isFailure: failed }),
    }
    if (Array.isArray(payload))
      return payload.length > 0 ? [{ ...sent, text: describe(payload) }] : []
    const transfers: ReplicaTransfer[] = parent
      ? [{ ...sent, text: 'catch up', tone: 'context' }]
      : []
    if (visit?.endEvent && Array.isArray(result) && result.length > 0)
      transfers.push({
        event: visit.endEvent,
        from: to,
        to: from,
        text: describe(result),
        ...getEnd(call),
      })
    return transfers
  })
}

function listRequests(run: ViewRun, rows: readonly ReplicaRow[]): ReplicaRequest[] {
  const users = new Map(run.requests('visit').map(({ request }, i) => [request, `User ${i + 1}`]))
  const witnesses = [...findSessionViolations(run), ...findDivergence(run)]
  const violations = new Map(witnesses.map(({ event, because }) => [event, because]))
  const calls = run
    .calls('replica')
    .filter(({ from, to }) => !from.startsWith('replica') && to !== '')
  const toLine = (key: string) => ({ key, tone: rows.find((row) => row.key === key)?.tone })
  return calls.flatMap((call): ReplicaRequest[] => {
    const { event, endEvent, method, request, to: holder, failed } = call
    const session = calls.filter((other) => other.request === request && other.event <= event)
    const posted = session.filter((other) => other.method === 'post').map(writtenId)
    if (isSimple(run) && posted[0] !== 'Ana') return []
    const client = isSimple(run) ? 'Ana’s phone' : (users.get(request) ?? 'Auditor')
    const base = { event, ...getEnd(call), client, holder }
    if (failed)
      return [{ ...base, text: method, reply: `${method} failed`, outcome: 'failed', lines: [] }]
    if (method !== 'read') {
      const key = writtenId(call)
      return [{ ...base, text: method, key, reply: `${method} confirmed`, lines: [toLine(key)] }]
    }
    const shown = listIds(call)
    // A violation names the comments that the page shows or lacks.
    const words = violations.get(endEvent)?.split(/\W+/) ?? []
    const named = words.filter((word) => rows.some(({ key }) => key === word))
    const missing = [
      ...new Set([...named.filter((id) => !shown.includes(id)), ...listMissing(run, call)]),
    ]
    const present = shown.filter((id) => isSimple(run) || named.includes(id) || posted.includes(id))
    const lines = [
      ...present
        .toReversed()
        .slice(0, missing.length > 0 ? 1 : 2)
        .map(toLine),
      ...missing.map((key) => ({ key, isMissing: true })),
    ].slice(0, 2)
    const isWrong =
      missing.length > 0 ||
      violations.has(endEvent) ||
      run.failures.some((failure) => failure.event === endEvent)
    if (client === 'Auditor' && !isWrong) return []
    const number = session.filter((other) => other.method === 'read' && !other.failed).length
    const hasToken = Object.keys(call.payload.token ?? {}).length > 0
    const lacking = isSimple(run) ? 'her comment' : `comment ${missing[0]}`
    const reply =
      missing.length > 0
        ? `${lacking} is missing`
        : `${hasToken ? 'token and' : 'sees'} ${countComments(shown.length)}`
    return [
      { ...base, text: `reload ${number}`, reply, lines, outcome: isWrong ? 'wrong' : undefined },
    ]
  })
}

function describeComments(run: ViewRun): ReplicasData {
  const rows = listRows(run)
  const requests = listRequests(run, rows)
  const stale = requests.flatMap(({ outcome, endEvent }) => (outcome === 'wrong' ? endEvent! : []))
  const { syncMs, reloadMs } = run.knobs
  return {
    holders: replicas.map((name) => ({ name, title: name.replace('#', ' ') })),
    clients: [...new Set(requests.map(({ client }) => client))],
    rows,
    transfers: listTransfers(run),
    requests,
    totals: [0, ...stale.sort((a, b) => a - b)].map((event, value) => ({
      event,
      value,
      label: value === 1 ? 'wrong page' : 'wrong pages',
      isFailure: value > 0,
    })),
    ...(isSimple(run) && {
      period: { fromMs: syncMs + 40, toMs: Math.max(2 * syncMs + 90, syncMs + 200 + 4 * reloadMs) },
    }),
  }
}

/** Gives each of Ana's three reloads a caption. */
function captionReloads(run: ViewRun, texts: readonly string[], last: string) {
  const reads = run.calls('replica', 'read')
  return [
    { event: 0, text: 'Ana posts a comment, and replica 1 confirms it before the others have it.' },
    ...texts.map((text, i) => ({ event: reads[i]!.endEvent, text })),
    { event: Math.max(reads[2]!.endEvent, listRows(run).at(-1)!.event), text: last },
  ]
}

export default [
  {
    kind: 'replicas',
    title: 'Comments',
    knob: 'syncMs',
    knobLabel: 'Sync interval',
    variants: { naive: 'No token', pattern: 'Session token' },
    data: describeComments,
    captions: {
      'three-reloads/naive': (run) =>
        captionReloads(
          run,
          [
            'The first reload reaches replica 2, which has not received her comment.',
            'The second reload reaches replica 1, so her comment appears.',
            'The third reload reaches replica 3, and her comment disappears again.',
          ],
          'The replicas have converged, but Ana has already seen two wrong pages.',
        ),
      'three-reloads/pattern': (run) => {
        const [first, , third] = run.calls('replica', 'read')
        return [
          ...captionReloads(
            run,
            [
              'Replica 2 has fetched her comment before responding.',
              'Replica 1 already has everything in the token, so it responds immediately.',
            ],
            'Every reload shows her comment, and two of them had to wait for it.',
          ),
          {
            event: first!.event,
            text: 'Replica 2 lacks a write that the token names, so it asks its peers.',
          },
          { event: third!.event, text: 'Replica 3 must also catch up before it responds.' },
        ]
      },
    },
  },
] satisfies ViewSpec[]
