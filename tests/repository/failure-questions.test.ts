/** Verifies what the interviewer asks about a failed design, for every challenge. */
import path from 'node:path'
import { expect, test } from 'vitest'
import type { DesignRequirement, DesignResult } from '../../app/contract/challenges.ts'
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import { getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import { askAboutFailure } from '../../app/progress/interview/ask-about-failure.ts'
import { addSubmission, createRecord } from '../../app/progress/interview/interview-progress.ts'
import { getInterviewPath, parseInterview } from '../../app/progress/interview/parse-interview.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot } from '../support/source-files.ts'

const challenges = readChallenges(path.join(repositoryRoot, 'patterns'))
const {
  invariants: shortenerInvariants,
}: {
  invariants: {
    id: string
    findViolations(history: unknown, context: unknown): { reason: string }[]
  }[]
} = await import(path.join(repositoryRoot, 'resources/challenges/url-shortener/invariants.ts'))
const readQuestions = ({ id, library }: Challenge) =>
  parseInterview(id, library[getInterviewPath(id)]!).failures

const fail = (id: string, reason: string, more: Partial<DesignRequirement> = {}) => ({
  ...({ id, name: 'Name', trial: 'basic', status: 'failed', reason } as const),
  ...{ measured: 1, limit: 0, unit: 'violations', ...more },
})

function ask(id: string, ...requirements: DesignRequirement[]): string | undefined {
  const challenge = challenges.find((item) => item.id === id)!
  return askAboutFailure(readQuestions(challenge), { requirements })
}

test.each(challenges)('every requirement of $id has a question', async (challenge) => {
  const file = path.join(repositoryRoot, 'resources/challenges', challenge.id, 'invariants.ts')
  const { invariants }: { invariants: { id: string }[] } = await import(file)
  const { promises = [] } = challenge.spec
  const required = new Set([...invariants, ...promises].map(({ id }) => id))
  expect(new Set(readQuestions(challenge).map(({ requirement }) => requirement))).toEqual(required)
  for (const { id, write, read } of promises) {
    const reason = `The call to ${write} for k was confirmed at 1 s, but ${read} did not reflect it.`
    expect(ask(challenge.id, fail(id, reason)), reason).not.toContain('Name')
  }
})

test.each(challenges)('the judge of $id can record each phrase', (challenge) => {
  const { id, library, spec } = challenge
  const sources = Object.entries(library).flatMap(([file, text]) =>
    new RegExp(`^(${id}|judge)/[\\w-]+\\.ts$`).test(file) ? text : [],
  )
  const probes = spec.promises!.map(({ write }) => `call to ${write}`)
  // These reasons are assembled from several strings.
  const assembled =
    'The debit of, The credit of, was delivered at, was published at, was rejected at, An upload failed, A download failed'
  const text = [...sources, ...probes, assembled].join('\n')
  const parts = readQuestions(challenge).flatMap(({ phrases }) => phrases.join(' … ').split(' … '))
  expect(parts.filter((part) => !text.includes(part))).toEqual([])
})

test.each(challenges)('no question of $id names a cause or a remedy', (challenge) => {
  const causes =
    /\b(cache|replica|shard|index|lock|transaction|queue|outbox|crash|retr|race|standby|database|instance|because)/i
  for (const { text } of readQuestions(challenge)) {
    expect(text).not.toMatch(causes)
    expect(text).toMatch(/^[A-Z].+\. [A-Z][\w ]+\?$/)
  }
})

test('the recorded reason selects among the questions of one requirement', () => {
  const askAboutSeat = (reason: string) => ask('ticket-sale', fail('seat-sold-once', reason))
  expect(askAboutSeat('Seat 3 of show 1 went to orders a and b.')).toMatch(/bought the same seat/)
  expect(askAboutSeat('Show 1 has 9 seats, but order a got seat 10.')).toMatch(/does not have/)
  expect(askAboutSeat('Something else.')).toBe('Your design broke the requirement “Name.” How?')
})

test('the question names the crash, but not its moment', () => {
  const reason =
    'The call to buy for k must take effect once, but sales showed it 2 times at 3 s. The instance api#1 crashed just after it had sent a commit.'
  expect(ask('ticket-sale', fail('confirmed-tickets', reason))).toBe(
    'In this scenario, `api#1` crashed while it was working on a write. One `buy` request took effect more than once. How?',
  )
})

test('the question does not present an instance that ran out of memory as a fault', () => {
  const reason =
    '9 of 90 requests failed. The first was send, between 3 s and 4 s, while api#2 was down. It failed.'
  const bottleneck = 'An instance of api ran out of memory and was killed.'
  const requirements = [fail('availability', reason)]
  expect(askAboutFailure([], { requirements, bottleneck })).toMatch(/^Users got/)
})

test('the question does not name an outage if the result shows an overload', () => {
  const reason =
    '631 of 817 requests failed. The first was resolve, between 3 s and 4 s, while db was down.'
  const requirements = [fail('availability', reason)]
  const measurements = { exhausted: { machine: 'database/db' } } as DesignResult['measurements']
  const failure = {
    requirement: 'availability',
    findings: [],
  } as unknown as DesignResult['failure']
  expect(askAboutFailure([], { requirements, measurements })).toMatch(/^Users got/)
  expect(askAboutFailure([], { requirements, measurements, failure })).toContain('`db` was down')
})

test.each([
  ['cache was partitioned', '`cache` was cut off from the other machines'],
  ['database/db was lost permanently and had no standby', '`db` was lost permanently'],
  ['zone a was lost (api#1, cache)', 'zone a was lost (api#1, cache)'],
])('the question says that %s', (incident, fault) => {
  const reason = `9 of 90 requests failed. The first was resolve, between 3.68 s and 4.1 s, while ${incident}. Its first attempt failed with: Timeout`
  expect(ask('url-shortener', fail('availability', reason))).toContain(
    `In this scenario, ${fault}. Users got`,
  )
})

test.each([
  [0, /missing from its count more than 2 s later/],
  [2, /more clicks than visits/],
])('a count of %i for one click has its own question', (clicks, question) => {
  const request = { args: { code: 'a' }, ok: true, phase: 'traffic', event: 1 }
  const history = [
    { ...request, method: 'resolve', answer: { url: 'u' }, startMs: 0, endMs: 10 },
    { ...request, method: 'clicks', answer: { clicks }, startMs: 3000, endMs: 3010 },
  ]
  const { findViolations } = shortenerInvariants.find(({ id }) => id === 'click-counts')!
  const [violation] = findViolations(history, { incidents: [], timeline: {} })
  expect(ask('url-shortener', fail('click-counts', violation!.reason))).toMatch(question)
})

test('the record of a failure keeps its symptom, its cause, and the saturated machine', () => {
  const result = {
    requirements: [fail('own-posts', 'A post was missing.')],
    failure: {
      requirement: 'own-posts',
      findings: [{ kind: 'insertsNothing', name: 'posts' }],
      places: [{ type: 'table', table: 'posts' }],
    },
    bottleneck: 'database/db was 100% busy.',
  } as unknown as DesignResult
  const record = createRecord(getReferenceBoard(challenges[0]!, 1), '', false, 3)
  expect(addSubmission(record, result, []).submissions[0]!.failed[0]!.reason).toMatch(
    /^A post was missing\. An insert added no row.* database\/db was 100% busy\.$/,
  )
})

test('the earliest failure is asked about, and the budget only if nothing else failed', () => {
  const at = (event: number) => ({ moment: { scenario: 'basic', seed: 1, event } })
  const budget = fail('budget', '', { measured: 90, limit: 70 })
  const latency = fail('latency', '', { measured: 812, limit: 300, ...at(5) })
  expect(ask('bank', budget, fail('availability', '', at(9)), latency)).toMatch(/812 ms.*300 ms/)
  expect(ask('bank', { ...latency, measured: null })).toMatch(/an error or no response/)
  expect(ask('bank', budget)).toMatch(/\$90.*\$70/)
})

test('a requirement without a verdict and a run that did not finish raise no question', () => {
  expect(ask('bank', fail('isolation', 'No server.', { status: 'not-evaluated' }))).toBeUndefined()
  const error = { message: 'The run was stopped.' }
  expect(askAboutFailure([], { requirements: [fail('budget', '')], error })).toBeUndefined()
})
