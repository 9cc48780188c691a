import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isUserId = (user: number): boolean => Number.isInteger(user) && user >= 1 && user < 2 ** 31

export const requestRules: RequestRules = {
  rename: { isValid: ({ body }) => isUserId(body.user) && typeof body.name === 'string' },
  profile: { isValid: ({ body }) => isUserId(body.user) },
}

export const replicas = 5
const userCount = 100

/** The last release is the one that contains the defect, if there is one. */
export const getLastRelease = (run: Run) => `v${run.knobs.releases + 1}`

/** A database outage fails requests and causes a rollback, even if the release is good. */
export const hasDatabaseOutage = (run: Run) =>
  run.events('crash').some(({ instance }) => !/^(shop#|deployer)/.test(instance))
export const isGoodRelease = (run: Run) => run.knobs.bug === 0 && !hasDatabaseOutage(run)
export const failsImmediately = (run: Run) => run.knobs.bug === 100 && run.knobs.bugAfterMs === 0
const listFailed = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

interface Replica {
  version: string
  status: 'starting' | 'serving' | 'crashed' | 'draining'
}

/** Replays the platform's events and returns the shop's instances after each one. */
export function listFleetChanges(run: Run) {
  const fleet = new Map<string, Replica>()
  for (let n = 1; n <= replicas; n++) fleet.set(`shop#${n}`, { version: 'v1', status: 'serving' })
  const initial = { event: 0, atMs: 0, kind: 'initial', actor: '', fleet: new Map(fleet) }
  const events = ['launch', 'restart', 'crash', 'drain', 'stop']
    .flatMap((kind) => run.events(kind))
    .sort((a, b) => a.event - b.event)
  const changes = events.flatMap(({ event, atMs, kind, instance, peer, payload }) => {
    const name = kind === 'launch' || kind === 'drain' ? peer : instance
    const version = kind === 'launch' ? (payload?.version ?? 'v1') : fleet.get(name)?.version
    if (!name.startsWith('shop#') || version === undefined) return []
    const wasDraining = fleet.get(name)?.status === 'draining'
    if (kind === 'stop' || (kind === 'crash' && wasDraining)) fleet.delete(name)
    else if (kind === 'launch') fleet.set(name, { version, status: 'starting' })
    else if (kind === 'drain') fleet.set(name, { version, status: 'draining' })
    else fleet.set(name, { version, status: kind === 'crash' ? 'crashed' : 'serving' })
    return [{ event, atMs, kind, actor: instance, fleet: new Map(fleet) }]
  })
  return [initial, ...changes]
}

export const countWithStatus = (fleet: Map<string, Replica>, ...statuses: Replica['status'][]) =>
  [...fleet.values()].filter(({ status }) => statuses.includes(status)).length

export const listFinalVersions = (run: Run) =>
  [...listFleetChanges(run).at(-1)!.fleet.values()].map(({ version }) => version).sort()

export const listLaunches = (run: Run, version: string) =>
  run.events('launch').filter(({ payload }) => payload?.version === version)

/** Returns the version of the instance that a request was sent to. */
export const getVersion = (run: Run, { to, event }: CallView): string =>
  run.events('launch').findLast((launch) => launch.peer === to && launch.event < event)?.payload
    ?.version ?? 'v1'

export const listRenames = (run: Run, user: number) =>
  run.requests().filter(({ method, payload }) => method === 'rename' && payload.user === user)

/** Returns the names that a read may return. Concurrent and failed renames may have applied. */
export function listValidNames(
  run: Run,
  user: number,
  fromMs: number,
  toMs: number,
): (string | null)[] {
  if (user > userCount) return [null]
  const renames = listRenames(run, user).filter(({ sentMs }) => sentMs <= toMs)
  const confirmed = renames.filter(({ outcome, endMs }) => outcome === 'ok' && endMs! < fromMs)
  const isOverwritten = ({ outcome, endMs }: CallView) =>
    outcome === 'ok' && confirmed.some(({ sentMs }) => sentMs > endMs!)
  const names = renames.filter((call) => !isOverwritten(call)).map(({ payload }) => payload.name)
  return confirmed.length === 0 ? [`user ${user}`, ...names] : names
}

export const listStaleReads = (run: Run): Witness[] =>
  run.requests().flatMap((call) => {
    if (call.method !== 'profile' || call.outcome !== 'ok') return []
    const valid = listValidNames(run, call.payload.user, call.sentMs, call.endMs!)
    if (valid.includes(call.result?.name)) return []
    const kind = call.payload.user > userCount ? 'name' : 'stale name'
    const because = `${call.to} (${getVersion(run, call)}) returned the ${kind} \`${call.result?.name}\` for user ${call.payload.user}. Expected \`${valid.map(String).join('` or `')}\`.`
    return [
      {
        event: call.endEvent,
        because,
        subject: [`user ${call.payload.user}`, call.result?.name, ...valid, call.to],
      },
    ]
  })

/** Compares a column of the final table with the renames that the clients sent. */
export function findWrongRow(
  run: Run,
  column: string,
  applies = (_user: number) => true,
): Witness | undefined {
  const rows = new Map(run.table('shop', 'users').map((row) => [row.id, row]))
  for (let user = 1; user <= userCount; user++) {
    const valid = listValidNames(run, user, run.endMs, run.endMs)
    const stored = rows.get(user)?.[column]
    if (!applies(user) || valid.includes(stored)) continue
    return {
      because: `The column \`${column}\` of user ${user} holds \`${stored ?? 'no value'}\`. Expected \`${valid.join('` or `')}\`.`,
      subject: [`user ${user}`, ...valid, stored],
      highlights: [column],
    }
  }
  return undefined
}

function findOtherVersion(run: Run, expected: string | undefined): Witness | undefined {
  const versions = listFinalVersions(run)
  if (versions.length === replicas && versions.every((item) => item === expected)) return undefined
  return {
    because: `At the end, the instances run ${versions.join(', ')}. Expected five instances of ${expected}.`,
    requirement: expected === 'v1' ? 'rolls-back' : undefined,
  }
}

export default [
  always(
    'No request fails because of a missing column',
    (run) =>
      listFailed(run)
        .filter(({ error }) => /column .* does not exist/.test(error ?? ''))
        .map((call) => ({
          event: call.endEvent,
          because: `${call.to} (${getVersion(run, call)}) failed a request: ${call.error}. Expected a schema that supports every running version.`,
          highlights: [/column "(\w+)"/.exec(call.error ?? '')?.[1]],
          subject: call.to,
        })),
    { id: 'compatible-schema', role: 'invariant' },
  ),

  always('A profile read returns the last confirmed name', listStaleReads, {
    id: 'no-stale-reads',
    role: 'invariant',
  }),

  always(
    'No request fails during the rollout of a good release',
    (run) => {
      const failed = listFailed(run)
      const [first] = failed
      if (!first) return undefined
      return {
        event: first.outcome === 'pending' ? first.event : first.endEvent,
        ...evidence.count('Failed requests', failed, { atMost: 0 }),
        because: `${failed.length} of ${run.requests().length} requests failed, the first with "${first.error ?? first.outcome}". Expected no failures.`,
      }
    },
    { id: 'zero-downtime', role: 'performance', when: isGoodRelease },
  ),

  always(
    'A successful rename reports whether the user exists',
    (run) =>
      run
        .requests()
        .filter(({ method, outcome }) => method === 'rename' && outcome === 'ok')
        .filter(({ payload, result }) => result?.updated !== payload.user <= userCount)
        .map(({ endEvent, payload, result }) => ({
          event: endEvent,
          because: `A rename of user ${payload.user} returned \`${JSON.stringify(result)}\`. Expected \`{"updated":${payload.user <= userCount}}\`.`,
        })),
    { id: 'rename-response', role: 'invariant' },
  ),

  eventually(
    'The table holds the last confirmed name of every user',
    // Versions 1 and 2 read the old column, and later versions read the new one.
    (run) => findWrongRow(run, (listFinalVersions(run)[0] ?? 'v1') < 'v3' ? 'name' : 'full_name'),
    { id: 'no-lost-writes', role: 'invariant' },
  ),

  always(
    'The deployer removes at most one batch of instances at a time',
    (run) => {
      const minimum = replicas - run.knobs.batch
      for (const { event, fleet } of listFleetChanges(run)) {
        const deployed = countWithStatus(fleet, 'serving', 'crashed')
        if (deployed >= minimum) continue
        return { event, because: `${deployed} instances remain. Expected at least ${minimum}.` }
      }
      return undefined
    },
    { id: 'minimum-capacity', role: 'invariant' },
  ),

  eventually(
    'Five instances run the same version at the end',
    (run) => findOtherVersion(run, listFinalVersions(run)[0]),
    { id: 'one-version', role: 'invariant' },
  ),

  eventually(
    'Good releases reach every instance',
    (run) => findOtherVersion(run, getLastRelease(run)),
    { id: 'rollout-completes', role: 'demonstration', when: isGoodRelease },
  ),

  eventually(
    'A defective release is rolled back completely',
    (run) => findOtherVersion(run, `v${run.knobs.releases}`),
    {
      id: 'complete-rollback',
      role: 'demonstration',
      when: (run) => run.knobs.bug === 100,
    },
  ),

  always(
    'A release that fails immediately affects only the requests of one batch',
    (run) => {
      const defective = getLastRelease(run)
      const launches = listLaunches(run, defective)
      const { batch } = run.knobs
      if (launches.length > batch) {
        return {
          event: launches[batch]!.event,
          because: `The defective release reached ${launches.length} instances. Expected at most ${batch}.`,
        }
      }
      const other = listFailed(run).find((call) => getVersion(run, call) !== defective)
      return (
        other && {
          event: other.outcome === 'pending' ? other.event : other.endEvent,
          because: `A request to ${other.to} (${getVersion(run, other)}) ended as \`${other.outcome}\`. Expected only ${defective} to fail requests.`,
        }
      )
    },
    { id: 'limited-impact', role: 'performance', when: failsImmediately },
  ),

  sometimes(
    'The old and the new version serve requests at the same time',
    (run) => {
      const versions = run.requests().map((call) => getVersion(run, call))
      const index = versions.findIndex((version, i) => version < (versions[i - 1] ?? ''))
      if (index < 0) return undefined
      return {
        event: run.requests()[index]!.event,
        because: `A request went to ${versions[index]} after one had gone to ${versions[index - 1]}.`,
      }
    },
    {
      id: 'mixed-versions',
      when: isGoodRelease,
      never: 'The old and the new version never served requests at the same time',
    },
  ),

  compare('Renaming the column fails requests, and adding a column does not', {
    id: 'rename-causes-errors',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => listFailed(run).length,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => naive >= 15 && pattern === 0,
  }),

  compare('Reading the new column in the first rollout returns stale names', {
    id: 'early-read-is-stale',
    runs: { early: { variant: 'early' }, pattern: {} },
    measure: (run) => listStaleReads(run).length,
    unit: 'stale reads',
    seeds: 2,
    holds: ({ early, pattern }) => early > 0 && pattern === 0,
  }),
]
