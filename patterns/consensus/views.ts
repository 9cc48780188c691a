import type {
  CallView,
  LogEntryChange,
  LogRequest,
  LogsData,
  ReplicaChange,
  ReplicaMessage,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { getMajority, isSameEntry, listStates } from './checks.ts'
import { checkHistory, type Entry, listNodes } from './lab.ts'

const formatName = (node: string) => node.replace('#', ' ')
const formatValue = (key: unknown, value: unknown) => `${String(key).replace('seat/', '')}=${value}`
const formatEntry = ({ command }: Entry) =>
  command ? formatValue(command.key, command.value) : 'no-op'

function listEntries(run: ViewRun): LogEntryChange[] {
  return listStates(run).flatMap(({ event, node, log, previousLog }) => {
    const describe = (entry: Entry, index: number, isRemoved: boolean) => {
      const value = formatEntry(entry)
      return { event, replica: node, index: index + 1, term: entry.term, value, isRemoved }
    }
    return [
      ...previousLog.flatMap((entry, i) => (i < log.length ? [] : describe(entry, i, true))),
      ...log.flatMap((entry, i) => (entry === previousLog[i] ? [] : describe(entry, i, false))),
    ]
  })
}

/** Roles and commit indexes come from `state`, and terms come from the write-ahead logs. */
function listReplicas(run: ViewRun): ReplicaChange[] {
  const reported = run
    .events('state')
    .flatMap(({ event, instance, name, payload }): ReplicaChange[] => {
      const change = { event, replica: instance }
      if (name === 'role' && payload)
        return [{ ...change, role: String(payload), isLeader: payload === 'leader' }]
      return name === 'committed' && payload ? [{ ...change, committed: Number(payload) }] : []
    })
  const mark = (kind: string, change: Partial<ReplicaChange>) =>
    run
      .events(kind)
      .filter(({ instance }) => instance.startsWith('node#'))
      .map(({ event, instance }) => ({ event, replica: instance, ...change }))
  return [
    ...listNodes(run.knobs).map((replica) => ({ event: 0, replica, term: 0, detail: '' })),
    ...reported,
    ...listTerms(run),
    ...listVotes(run),
    ...mark('crash', { isLeader: false }),
    // A restarted node has to learn the commit index again.
    ...mark('restart', { committed: 0 }),
  ]
}

function listTerms(run: ViewRun): ReplicaChange[] {
  const terms = new Map<string, number>()
  return listStates(run).flatMap(({ event, node, term, votedFor }) => {
    if ((terms.get(node) ?? 0) === term) return []
    terms.set(node, term)
    return { event, replica: node, term, detail: votedFor === node ? 'voted for itself' : '' }
  })
}

/** Lists the votes that nodes granted, whether or not they stored them. */
function listVotes(run: ViewRun): ReplicaChange[] {
  const given = new Map<string, Set<string>>()
  const received = new Map<string, Set<string>>()
  const add = (votes: typeof given, key: string, node: string) =>
    votes.set(key, (votes.get(key) ?? new Set<string>()).add(node)).get(key)!
  const getTerm = (node: string, event: number) =>
    listStates(run).findLast((state) => state.node === node && state.event <= event)?.term
  const grants = run.visits('node').filter(({ call }) => call.result?.granted === true)
  return grants
    .toSorted((a, b) => a.call.endEvent - b.call.endEvent)
    .flatMap(({ call: { from, to, payload, endEvent }, endEvent: replyEvent = endEvent }) => {
      const candidates = [...add(given, `${to} ${payload.term}`, from)]
      const count = add(received, `${from} ${payload.term}`, to).size + 1
      const choice =
        candidates.length > 1
          ? candidates.map((name) => name.replace('node#', '')).join(' and ')
          : formatName(from)
      return [
        { event: replyEvent, replica: to, detail: `voted for ${choice}` },
        { event: endEvent, replica: from, detail: `${count} of ${run.knobs.nodes} votes` },
      ].filter(({ event, replica }) => getTerm(replica, event) === payload.term)
    })
}

/** Returns the texts of a call and its response. Heartbeats have none. */
function describeCall({ method, payload, result }: CallView): (string | undefined)[] {
  if (method === 'requestVote') return ['vote?', result?.granted ? 'yes' : 'no']
  if (method !== 'appendEntries') return []
  const entries: Entry[] = payload?.entries ?? []
  if (entries.length === 0) return []
  const content = entries.length > 1 ? `${entries.length} entries` : formatEntry(entries[0]!)
  return [content, result?.success ? 'stored' : 'refused']
}

function listMessages(run: ViewRun): ReplicaMessage[] {
  const visits = new Map(run.visits('node').map((visit) => [visit.call.event, visit]))
  const labeled = new Set<string>()
  return run.calls('node').flatMap((call) => {
    const { event, from, to, payload, result } = call
    if (!from.startsWith('node#')) return []
    const visit = visits.get(event)
    // A leader repeats entries until they are acknowledged. Only the first attempt has a text, and
    // so does the first one that gets through.
    const texts = describeCall(call)
    const key = `${from} ${to} ${payload?.term} ${payload?.prevIndex} ${texts[0]} ${call.failed}`
    const [text, replyText] = labeled.has(key) ? [] : texts
    labeled.add(key)
    const request = { event, from, to, endEvent: visit?.event, text, term: payload?.term }
    if (visit?.endEvent === undefined || call.outcome !== 'ok') return [request]
    const times = { event: visit.endEvent, endEvent: call.endEvent }
    return [request, { ...times, from: to, to: from, text: replyText, term: result?.term }]
  })
}

const isStored = ({ method, outcome, result }: CallView) =>
  method === 'put' && outcome === 'ok' && result?.stored !== false

/** A read is stale if a later write to its key was confirmed before the read began. */
function isStale(read: CallView, requests: readonly CallView[]): boolean {
  const writes = requests.filter((call) => isStored(call) && call.payload.key === read.payload.key)
  const value = read.result?.value ?? null
  const source = writes.findLast(({ payload }) => payload.value === value)
  const writtenEvent = value === null ? 0 : (source?.endEvent ?? Infinity)
  return writes.some(({ event, endEvent }) => writtenEvent < event && endEvent < read.event)
}

function listRequests(run: ViewRun): LogRequest[] {
  const requests = run.requests().filter(({ from }) => from !== 'operator')
  const getOutcome = (call: CallView): LogRequest['outcome'] => {
    if (call.failed) return 'failed'
    if (call.method === 'get' && isStale(call, requests)) return 'stale'
    if (run.failures.some(({ check, event }) => check === 'one-buyer' && event === call.endEvent))
      return 'wrong'
    return call.result?.stored === false ? 'rejected' : 'ok'
  }
  return requests.map((call) => {
    const { event, endEvent, to, payload, result } = call
    const isRead = call.method === 'get'
    const outcome = getOutcome(call)
    const value =
      isRead && call.failed
        ? String(payload.key)
        : formatValue(payload.key, (isRead ? result : payload)?.value)
    return { event, replica: to, isRead, value, ...(endEvent > 0 && { endEvent, outcome }) }
  })
}

function describeLogs(run: ViewRun): LogsData {
  const replicas = listReplicas(run)
  const omissions = (['role', 'committed'] as const)
    .filter((name) => !replicas.some((change) => change[name]))
    .map((name) => `No node set state.${name}, so the figure cannot show it.`)
  return {
    entries: listEntries(run),
    replicas,
    majority: getMajority(run),
    messages: listMessages(run),
    requests: listRequests(run),
    omissions,
  }
}

const at = (event: number, text: string) => ({ event, text })
const findFault = (run: ViewRun, kind: string, nth = 1) =>
  run.events(kind).filter(({ atMs }) => atMs > 0)[nth - 1]!.event
const findState = (run: ViewRun, name: string, value: unknown, nth = 1) =>
  run.events('state').filter((item) => item.name === name && item.payload === value)[nth - 1]!.event
const findWrite = (run: ViewRun, nth: number) =>
  run.requests().filter(({ method }) => method === 'put')[nth - 1]!
const findErasure = (run: ViewRun) =>
  listStates(run).find(({ log, previousLog }) =>
    previousLog.some((entry, index) => !isSameEntry(entry, log[index])),
  )!.event
const findFailure = (run: ViewRun, id: string) =>
  run.failures.find(({ check }) => check === id)!.event

const opening = at(0, 'Three nodes keep one log each. They elect node 1 as their leader.')
const describeIsolation = (run: ViewRun) =>
  at(
    findFault(run, 'partition'),
    'Node 1 can no longer reach its followers, but clients can reach it.',
  )
const describeVoterCrash = (run: ViewRun) => [
  at(0, 'Node 2 votes for node 1 in term 1. Node 3 cannot reach node 1.'),
  at(findFault(run, 'crash'), 'Node 2 crashes after it has voted for node 1.'),
  at(findFault(run, 'restart'), 'Node 2 restarts, and it is still in term 1.'),
]

export default [
  {
    kind: 'logs',
    title: 'Raft logs',
    scenarios: ['two-writes', 'minority-write', 'leader-crash', 'old-entry', 'seats', 'elections'],
    knob: 'nodes',
    variants: { 'early-confirm': 'Confirm immediately', pattern: 'Wait for a majority' },
    data: describeLogs,
    captions: {
      'two-writes/pattern': (run) => [
        opening,
        at(findWrite(run, 1).event, 'A client sends the write x=1 to the leader.'),
        at(
          findState(run, 'entries', 2),
          'The leader appends x=1 to its log and sends it to both followers.',
        ),
        at(findState(run, 'committed', 2), 'A majority has stored x=1, so the leader commits it.'),
        at(findWrite(run, 1).endEvent, 'The entry is committed, so the leader confirms the write.'),
        at(
          findFault(run, 'crash'),
          'The leader has crashed, so the followers receive no more messages.',
        ),
        at(
          findState(run, 'role', 'candidate', 2),
          'A follower begins term 2 and asks the other nodes for their votes.',
        ),
        at(
          findState(run, 'role', 'leader', 2),
          'Two of three votes elect a new leader, whose log already contains x=1.',
        ),
        at(
          findWrite(run, 2).endEvent,
          'Two nodes are still a majority, so the cluster confirms y=2 without node 1.',
        ),
      ],
      'minority-write/pattern': (run) => [
        opening,
        describeIsolation(run),
        at(findWrite(run, 2).event, 'Node 1 receives the write x=2 during the partition.'),
        at(
          findWrite(run, 2).endEvent,
          'No other node has stored x=2, so node 1 cannot commit it and returns an error.',
        ),
        at(
          findState(run, 'committed', 4),
          'Two nodes act as the leader, but only the one with a majority can commit.',
        ),
        at(findErasure(run), 'The new leader’s entries replace x=2, which was never confirmed.'),
      ],
      'minority-write/early-confirm': (run) => [
        opening,
        describeIsolation(run),
        at(findWrite(run, 2).endEvent, 'Node 1 confirms x=2, although no other node has a copy.'),
        at(findErasure(run), 'The new leader’s entries replace x=2, so a confirmed write is lost.'),
      ],
      'minority-write/pattern?nodes=5': (run) => [
        at(
          findWrite(run, 2).endEvent,
          'Two of five nodes store x=2. That is not a majority, so the write fails.',
        ),
        at(findErasure(run), 'The new leader’s entries replace x=2, which was never confirmed.'),
      ],
      'leader-crash/pattern': (run) => [
        opening,
        at(findFault(run, 'crash'), 'The leader has crashed, so its heartbeats stop.'),
        at(
          findState(run, 'role', 'candidate', 2),
          'A follower’s election timeout expires, so it becomes a candidate in term 2.',
        ),
        at(
          findState(run, 'role', 'leader', 2),
          'A new leader is elected. The requests since the crash have failed.',
        ),
        at(findFault(run, 'restart'), 'Node 1 restarts as a follower and catches up.'),
      ],
      'old-entry/pattern': (run) => [
        opening,
        at(findWrite(run, 1).event, 'Node 1 appends four writes while both followers are down.'),
        at(
          findState(run, 'role', 'leader', 2),
          'Node 3 wins term 2, but it crashes before it sends its no-op.',
        ),
        at(
          findState(run, 'role', 'leader', 3),
          'Node 1 wins term 3 and copies its four old entries to node 2.',
        ),
        at(
          findFault(run, 'crash', 5),
          'The four writes are on two of three nodes, but they are not committed.',
        ),
        at(
          findState(run, 'role', 'leader', 4),
          'Node 3 wins term 4, because its log ends in a later term than that of node 2.',
        ),
        at(findErasure(run), 'Node 3 overwrites four entries that a majority had stored.'),
      ],
    },
  },
  {
    kind: 'logs',
    title: 'Logs and reads',
    scenarios: ['isolated-leader', 'steady'],
    knob: 'nodes',
    variants: { naive: 'Local reads', pattern: 'Confirmed reads' },
    data: describeLogs,
    captions: {
      'isolated-leader/naive': (run) => [
        opening,
        describeIsolation(run),
        at(
          findFailure(run, 'linearizable'),
          'The old leader returns a value that the new leader has already replaced.',
        ),
      ],
      'isolated-leader/pattern': (run) => [
        opening,
        describeIsolation(run),
        at(
          findState(run, 'role', 'leader', 2),
          'No majority confirms the old leader, so its reads fail instead of returning old values.',
        ),
        at(
          findErasure(run),
          'The old leader becomes a follower and discards its uncommitted entries.',
        ),
      ],
    },
  },
  {
    kind: 'logs',
    title: 'Logs and votes',
    scenarios: ['voter-restart'],
    variants: { 'volatile-vote': 'Votes in memory', pattern: 'Durable votes' },
    data: describeLogs,
    captions: {
      'voter-restart/volatile-vote': (run) => [
        ...describeVoterCrash(run),
        at(
          findState(run, 'role', 'leader', 2),
          'Node 2 has voted twice, so term 1 has two leaders.',
        ),
      ],
      'voter-restart/pattern': (run) => [
        ...describeVoterCrash(run),
        at(
          findState(run, 'role', 'candidate', 2),
          'Node 2 has stored its vote for node 1, so it refuses node 3.',
        ),
      ],
    },
  },
  { kind: 'history', title: 'History of reads and writes', data: checkHistory },
] satisfies ViewSpec[]
