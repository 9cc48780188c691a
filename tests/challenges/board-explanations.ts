/**
 * What the explanations of the named boards must say. `verdicts.test.ts` checks each of them on the
 * run that judges its board.
 */
import { expect } from 'vitest'
import { listViolations } from '../../app/design/diagnosis/list-violations.ts'
import type { BoardPlace } from '../../app/design/whiteboard/board-types.ts'
import { askAboutFailure } from '../../app/progress/interview/ask-about-failure.ts'
import { getInterviewPath, parseInterview } from '../../app/progress/interview/parse-interview.ts'
import type { ExplainedBoard } from './explain-board.ts'

export interface ExplanationTest {
  /** The challenge and the name of the board, as in `bank/no-lock`. */
  readonly board: string
  readonly title: string
  readonly check: (explained: ExplainedBoard) => void
}

/** Returns the path in a board at which a place has its settings. */
function toPath(place: BoardPlace): string {
  if (place.type === 'hop') return `routes.${place.route}`
  if (place.type === 'step') return `routes.${place.step}`
  if (place.type === 'table') return `tables.${place.table}`
  if (place.type === 'choice') return `choices.${place.choice}`
  if (place.type === 'shardKey') return `shardKeys.${place.service}`
  return place.type === 'machine'
    ? `system.${place.machine.kind}s.${place.machine.name}`
    : place.type
}

/** Returns the violation that the history shows, as a debrief states it. */
const findViolation = ({ verdict, failure }: ExplainedBoard) =>
  listViolations({ ...verdict, failure }).find(({ id }) => id === failure.requirement)!

/** Each board has the kinds of its findings. */
const findingCases: [string, string][] = [
  ['bank/locks-without-transaction', 'readsEarly'],
  ['bank/no-unique-key', 'sameRow'],
  ['bank/one-entry-per-key', 'insertsNothing'],
  ['news-feed/offset', ''],
  ['news-feed/long-ttl', 'fills cachedFor'],
  ['online-shop/no-unique-item', 'sameRow'],
  ['online-shop/charge-after-commit', 'unsent skips'],
  ['online-shop/long-ttl', 'fills cachedFor'],
  ['ride-sharing/charge-in-background', 'changesNothing neverStarts'],
  ['ride-sharing/no-unique-driver', 'readsEarly secondRow'],
  ['ride-sharing/one-ride-ever', 'insertsNothing'],
  ['ticket-sale/no-unique-key', 'secondRow'],
  ['ticket-sale/shards-by-order', 'otherShard'],
  ['url-shortener/hash-of-url', 'insertsNothing'],
  ['url-shortener/no-standby', 'unavailable'],
  ['url-shortener/stacked-caches', 'fills cachedFor'],
  ['url-shortener/no-fallback', 'interrupted'],
  ['url-shortener/trusts-a-miss', 'replica'],
  ['url-shortener/no-inbox', 'sameMessage'],
  ['url-shortener/clicks-in-background', 'unsent'],
  ['video-processing/consumer-in-api', 'occupies waits'],
  ['video-processing/retries-corrupt-chunks', 'failsAgain fails'],
  ['video-processing/job-per-video', 'deliveredAfter handledFor'],
]

const findingTests = findingCases.map(
  ([board, findings]): ExplanationTest => ({
    board,
    title: 'includes the decision that differs from the reference',
    check({ challenge: { id, library }, changes, verdict, failure }) {
      const isChanged = (place: BoardPlace) =>
        Object.keys(changes).some((setting) => setting.startsWith(toPath(place)))
      expect(failure.places.filter(isChanged)).not.toEqual([])
      expect([...new Set(failure.findings.map(({ kind }) => kind))].join(' ')).toBe(findings)
      const events = failure.story.rows.map(({ event }) => event)
      expect(events).toEqual(expect.arrayContaining(failure.findings.map(({ event }) => event)))
      expect(events.length).toBeLessThanOrEqual(12)
      const { failures } = parseInterview(id, library[getInterviewPath(id)]!)
      const question = askAboutFailure(failures, { ...verdict, failure })
      expect(question).toMatch(/^(?!.*Your design broke).+\?$/)
    },
  }),
)

/** Each board has the path of the deciding setting, the recommended lab, and the history. */
const decisionCases: [string, string, string, RegExp][] = [
  ['rate-limiter/local-counters', 'choices.algorithm', 'rate-limiting', /allow.*allow/],
  ['rate-limiter/long-ttl', 'routes.findRule', 'caching', /setLimit.*allow/],
  ['rate-limiter/rules-only-in-cache', 'tables.rules', 'caching', /setLimit.*fault/],
  ['notifications/random-keys', 'choices.providerKey', 'idempotency', /send.*fault.*send/],
  ['notifications/in-background', 'routes.fanOut', 'transactional-outbox', /send.*fault/],
  ['notifications/never-retries', 'choices.errors', 'retry', /send.*status/],
  ['notifications/broker-in-one-zone', 'system.brokers.broker', 'redundancy', /fault/],
  ['file-sync/trusts-pubsub', 'routes.notify', 'server-push', /commit.*PUBLISH/],
  ['file-sync/shards-by-path', 'shardKeys.store', 'sharding', /changes.*commit.*changes/],
  ['job-scheduler/no-unique-key', 'tables.jobs', 'idempotency', /insert jobs.*insert jobs/],
  ['job-scheduler/no-heartbeat', 'choices.claim', 'async-api', /started.*started.*harm$/],
  ['job-scheduler/timers-in-memory', 'choices.trigger', 'async-api', /schedule.*fault/],
  ['job-scheduler/waiting-poll', 'routes.runJobs', 'async-api', /started.*cancel/],
]

