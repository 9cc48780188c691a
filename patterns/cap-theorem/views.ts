import type { CallView, ReplicaRequest, ReplicasData, ViewRun, ViewSpec } from 'orrery'
import { findOversoldLamps, findStaleCounts, findStaleStockReads, listSales } from './checks.ts'
import { listRequests } from './lab.ts'

const nodes = [
  { name: 'shop#1', title: 'West node', client: 'West clients', from: 'west', tone: 'subject' },
  { name: 'shop#2', title: 'East node', client: 'East clients', from: 'east', tone: 'other' },
] as const
const getNode = (name: string | null) => nodes.find((node) => node.name === name) ?? nodes[0]
const count = (n: number, noun: string) =>
  `${n < 0 ? '−' : ''}${Math.abs(n)} ${noun}${Math.abs(n) === 1 ? '' : 's'}`
const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? {} : { endEvent })

const isName = (id: unknown) => /^[A-Z][a-z]+$/.test(String(id))

/** Numbers the generated IDs in the order of their requests. A buyer's name stays as it is. */
function createNames(run: ViewRun, method: string, noun: string) {
  const ids = [
    ...new Set(run.requests(method).map(({ payload }) => payload.orderId ?? payload.likeId)),
  ]
  return (id: string) => (isName(id) ? id : `${noun} ${ids.indexOf(id) + 1}`)
}

/** Lists the rows of a table, each with the number of rows that its replica then has. */
function listInserts(run: ViewRun, table: string) {
  const changes = run.hasTable('shop', table) ? run.rowChanges('shop', table) : []
  const sizes = new Map<string, number>()
  return changes
    .filter(({ op }) => op === 'insert')
    .map(({ event, owner, row }) => {
      sizes.set(owner, (sizes.get(owner) ?? 0) + 1)
      const origin = getNode(row.node ?? owner)
      return { event, holder: owner, id: String(row.id), origin, size: sizes.get(owner)! }
    })
}

function listTransfers(run: ViewRun, table: string, getName: (id: string) => string) {
  const arrivals = new Map(run.visits('shop').map((visit) => [visit.call.event, visit.endEvent]))
  return run.calls('shop').flatMap((call) => {
    const { event, from, to, method, payload, failed, parent } = call
    if (!from.startsWith('shop')) return []
    const message = { event, from, to, tone: getNode(from).tone }
    if (method === 'replicate') {
      const ids: string[] = payload[table] ?? []
      const noun = table.slice(0, -1)
      const text =
        ids.length === 1 && isName(ids[0]) ? `sold to ${getName(ids[0]!)}` : count(ids.length, noun)
      const endEvent = arrivals.get(event)
      return ids.length === 0
        ? []
        : {
            ...message,
            text,
            ...(endEvent! > 0 ? { endEvent } : { ...getEnd(call), isFailure: true }),
          }
    }
    if ((parent?.method.startsWith('like') ?? false) !== (table === 'likes')) return []
    const text = isName(payload?.orderId) ? `sell to ${payload.orderId}?` : `${method}?`
    return { ...message, text, ...getEnd(call), isFailure: failed }
  })
}

/** A node is the leader if the other one forwards requests to it and never the reverse. */
function listHolders(run: ViewRun, method: string) {
  const receivers = new Set(
    run.calls('shop', method).flatMap(({ parent, to }) => (parent ? to : [])),
  )
  const isLeader = (name: string) => receivers.size === 1 && receivers.has(name)
  return nodes.map(({ name, title }) => ({ name, title, note: isLeader(name) ? 'leader' : '' }))
}

function describeRequest(call: CallView) {
  const node = nodes.find(({ from }) => from === call.from) ?? nodes[0]
  return {
    event: call.event,
    ...getEnd(call),
    client: node.client,
    holder: node.name,
    tone: node.tone,
  }
}

const listEvents = (witnesses: readonly { event?: number | undefined }[]) =>
  new Set(witnesses.map(({ event }) => event))

function describeStock(run: ViewRun): ReplicasData {
  const { stock } = run.knobs
  const getName = createNames(run, 'buy', 'order')
  const inserts = listInserts(run, 'sales')
  const wrong = listEvents([...findOversoldLamps(run), ...findStaleStockReads(run)])
  const sales = listSales(run)
  const oversold = new Set(sales.slice(stock).map(({ payload }) => payload.orderId))
  const summarize = (event: number, holder: string, left: number) => ({
    event,
    holder,
    text: `${count(left, 'lamp')} left`,
    tokens: { left, total: stock },
    isFailure: left < 0,
  })
  const requests = listRequests(run, 'buy', 'stock').map((call): ReplicaRequest => {
    const { method, payload, result, outcome, endEvent } = call
    const request = describeRequest(call)
    const key = method === 'buy' ? getName(payload.orderId) : undefined
    const answer =
      key === undefined ? `${result?.left} left` : result?.sold ? 'confirmed' : 'sold out'
    return {
      ...request,
      key,
      text: key === undefined ? 'read stock' : `${key}: buy`,
      reply: `${key ?? 'stock'}: ${call.failed ? 'error' : answer}`,
      tone: call.failed || result?.sold ? request.tone : 'context',
      // A node that returns an error refuses deliberately.
      outcome:
        outcome === 'failed'
          ? 'rejected'
          : call.failed
            ? 'failed'
            : wrong.has(endEvent)
              ? 'wrong'
              : undefined,
    }
  })
  const label = `of ${stock} lamps sold`
  return {
    holders: listHolders(run, 'buy'),
    clients: nodes.map(({ client }) => client),
    rows: inserts.flatMap(({ event, holder, id, origin }) => {
      const row = {
        event,
        holder,
        key: getName(id),
        text: `sold in the ${origin.from}`,
        tone: origin.tone,
      }
      if (!oversold.has(id)) return [row]
      // A replica learns of the excess only when it holds more sales than lamps.
      const excess = inserts.find((other) => other.holder === holder && other.size > stock)
      if (excess === undefined) return [row]
      return [
        row,
        {
          ...row,
          event: Math.max(event, excess.event),
          text: 'has no lamp',
          state: 'wrong' as const,
        },
      ]
    }),
    summaries: [
      ...nodes.map(({ name }) => summarize(0, name, stock)),
      ...inserts.map(({ event, holder, size }) => summarize(event, holder, stock - size)),
    ],
    transfers: listTransfers(run, 'sales', getName),
    requests,
    totals: [0, ...sales.map(({ endEvent }) => endEvent)].map((event, value) => ({
      event,
      value,
      label,
      isFailure: value > stock,
    })),
  }
}

