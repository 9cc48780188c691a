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

export const requestRules: RequestRules = {
  append: {
    isValid: ({ body }) => typeof body.id === 'string' && typeof body.viewer === 'string',
    identify: ({ body }) => body.id,
  },
}

interface StoredClick {
  position: number
  id: string
  viewer: string
}

interface Outage {
  instance: string
  fromMs: number
  untilMs: number
}

export const maxLagMs = 400

const listClicks = (run: Run): readonly StoredClick[] => run.table('dataset', 'clicks')
const listAppends = (run: Run): readonly CallView[] => run.calls('dataset', 'append')
export const listPublications = (run: Run): readonly CallView[] => run.calls('serving', 'publish')
const isOk = ({ outcome }: CallView): boolean => outcome === 'ok'

/** Returns the successful queries. A missing response is left to `findInvalidResponse`. */
export const listResponses = (run: Run): CallView[] =>
  run.calls('serving', 'views').filter((query) => isOk(query) && query.result)

/** Returns the viewers in a range of positions, without bots. */
export function listViewers(run: Run, after: number, through: number): string[] {
  const counts = new Map<string, number>()
  for (const { position, viewer } of listClicks(run))
    if (position > after && position <= through) counts.set(viewer, (counts.get(viewer) ?? 0) + 1)
  return [...counts].filter(([, count]) => count <= run.knobs.maxClicks).map(([viewer]) => viewer)
}

export const countExactViews = (run: Run, through: number): number =>
  listViewers(run, 0, through).length

/** Returns the highest position that the dataset had acknowledged at a time. */
export function findAcknowledgedPosition(run: Run, atMs: number): number {
  const appends = listAppends(run).filter((append) => isOk(append) && append.endMs! <= atMs)
  const ids = new Set(appends.map(({ payload }) => payload.id))
  return listClicks(run).findLast(({ id }) => ids.has(id))?.position ?? 0
}

/** Returns how many genuine viewers are missing from a response that claims to include them. */
export function countMissingViews(
  run: Run,
  { result: { views, cutoff, through } }: CallView,
): number {
  const recent = listViewers(run, cutoff, through)
  const earlier = new Set(listClicks(run).flatMap((c) => (c.position <= cutoff ? c.viewer : [])))
  const added = recent.filter((viewer) => !earlier.has(viewer)).length
  return Math.max(0, countExactViews(run, cutoff) + added - views)
}

/** Returns the first response for which `describe` reports a problem. */
export function findResponse(
  run: Run,
  describe: (query: CallView) => string | false,
): Witness | undefined {
  for (const query of listResponses(run)) {
    const because = describe(query)
    if (because) return { event: query.endEvent, because }
  }
  return undefined
}

function findInvalidResponse(run: Run): Witness | undefined {
  const empty = run.calls('serving', 'views').find((query) => isOk(query) && !query.result)
  if (empty) return { event: empty.endEvent, because: 'the response is empty; expected a count' }
  const publications = listPublications(run)
  return findResponse(run, ({ result, sentMs, endMs }) => {
    const { views, cutoff, through, degraded } = result
    if (![views, cutoff, through].every(Number.isInteger) || typeof degraded !== 'boolean')
      return `the response is ${JSON.stringify(result)}; expected views, cutoff, through, and degraded`
    const sent = publications.filter((publication) => publication.sentMs <= endMs!)
    if (cutoff !== 0 && !sent.some(({ payload }) => payload.cutoff === cutoff))
      return `the response has cutoff ${cutoff}; expected the cutoff of a published batch view`
    const newer = sent.find((p) => isOk(p) && p.endMs! < sentMs && p.payload.cutoff > cutoff)
    if (newer) return `the response has cutoff ${cutoff}; expected at least ${newer.payload.cutoff}`
    const last = degraded ? cutoff : listAppends(run).filter((a) => a.sentMs <= endMs!).length
    return (
      (through < cutoff || through > last) &&
      `the response includes position ${through}; expected ${cutoff} to ${last}`
    )
  })
}

