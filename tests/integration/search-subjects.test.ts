/** Tests the search service with all shipped content, as a new user sees it. */

import path from 'node:path'
import { stemmer } from 'stemmer'
import { beforeAll, expect, test } from 'vitest'
import { createCourseSearchDocuments } from '../../app/content/search/course-documents.ts'
import { parseSearchPhrases } from '../../app/content/search/subject-index.ts'
import { getChallengeLabId } from '../../main/labs/challenge-labs.ts'
import { LabRepository } from '../../main/labs/lab-repository.ts'
import { SearchService } from '../../main/labs/search-service.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'

const patterns = path.join(import.meta.dirname, '../../patterns')
const repository = new LabRepository(patterns, path.join(patterns, 'no-cache.json'), () =>
  Promise.reject(new Error('A search must not evaluate a lab.')),
)
const service = new SearchService(
  repository,
  { listLabsWithUserContent: () => [] } as never,
  { cards: { all: () => [] }, marks: { all: () => [] }, boards: { listOwn: () => [] } } as never,
  { findWorkspace: async (lab) => lab, listAnsweredQuestions: () => [] },
)
const search = async (query: string, course?: string) =>
  (await service.find({ query, lab: null, course })).hits

beforeAll(() => service.indexer.prepare(), 120_000)

test('every lab, guide, and challenge has phrases in search-phrases.md that find it', async () => {
  const phrases = parseSearchPhrases(await repository.searchPhrases())
  const subjects = [
    ...(await repository.listLabs()).labs.map(({ id }) => ({ id, lab: id })),
    ...repository.guides.map(({ id, lab }) => ({ id: `guide/${id}`, lab })),
    ...repository.challenges
      .list()
      .map((item) => ({ id: `challenge/${item.id}`, lab: getChallengeLabId(item) })),
  ]
  expect(new Set(phrases.keys())).toEqual(new Set(['synonyms', ...subjects.map(({ id }) => id)]))
  for (const { id, lab } of subjects) {
    expect(phrases.get(id)!.length, id).toBeGreaterThanOrEqual(3)
    const hits = await search(phrases.get(id)![0]!)
    expect(
      hits.slice(0, 3).map((hit) => hit.lab),
      id,
    ).toContain(lab)
  }
})

test.each([
  ['cloud patterns', 'Cloud patterns'],
  ['large-scale systems course', 'Large-scale systems'],
  ['interview path', 'Interview path'],
  ['cache', 'Caching'],
  ['cap', 'CAP theorem'],
  ['acid', 'ACID transactions'],
  ['dlq', 'Dead letter queue'],
  ['rate limit', 'Rate limiting'],
])('the name "%s" puts %s first', async (query, title) => {
  for (const course of [undefined, 'cloud-patterns'])
    expect((await search(query, course))[0]?.title).toBe(title)
})

test.each([
  ['why did we bill a shopper twice?', 'idempotency'],
  ["our workers can't keep up and requests are piling up", 'backpressure'],
  ['closest coffee places', 'geographic-search'],
])('"%s" finds %s despite other words and endings', async (query, lab) => {
  expect((await search(query))[0]).toMatchObject({ kind: 'subject', lab })
})

test.each([
  ['base 62', { kind: 'interview', challenge: 'url-shortener', question: 'codes' }],
  ['double-entry', { kind: 'interview', challenge: 'bank', question: 'reconcile' }],
  ['chat interview', { kind: 'interview', challenge: 'chat' }],
  ['ticket sale mock interview', { kind: 'interview', challenge: 'ticket-sale' }],
  ['waiting room', { kind: 'lab', lab: expect.stringContaining('ticket-sale') }],
])('"%s" finds a challenge or its interview', async (query, place) => {
  expect((await search(query)).slice(0, 5).map((hit) => hit.place)).toContainEqual(place)
})

test('every challenge is found by each of its aliases', async () => {
  for (const challenge of repository.challenges.list()) {
    const lab = getChallengeLabId(challenge)
    for (const alias of challenge.spec.aliases ?? []) {
      for (const query of [alias, `design ${alias}`, `how would you design ${alias}?`]) {
        const labs = (await search(query)).slice(0, 3).map((hit) => hit.lab)
        expect.soft(labs, query).toContain(lab)
      }
    }
  }
})

test.each([
  ['TinyURL', 'url-shortener'],
  ['tinyu', 'url-shortener'],
  ['Twitter', 'news-feed'],
  ['whatsapp', 'chat'],
  ['Uber', 'ride-sharing'],
  ['Ticketmaster', 'ticket-sale'],
  ['YouTube', 'video-processing'],
  ['Stripe', 'bank'],
  ['Amazon', 'online-shop'],
])('"%s" finds the challenge %s first, and its interview', async (query, challenge) => {
  const places = (await search(query)).map(({ place }) => place)
  expect(places[0]).toEqual({ kind: 'lab', lab: expect.stringContaining(challenge) })
  expect(places).toContainEqual({ kind: 'interview', challenge })
})

test.each(['stripe idempotency-key', 'stripe retry'])(
  'a passage with every word of "%s" precedes the challenge for that product',
  async (query) => {
    const [first] = await search(query)
    expect(first).toMatchObject({ kind: 'lesson', sentence: expect.stringContaining('Stripe') })
  },
)