const decisionTests = decisionCases.map(
  ([board, path, lab, history]): ExplanationTest => ({
    board,
    title: 'shows what decided the failure',
    check(explained) {
      const { places, story } = explained.failure
      expect(places.map(toPath)).toContain(path)
      expect(findViolation(explained).lab).toBe(lab)
      expect(story.rows.map(({ label, kind }) => label || kind).join(' ')).toMatch(history)
    },
  }),
)

const retryCases: [string, string][] = [
  ['chat/local-push', 'server-push'],
  ['file-sync/cache-in-one-zone', 'redundancy'],
]

const retryTests = retryCases.map(
  ([board, lab]): ExplanationTest => ({
    board,
    title: 'does not blame the key that rejects a retry',
    check(explained) {
      expect(explained.failure.findings.map(({ kind }) => kind)).not.toContain('insertsNothing')
      const reason = expect.not.stringContaining('unique key')
      expect(findViolation(explained)).toMatchObject({ lab, reason })
    },
  }),
)

export const explanationTests: readonly ExplanationTest[] = [
  ...findingTests,
  ...decisionTests,
  ...retryTests,
  {
    board: 'chat/local-push',
    title: 'marks the push that stays in its instance',
    check({ failure }) {
      expect(failure.places).toContainEqual({ type: 'step', step: 'deliver' })
      expect(failure.story.message).toMatch(/confirmed by api#(\d).*connected to api#(?!\1)/)
    },
  },
  {
    board: 'chat/trusts-pubsub',
    title: 'shows the crash that ended a subscription',
    check({ failure }) {
      expect(failure.findings).toMatchObject([{ kind: 'noSubscriber' }])
      const faults = failure.story.rows.filter(({ kind }) => kind === 'fault')
      expect(faults).toMatchObject([{ notes: [{ value: expect.stringContaining('cache') }] }])
    },
  },
  {
    board: 'file-sync/sequence',
    title: 'ends the history of a skipped change with the cursor that it names',
    check({ failure: { story } }) {
      const [cursor] = /cursor \d+/.exec(story.message)!
      const reads = story.rows.filter(({ label }) => label === 'changes')
      expect(reads).toHaveLength(2)
      expect(reads[1]!.detail).toContain(cursor.replace(' ', ': '))
    },
  },
  {
    board: 'file-sync/cache-in-one-zone',
    title: 'blames the lost cache, not the database that a retry reached',
    check({ verdict, failure }) {
      expect(listViolations({ ...verdict, failure })[0]!.reason).toMatch(
        /database is down\. Its last attempt failed with: .* timed out/,
      )
      expect(failure.places[0]).toMatchObject({ machine: { kind: 'cache' } })
      const faults = failure.story.rows.filter(({ kind }) => kind === 'fault')
      expect(faults.map(({ path }) => path)).toEqual([['cache']])
    },
  },
  {
    board: 'news-feed/no-unique-post',
    title: 'recommends idempotency, because a duplicate breaks the pages',
    check({ verdict, failure }) {
      expect(listViolations({ ...verdict, failure })).toMatchObject([
        { id: 'ordered-pages', lab: 'idempotency' },
      ])
    },
  },
  {
    board: 'news-feed/offset',
    title: 'shows both pages that had the same post',
    check({ failure }) {
      const requests = failure.story.rows.filter(({ kind }) => kind === 'request')
      expect(requests.map(({ label }) => label)).toEqual(['post', 'feed', 'post', 'feed'])
    },
  },
  {
    board: 'notifications/broker-in-one-zone',
    title: 'does not blame the consumers for the lost broker',
    check({ measurements, failure }) {
      expect(measurements.exhausted).toBeNull()
      expect(failure.places).toContainEqual({
        type: 'machine',
        machine: { kind: 'broker', name: 'broker' },
      })
    },
  },
  {
    board: 'online-shop/charge-through-queue',
    title: 'shows only the crash that separated a dual write',
    check({ verdict, failure, mark }) {
      expect(mark!.leg).toBe('charge,service/api,broker/broker,0')
      expect(mark!.text).toMatch(/^api#\d crashes between this step and the commit\.$/)
      expect(listViolations({ ...verdict, failure })).toMatchObject([
        { lab: 'transactional-outbox' },
      ])
      expect(failure.story.faults).toHaveLength(1)
      expect(failure.places).toContainEqual(expect.objectContaining({ route: 'charge' }))
    },
  },
  {
    board: 'ride-sharing/small-cache',
    title: 'names the evictions that precede a violation',
    check({ verdict, measurements }) {
      expect(verdict.bottleneck).toMatch(/The memory of cache was full/)
      expect(verdict.requirements.find(({ status }) => status === 'failed')!.lab).toBe('caching')
      expect(measurements.exhausted).toMatchObject({ machine: 'cache', resource: 'cache-memory' })
    },
  },
]