/** Returns the periods in which an instance or a database was down or paused. */
export function listOutages(run: Run): Outage[] {
  const listPeriods = (begin: string, end: string): Outage[] =>
    run.events(begin).map(({ instance, atMs }) => {
      const recovery = run.events(end).find((e) => e.instance === instance && e.atMs >= atMs)
      return { instance, fromMs: atMs, untilMs: recovery?.atMs ?? run.endMs }
    })
  return [...listPeriods('crash', 'restart'), ...listPeriods('pause', 'unpause')]
}

/** Returns whether a crash or a pause overlaps a query or the 700 ms before it. */
const isNearOutage = (run: Run, { sentMs, endMs }: CallView): boolean =>
  listOutages(run).some(({ fromMs, untilMs }) => fromMs <= endMs! && sentMs <= untilMs + 700)

const listJobDurationsMs = (run: Run): number[] => {
  const starts = run.calls('dataset', 'head')
  return listPublications(run).map(
    ({ sentMs }) => sentMs - (starts.findLast((start) => start.sentMs < sentMs)?.sentMs ?? 0),
  )
}

const hasJobDuringTraffic = (run: Run): boolean => run.knobs.batchMs <= 1_500

export default [
  always(
    'every viewer is counted by the batch layer or the speed layer',
    (run) =>
      findResponse(run, (query) => {
        const missing = countMissingViews(run, query)
        const { views, cutoff, through } = query.result
        return (
          missing > 0 &&
          `the count through position ${through} is ${views}; expected at least ${views + missing}, because the batch view has ${countExactViews(run, cutoff)} viewers up to cutoff ${cutoff} and the others came later`
        )
      }),
    { id: 'watched-two-numbers', role: 'invariant' },
  ),

  always(
    'no click is counted by both the batch layer and the speed layer',
    (run) =>
      findResponse(run, ({ result: { views, cutoff, through } }) => {
        const limit = countExactViews(run, cutoff) + through - cutoff
        return (
          views > limit &&
          `the count through position ${through} is ${views}; expected at most ${limit}`
        )
      }),
    { id: 'nothing-both-numbers', role: 'invariant' },
  ),

  always(
    'the speed layer deletes the clicks that have expired',
    (run) => {
      const [progress] = run.table('speed', 'progress')
      const kept = run
        .table('speed', 'recent_clicks')
        .filter(({ position }) => position <= progress?.expired)
      if (kept.length === 0) return undefined
      return {
        because: `it still stores ${kept.length} of the clicks up to position ${progress.expired}; expected 0`,
      }
    },
    { id: 'expired-clicks-are-deleted', role: 'performance' },
  ),

  always('every response uses the latest batch view and valid positions', findInvalidResponse, {
    id: 'responses-are-valid',
    role: 'invariant',
  }),

  always(
    'every acknowledged click is stored, and positions have no gaps',
    (run) => {
      const clicks = listClicks(run)
      const gap = clicks.findIndex(({ position }, index) => position !== index + 1)
      if (gap >= 0) return { because: `position ${gap + 1} has 0 clicks; expected 1` }
      return listAppends(run)
        .filter(isOk)
        .flatMap(({ event, payload: { id, viewer } }) =>
          clicks.some((click) => click.id === id && click.viewer === viewer)
            ? []
            : {
                event,
                because: `${id} was acknowledged, but it has 0 rows; expected 1`,
                subject: id,
              },
        )
    },
    { id: 'clicks-are-stored', role: 'invariant', cannotJudge: ['repeats'] },
  ),

  always(
    'every batch view is exact for its cutoff',
    (run) =>
      listPublications(run).flatMap(({ event, payload: { views, cutoff } }) => {
        const expected = countExactViews(run, cutoff)
        const because = `the batch view for cutoff ${cutoff} is ${views}; expected ${expected}`
        return views === expected ? [] : { event, because, subject: `cutoff ${cutoff}` }
      }),
    { id: 'batch-views-are-exact', role: 'invariant' },
  ),

  eventually(
    'a batch view includes the whole master dataset',
    (run) => {
      const cutoffs = listPublications(run).flatMap((p) => (isOk(p) ? p.payload.cutoff : []))
      const [actual, expected] = [Math.max(0, ...cutoffs), listClicks(run).length]
      if (actual === expected) return undefined
      return { because: `the highest published cutoff is ${actual}; expected ${expected}` }
    },
    { id: 'batch-catches-up', role: 'invariant' },
  ),

  eventually(
    'the last response equals the exact number of viewers',
    (run) => {
      const last = listResponses(run).at(-1)
      const expected = countExactViews(run, Infinity)
      if (last?.result.views === expected) return undefined
      const because = `the last count is ${last?.result.views ?? 'missing'}; expected ${expected}`
      return { event: last?.endEvent, because }
    },
    { id: 'nobody-clicks-any-more', role: 'demonstration' },
  ),

  always(
    `outside an outage, responses include every click that is ${maxLagMs} ms old`,
    (run) =>
      findResponse(run, (query) => {
        if (isNearOutage(run, query)) return false
        const { through, degraded } = query.result
        if (degraded) return 'the response is degraded without an outage; expected a merged count'
        const expected = findAcknowledgedPosition(run, query.sentMs - maxLagMs)
        return (
          through < expected && `the response ends at position ${through}; expected ${expected}`
        )
      }),
    { id: 'responses-are-fresh', role: 'performance' },
  ),

  always(
    'requests succeed even while the speed layer is down',
    (run) => {
      const failed = run.requests().filter((request) => !isOk(request))
      const because = `the number of failed requests is ${failed.length}; expected 0`
      return (
        failed[0] && {
          event: failed[0].event,
          because,
          requirement: 'queries-succeed',
        }
      )
    },
    {
      id: 'requests-succeed',
      role: 'performance',
      when: (run) => run.events('crash').every(({ instance }) => instance.endsWith('speed')),
    },
  ),

  sometimes(
    'the count falls when a batch job removes bots and reloads',
    (run) => {
      const responses = listResponses(run)
      return responses.slice(1).flatMap(({ endEvent, result }, index) => {
        const previous = responses[index]!.result
        if (result.cutoff <= previous.cutoff || result.views >= previous.views) return []
        const because = `the count fell from ${previous.views} to ${result.views}`
        return { event: endEvent, because }
      })
    },
    {
      id: 'number-falls-because-false',
      role: 'demonstration',
      scenarios: ['night'],
      never: 'The count never fell after a batch job',
    },
  ),

  sometimes(
    'a batch job restores the count while the speed layer is down',
    (run) => {
      const degraded = listResponses(run).filter(({ result }) => result.degraded)
      const [first, exact] = [degraded[0]?.result.views, countExactViews(run, Infinity)]
      const restored = degraded.find(({ result }) => result.views === exact && first < exact)
      const because = `the degraded count rose from ${first} to the exact count of ${exact}`
      return restored && { event: restored.endEvent, because }
    },
    {
      id: 'only-speed-layer-knew',
      role: 'demonstration',
      scenarios: ['speed-dies'],
      // With a longer schedule, the speed layer returns before the next job finishes.
      when: ({ knobs }) => knobs.batchMs === 1_500 && knobs.clickMs <= 15,
      never: 'No batch job restored the count while the speed layer was down',
    },
  ),

  sometimes(
    'a batch job takes longer as the master dataset grows',
    (run) => {
      const durations = listJobDurationsMs(run).map(Math.round)
      const [first = 0, last = 0] = [durations[0], durations.at(-1)]
      const because = `the first job took ${first} ms, and the last job took ${last} ms`
      return last > first * 1.2
        ? { event: listPublications(run).at(-1)?.event, because }
        : undefined
    },
    {
      id: 'jobs-grow-with-history',
      role: 'demonstration',
      when: hasJobDuringTraffic,
      never: 'The batch jobs did not take longer as the master dataset grew',
    },
  ),

  compare('clearing the real-time view loses views, but expiring it by cutoff does not', {
    id: 'cutoff-loses-no-views',
    runs: { naive: { variant: 'naive' }, cutoff: {} },
    measure: (run) => Math.max(...listResponses(run).map((q) => countMissingViews(run, q))),
    unit: 'missing views',
    holds: ({ naive, cutoff }) => naive >= 5 && cutoff === 0,
  }),
]
