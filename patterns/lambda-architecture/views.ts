import type { CallView, TapeLayers, ViewRun, ViewSpec } from 'orrery'
import { countMissingViews, listPublications, listResponses, listViewers } from './checks.ts'

/** A click is valid if it is the first one of a viewer who is not a bot. */
function listClicks(run: ViewRun): TapeLayers['records'] {
  const uncounted = new Set(listViewers(run, 0, Infinity))
  return run
    .rowChanges('dataset', 'clicks')
    .map(({ event, row }) => ({ event, isValid: uncounted.delete(String(row.viewer)) }))
}

/** A job begins when it has its cutoff, and ends with a publication, a crash, or the next job. */
function listJobs(run: ViewRun): TapeLayers['jobs'] {
  const starts = run.calls('dataset', 'head').filter(({ result }) => result?.position > 0)
  return starts.flatMap(({ endEvent: event, result: { position: cutoff } }, index) => {
    const next = starts[index + 1]?.event
    const isDuring = (it: { event: number }) => it.event > event && it.event < (next ?? Infinity)
    const publication = listPublications(run).find((it) => isDuring(it) && !it.failed)
    if (publication) {
      const { cutoff, views: count } = publication.payload
      return {
        event,
        cutoff,
        count,
        resultEvent: publication.event,
        endEvent: publication.endEvent,
      }
    }
    if (!run.calls('dataset', 'scan').some(isDuring)) return []
    return { event, cutoff, endEvent: run.outages('batch').find(isDuring)?.event ?? next }
  })
}

function listRecentClicks(run: ViewRun): TapeLayers['recent'] {
  if (!run.hasTable('speed', 'recent_clicks')) return []
  const rows = new Map<number, TapeLayers['recent'][number]>()
  for (const { event, op, row } of run.rowChanges('speed', 'recent_clicks')) {
    const position = Number(row.position)
    if (op === 'insert') rows.set(position, { event, position })
    if (op === 'delete') rows.get(position)!.removedEvent = event
  }
  return [...rows.values()]
}

/** A failed request has no count to draw. */
const describeFailures = (run: ViewRun) =>
  run
    .requests('views')
    .filter(({ failed, endEvent }) => failed && endEvent > 0)
    .sort((a, b) => a.endEvent - b.endEvent)
    .map(({ endEvent: event }, i) => ({
      event,
      text: `${i + 1} of the requests for the count ${i === 0 ? 'has' : 'have'} failed.`,
      isFailure: true,
    }))

const toCount = (value: unknown) => (Number.isFinite(value) ? (value as number) : null)

/** Returns the count that was published for the cutoff of a response. The first view is empty. */
function findBatchCount(run: ViewRun, { endEvent, result }: CallView): number | null {
  const publication = listPublications(run).findLast(
    ({ event, payload }) => event < endEvent && payload?.cutoff === result.cutoff,
  )
  if (publication) return toCount(publication.payload.views)
  return result.cutoff === 0 ? 0 : null
}

/** Returns the last count that the speed layer returned for a response. */
function findRecentCount(run: ViewRun, response: CallView): number | null {
  const call = run
    .calls('speed', 'count')
    .findLast(({ parent }) => parent?.event === response.event)
  return call && call.endEvent < response.endEvent ? toCount(call.result?.views) : null
}

function describeLayers(run: ViewRun): TapeLayers {
  const jobs = listJobs(run)
  const answers = listResponses(run).map((response) => ({
    event: response.endEvent,
    count: response.result.views,
    batchCount: findBatchCount(run, response),
    recentCount: findRecentCount(run, response),
    isFailure: countMissingViews(run, response) > 0,
  }))
  const records = listClicks(run)
  const exactEvent = jobs.find(({ cutoff }) => cutoff === records.length)?.endEvent
  return {
    layout: 'layers',
    speedInstance: 'speed',
    batchDetail: run.isEdited('batch.ts') ? 'edited code' : undefined,
    speedDetail: run.isEdited('speed.ts') ? 'edited code' : undefined,
    nouns: {
      records: 'clicks',
      result: 'views on the page',
      valid: 'new viewer',
      invalid: 'bot or reload',
    },
    records,
    jobs,
    recent: listRecentClicks(run),
    annotations: describeFailures(run),
    answers,
    period: {
      fromMs: 0,
      toMs: exactEvent === undefined ? run.endMs : run.timeOf(exactEvent) + 400,
    },
    omissions: run.hasTable('speed', 'recent_clicks')
      ? []
      : ['This code has no table recent_clicks, so the rows of the speed layer are not drawn.'],
  }
}

const at = (run: ViewRun, ms: number, text: string) => ({ event: run.eventAt(ms), text })
const afterJob = (run: ViewRun, index: number, text: string) => ({
  event: listPublications(run)[index]!.endEvent,
  text,
})
const afterReset = (run: ViewRun, text: string) => ({
  event: run.calls('speed', 'expire')[0]!.endEvent,
  text,
})
const beforeHandover = (run: ViewRun) => [
  at(run, 0, 'The speed layer counts every click, including bots and reloads.'),
  {
    event: listJobs(run)[0]!.event,
    text: 'A batch job counts the viewers exactly, while more clicks arrive.',
  },
]
const caughtUp = 'No more clicks arrive, so the next batch view covers them all.'

export default [
  {
    kind: 'tape',
    title: 'Layers',
    variants: { naive: 'Reset to zero', pattern: 'Expire to the cutoff' },
    knob: 'clickMs',
    knobLabel: 'Scan time per click',
    data: describeLayers,
    captions: {
      'night/naive': (run) => [
        ...beforeHandover(run),
        afterReset(run, 'The clicks that arrived during the job are in neither view.'),
        afterJob(run, 1, caughtUp),
      ],
      'night/pattern': (run) => [
        ...beforeHandover(run),
        afterReset(run, 'The two views meet at the cutoff, so each click is in exactly one.'),
        afterJob(run, 1, caughtUp),
      ],
      'speed-dies/pattern': (run) => [
        at(run, 2_300, 'The speed layer is down, so the next responses use the batch view alone.'),
        afterJob(run, 1, 'The next job reads the master dataset and restores the count.'),
      ],
    },
  },
] satisfies ViewSpec[]
