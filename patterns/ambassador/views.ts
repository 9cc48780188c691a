import type {
  CallView,
  SplitData,
  SplitRequest,
  SplitRoute,
  SplitTarget,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { listAttempts, listRequests } from './checks.ts'

const shards = ['shard#1', 'shard#2', 'shard#3']
const namePartition = (index: number, count: number) =>
  count === 2 ? `${index === 0 ? 'even' : 'odd'} IDs` : `entry ${index}`
const byEvent = (a: { event: number }, b: { event: number }) => a.event - b.event

/** Lists the versions of the shard map that an instance records in `state.shardMap`. */
function listMap(run: ViewRun, router: string): SplitRoute[] {
  return run
    .events('state')
    .filter(({ instance, name }) => instance === router && name === 'shardMap')
    .flatMap(({ event, payload }) => {
      const owners = String(payload).split(' ')
      return owners.map((owner, i) => {
        const key = namePartition(i, owners.length)
        return {
          event,
          router,
          key,
          label: `${key} → ${owner.replace('#', ' ')}`,
          targets: [owner],
        }
      })
    })
}

/** Lists the customers that each shard serves, whenever they change. */
function listShards(run: ViewRun): SplitTarget[] {
  const changes = run.hasTable('shard', 'customers') ? run.rowChanges('shard', 'customers') : []
  const customers = new Map(shards.map((name) => [name, new Set<string>()]))
  const describe = (event: number, name: string) => {
    const rows = [...(customers.get(name) ?? [])].sort()
    return { event, name, rows, detail: rows.length > 0 ? 'customer IDs' : 'no customers' }
  }
  const targets = shards.map((name) => describe(0, name))
  for (const { event, owner, op, row } of changes) {
    const ids = customers.get(owner)
    const isActive = op !== 'delete' && !String(row.is_active).startsWith('f')
    if (!ids || ids.has(String(row.id)) === isActive) continue
    ids[isActive ? 'add' : 'delete'](String(row.id))
    const last = targets.findLastIndex(({ name }) => name === owner)
    if (targets[last]!.event === event) targets[last] = describe(event, owner)
    else targets.push(describe(event, owner))
  }
  return targets.sort(byEvent)
}

/** Returns the stamps whose response was the first to count more stamps than purchases. */
function findDoubleStamps(run: ViewRun): Set<CallView> {
  const stamps = listRequests(run).filter(({ method }) => method === 'stamp')
  const excesses = new Map<number, number>()
  const isDouble = ({ payload: { id }, result, endEvent }: CallView) => {
    const purchases = stamps
      .filter(({ payload, event }) => payload.id === id && event < endEvent)
      .map(({ payload, request }) => payload.purchaseId ?? request)
    // A customer starts with as many stamps as the ID.
    const excess = result?.stamps - id - new Set(purchases).size
    if (!(excess > (excesses.get(id) ?? 0))) return false
    excesses.set(id, excess)
    return true
  }
  return new Set(stamps.filter(isDouble))
}

function describeError(
  { outcome, to, payload, endEvent }: CallView,
  targets: readonly SplitTarget[],
): string | undefined {
  if (outcome === 'ok' || outcome === 'pending') return undefined
  const rows = targets.findLast(({ name, event }) => name === to && event < endEvent)?.rows
  return outcome === 'failed' && !rows?.includes(String(payload?.id)) ? 'WrongShard' : outcome
}

function listCalls(run: ViewRun): SplitRequest[] {
  const attemptsByRequest = Map.groupBy(listAttempts(run), ({ request }) => request)
  const targets = listShards(run)
  const doubles = new Set([...findDoubleStamps(run)].map(({ request }) => request))
  return listRequests(run).flatMap((call): SplitRequest[] => {
    const { request, event, endEvent, failed, payload } = call
    const outcome = failed ? 'failed' : doubles.has(request) ? 'wrong' : undefined
    const ending: Partial<SplitRequest> = endEvent < 0 ? {} : { endEvent, outcome }
    const route = namePartition(payload.id % 2, 2)
    const attempts = attemptsByRequest.get(request)
    if (!attempts) return [{ event, route, target: 'no shard', ...ending }]
    return attempts.map((attempt, i) => ({
      event: attempt.event,
      route,
      target: attempt.to,
      previous: attempts[i - 1]?.to,
      error: describeError(attempt, targets),
      ...(i < attempts.length - 1
        ? { endEvent: attempt.lastEvent, outcome: 'retried' }
        : outcome
          ? ending
          : { endEvent: attempt.lastEvent }),
    }))
  })
}

function describePod(run: ViewRun): SplitData {
  const hasProxy = run.calls('ambassador').length > 0
  const holder = hasProxy ? 'ambassador' : 'profile'
  const lookups = run.calls('directory', 'map').filter(({ from }) => from === holder)
  const isEdited = run.isEdited(`${holder}.ts`, 'lib/router.ts', 'lib/shard-map.ts')
  const origin = lookups.length > 0 ? 'Cached shard map' : 'Hard-coded shard map'
  const detail = isEdited ? 'Shard map (edited code)' : origin
  const describeProfile = (text: string) =>
    run.isEdited('profile.ts', 'lib/store-client.ts') || (isEdited && !hasProxy)
      ? 'edited code'
      : text
  const map = listMap(run, holder)
  const losses = run
    .events('crash')
    .filter(({ instance }) => instance === holder)
    .flatMap(({ event }) =>
      [...new Set(map.map(({ key }) => key))].map((key) => ({
        event,
        router: holder,
        key,
        targets: [],
      })),
    )
  return {
    layout: 'pod',
    tally: run.scenario === 'bad-line' ? 'requests failed or counted twice' : 'requests failed',
    directory: { name: 'directory', detail: 'owners' },
    routers: hasProxy
      ? [
          { name: 'profile', title: describeProfile('knows only one address') },
          { name: holder, detail },
        ]
      : [{ name: holder, title: describeProfile('routes and retries its own calls'), detail }],
    routes: [...listMap(run, 'directory'), ...map, ...losses].sort(byEvent),
    messages: lookups
      .filter(({ endEvent }) => endEvent > 0)
      .map(({ endEvent, failed }) => ({ event: endEvent, peer: holder, isFailure: failed })),
    targets: listShards(run),
    requests: listCalls(run).sort(byEvent),
    marks: [
      ...run.calls('directory', 'move').map(({ event }) => ({ event, text: 'Move' })),
      ...run.events('crash').map(({ event }) => ({ event, text: 'Crash' })),
      ...run.events('restart').map(({ event }) => ({ event, text: 'Restart' })),
    ].sort(byEvent),
    omissions:
      map.length > 0
        ? []
        : ["The shard map is not shown. Assign `owners.join(' ')` to `state.shardMap` to show it."],
  }
}

const findMove = (run: ViewRun) => run.calls('directory', 'move')[0]!.event
const findRejection = (run: ViewRun) => listAttempts(run).find(({ failed }) => failed)!.endEvent
const describeMove = (run: ViewRun) => ({
  event: findMove(run),
  text: 'An operator moves the customers with odd IDs to shard 3.',
})

export default [
  {
    kind: 'split',
    title: 'Shard map',
    scenarios: ['shard-moves', 'ambassador-dies'],
    knob: 'afterMove',
    knobLabel: 'Old shard',
    variants: { naive: 'Hard-coded map', pattern: 'Ambassador', library: 'Library' },
    data: describePod,
    captions: {
      'shard-moves/naive': (run) => [
        { event: 0, text: 'The service selects a shard from a map that is part of its code.' },
        describeMove(run),
        {
          event: findRejection(run),
          text: 'The map in the service is out of date, so every retry goes to the same wrong shard.',
        },
      ],
      'shard-moves/pattern': (run) => [
        {
          event: 0,
          text: 'The service sends every call to its ambassador, which selects the shard.',
        },
        describeMove(run),
        {
          event: findRejection(run),
          text: 'Shard 2 rejects a call, so the ambassador reloads the map and retries on shard 3.',
        },
      ],
      'ambassador-dies/pattern': (run) => [
        {
          event: run.events('crash')[0]!.event,
          text: 'While the ambassador is down, the service cannot reach any shard.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Retries',
    scenarios: ['bad-line'],
    knob: 'waitMs',
    knobLabel: 'Timeout',
    captions: {
      'bad-line/repeats-all': (run) => [
        {
          event: 0,
          text: 'The network drops some messages, and the ambassador retries after a timeout.',
        },
        {
          event: [...findDoubleStamps(run)][0]!.endEvent,
          text: 'Only the response was lost, so the retry has added a second stamp for one purchase.',
        },
      ],
    },
    variants: { 'repeats-all': 'Retry every call', pattern: 'Idempotency keys' },
    data: describePod,
  },
] satisfies ViewSpec[]