test('finds a worked answer by a product and by a follow-up question', async () => {
  const place = { kind: 'answer', challenge: 'url-shortener' }
  expect((await search('Bitly')).map((hit) => hit.place)).toContainEqual(place)
  expect((await search('link goes viral')).map((hit) => hit.place)).toContainEqual({
    ...place,
    section: 'follow-up-questions',
  })
})

test.each(['mock interview', 'rehearse'])('"%s" finds a rehearsal first', async (query) => {
  expect((await search(query))[0]?.place).toEqual({
    kind: 'interview',
    challenge: expect.any(String),
  })
})

test('notes follow the named lab on a course page, starting with those of that course', async () => {
  const hits = await search('CQRS')
  expect(hits[0]?.kind).toBe('lab')
  expect(hits.map(({ sentence }) => sentence)).not.toContain('CQRS:')
  for (const course of ['cloud-patterns', 'microservices-patterns'])
    expect((await search('CQRS', course)).slice(0, 2)).toMatchObject([
      { kind: 'lab' },
      { place: { kind: 'course', course } },
    ])
})

test.each(['location transparency', 'consumer-driven contracts'])(
  'a text with "%s" ranks first',
  async (query) => {
    const { title, sentence } = (await search(query))[0]!
    expect(`${title} ${sentence}`.toLowerCase()).toContain(query.slice(0, -1))
  },
)

test.each([
  ['Domain Name System (DNS)', /DNS/],
  ['Long polling, WebSockets, Server-Sent Events (SSE)', /Long polling/],
  ['Service level indicators (SLIs)', /SLI/],
  ['hot path cold path', /[Ll]ambda|layers/],
  ['compaction tombstones xylophone', /LSM|[Cc]ompaction|[Tt]ombstone/],
])('"%s" finds its subject', async (query, subject) => {
  const { title, lab } = (await search(query))[0]!
  expect(`${title} ${lab}`).toMatch(subject)
})

test.each(['HIPAA data', 'Brotli network'])(
  'the note with "%s" precedes guesses',
  async (query) => {
    const kinds = (await search(query)).map(({ kind }) => kind)
    expect(kinds.find((kind) => kind === 'course' || kind === 'subject')).toBe('course')
  },
)

test('a rare and a common word of a note find it before any partial match', async () => {
  const texts = repository.courseChapters
    .flatMap((chapter) => createCourseSearchDocuments(chapter.course, chapter))
    .map(({ title, text }) => ({ title, words: new Set(text.toLowerCase().match(/[a-z]{6,}/g)) }))
  const countNotes = (word: string): number => texts.filter(({ words }) => words.has(word)).length
  // A lab whose phrases or summary have both words is a full match, which may come first.
  const summaries = listLabIds(labsFolder).map(
    (id) => /^summary: .*/m.exec(readLabFiles(labsFolder, id).files['note.md'] ?? '')?.[0],
  )
  const phrases = [await repository.searchPhrases(), ...summaries].join(' ').toLowerCase()
  for (const { title, words } of texts.filter((_, index) => index % 3 === 0)) {
    const sorted = [...words].sort((a, b) => countNotes(a) - countNotes(b))
    const rare = sorted.find(
      (word) => countNotes(word) === 1 && !phrases.includes(stemmer(word).slice(0, 4)),
    )
    if (rare === undefined) continue
    const query = `${rare} ${sorted.at(-1)}`
    const hits = await search(query)
    const at = hits.findIndex((hit) => hit.kind === 'course' && hit.title === title)
    expect.soft(at, query).toBeGreaterThanOrEqual(0)
    expect
      .soft(
        hits.slice(0, at).filter(({ kind }) => kind === 'subject'),
        query,
      )
      .toEqual([])
  }
})

test.each(['Redis', 'RabbitMQ', 'Kafka', 'Postgres'])(
  '"%s features" finds the product instead of the common word',
  async (product) => {
    const hits = (await search(`${product} features`)).slice(0, 3)
    expect(hits[0]!.title + hits[0]!.sentence).toContain(product)
    expect(hits.map(({ lab }) => lab)).not.toContain('canary-and-ab-testing')
  },
)

test.each([
  ['hedging slow requests', 'tail-latency'],
  ['error budgets', 'slos'],
  ['why are watermarks needed', 'hopping-windows'],
  ['keyset pagination with cursors', 'pagination'],
  ['geo sharding', 'geosharding-at-tinder'],
  ['drain connections', 'rolling-deployment'],
  ['amdahl', 'linear-scalability'],
  ['KrakenD', 'gateway-aggregation'],
])('"%s" has the section that explains it among the first three hits', async (query, section) => {
  for (const course of [undefined, 'large-scale-systems']) {
    const places = (await search(query, course)).map(({ place }) => place)
    const positions = places.flatMap((place, index) =>
      place.kind === 'course' && place.section === section ? index : [],
    )
    expect(positions).toEqual([expect.toBeOneOf([0, 1, 2])])
  }
})

test.each(['kafka tombstones', 'bloom filter', 'await sleep(', '"retry storms are"'])(
  'no section claims to explain "%s"',
  async (query) => {
    expect((await search(query)).filter(({ explains }) => explains)).toEqual([])
  },
)