function describeLikes(run: ViewRun): ReplicasData {
  const getName = createNames(run, 'like', 'like')
  const inserts = listInserts(run, 'likes')
  const stale = listEvents(findStaleCounts(run))
  const calls = listRequests(run, 'like', 'likes')
  const failures = calls.filter(({ failed }) => failed).map(({ lastEvent }) => lastEvent)
  return {
    holders: listHolders(run, 'like'),
    clients: nodes.map(({ client }) => client),
    rows: inserts.map(({ event, holder, id, origin }) => ({
      event,
      holder,
      key: getName(id),
      text: `accepted in the ${origin.from}`,
      tone: origin.tone,
    })),
    summaries: [...nodes.map(({ name }) => ({ event: 0, holder: name, size: 0 })), ...inserts].map(
      ({ event, holder, size }) => ({ event, holder, text: count(size, 'like') }),
    ),
    transfers: listTransfers(run, 'likes', getName),
    requests: calls.map((call) => {
      const isStale = stale.has(call.endEvent)
      const isRead = call.method === 'likes'
      const answer = isRead
        ? `${count(call.result?.count ?? 0, 'like')}${isStale ? ', stale' : ''}`
        : 'like confirmed'
      return {
        ...describeRequest(call),
        text: isRead ? 'read count' : 'like',
        reply: call.failed ? 'error' : answer,
        outcome: call.failed ? 'failed' : undefined,
        ...(isStale && { tone: 'context' as const }),
      }
    }),
    annotations: [0, ...calls.map(({ lastEvent }) => lastEvent)].map((event) => {
      const [reads, errors] = [[...stale], failures].map(
        (events) => events.filter((other) => other! <= event).length,
      )
      const text = `Visitors have received ${count(reads!, 'stale count')} (gray) and ${count(errors!, 'error')}.`
      return { event, text }
    }),
    totals: [0, ...failures.sort((a, b) => a - b)].map((event, value) => ({
      event,
      value,
      label: value === 1 ? 'error' : 'errors',
      isFailure: value > 0,
    })),
  }
}

function captionLastLamp(run: ViewRun, asked: string, answered: string, healed: string) {
  const [, ben, cleo] = run.requests('buy')
  return [
    { event: 0, text: 'Ana buys one of two lamps, and the west node copies the sale to the east.' },
    {
      event: run.events('partition')[0]!.event,
      text: 'Both nodes still run, but they cannot reach each other.',
    },
    { event: ben!.endEvent, text: 'Ben buys the last lamp, but that sale cannot reach the east.' },
    { event: cleo!.event, text: asked },
    { event: cleo!.endEvent, text: answered },
    { event: listInserts(run, 'sales').at(-1)!.event, text: healed },
  ]
}

export default [
  {
    kind: 'replicas',
    title: 'Stock',
    exceptions: {
      'parameter stock in totals':
        'The stock is the requirement with which the sales are compared.',
      'parameter stock in summaries':
        'The stock is the requirement with which the sales are compared.',
      'parameter stock in operations':
        'The stock is the requirement with which the sales are compared.',
    },

    scenarios: ['last-lamp', 'lamps', 'whole'],
    knob: 'patienceMs',
    knobLabel: 'Timeout',
    variants: { naive: 'Answer locally (AP)', pattern: 'Ask the leader (CP)' },
    data: describeStock,
    captions: {
      'last-lamp/naive': (run) =>
        captionLastLamp(
          run,
          'Cleo orders a lamp, and the east node must decide what to tell her.',
          'The east node sells the last lamp a second time.',
          'The replicas agree again, but three buyers have a confirmation for two lamps.',
        ),
      'last-lamp/pattern': (run) =>
        captionLastLamp(
          run,
          'The east node forwards the order to the leader and waits.',
          'The leader does not respond, so Cleo gets an error instead of a wrong answer.',
          'The shop has sold exactly its two lamps, at the cost of one failed request.',
        ),
    },
  },
  {
    kind: 'replicas',
    title: 'Likes',
    scenarios: ['likes', 'whole'],
    knob: 'cutMs',
    knobLabel: 'Partition',
    variants: { strict: 'Ask the leader (CP)', pattern: 'Answer locally (AP)' },
    data: describeLikes,
  },
] satisfies ViewSpec[]
