/** Tests the ranking of search results against the shipped labs and glossary. */
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  createLabSearchDocuments,
  type SearchHitLocation,
} from '../../app/content/search/lab-documents.ts'
import { searchContent } from '../../app/content/search/search-content.ts'
import { SearchIndex } from '../../app/content/search/search-index.ts'
import { TermIndex } from '../../app/content/search/term-index.ts'
import { removeQualifier } from '../../app/model/lab/glossary.ts'
import { readLabLibrary } from '../../workers/read-labs.ts'

const library = readLabLibrary(path.join(import.meta.dirname, '../../patterns'))
if (!library.ok) throw new Error(library.problems.join('\n'))
const { labs, glossary } = library.value
const terms = new TermIndex(glossary, labs)
const texts = new SearchIndex<SearchHitLocation>()
for (const lab of labs)
  texts.setDocuments(lab.id, createLabSearchDocuments({ ...lab, exercises: [] }))

/** The context of a new user, who has not answered any prediction. */
const context = {
  openLab: null,
  isVisible: (place: SearchHitLocation) => !('hiddenBy' in place),
}
const search = (query: string) => searchContent({ terms, texts }, query, context)

// The lab is given only for terms that clearly belong to one of the existing labs.
const interviewTerms: readonly (readonly [query: string, entry: string, lab?: string])[] = [
  ['2PC', 'Two-phase commit'],
  ['thundering herd', 'Thundering herd'],
  ['dogpile', 'Cache stampede'],
  ['cache-aside', 'Cache-aside'],
  ['write back', 'Write-behind'],
  ['singleflight', 'Request coalescing'],
  ['LRU', 'LRU'],
  ['back pressure', 'Backpressure'],
  ['bulkheads', 'Bulkhead'],
  ['leader election', 'Leader election'],
  ['leader', 'Leader'],
  ['raft', 'Raft'],
  ['vector clocks', 'Vector clock'],
  ['Lamport timestamps', 'Lamport clock'],
  ['CRDTs', 'CRDT'],
  ['LWW', 'Last write wins'],
  ['linearisability', 'Linearizability'],
  ['fencing token', 'Fencing token'],
  ['split-brain', 'Split brain'],
  ['quorum', 'Quorum', 'replication'],
  ['read after write', 'Read-your-writes'],
  ['replication lag', 'Replication lag', 'replication'],
  ['hot partition', 'Hot spot', 'sharding'],
  ['hotspots', 'Hot spot', 'sharding'],
  ['virtual nodes', 'Virtual node', 'sharding'],
  ['CONSISTENT HASHING', 'Consistent hashing', 'sharding'],
  ['partition key', 'Shard key', 'sharding'],
  ['token bucket', 'Token bucket', 'rate-limiting'],
  ['sliding window', 'Sliding window (rate limiting)', 'rate-limiting'],
  ['noisy neighbours', 'Noisy neighbor', 'rate-limiting'],
  ['429', '429 (Too Many Requests)', 'rate-limiting'],
  ['circuit breakers', 'Circuit breaker', 'circuit-breaker'],
  ['half open', 'Half-open', 'circuit-breaker'],
  ['outbox pattern', 'Transactional outbox', 'transactional-outbox'],
  // A prediction hides the definition in transactional-outbox.
  ['dual writes', 'Dual write', 'transactional-outbox'],
  ['CDC', 'Change data capture'],
  ['authorisation', 'Authorization', 'api-gateway'],
  ['SSL termination', 'TLS termination', 'api-gateway'],
  ['CAP', 'CAP theorem', 'cap-theorem'],
  ['DLQ', 'Dead letter queue', 'dead-letter-queue'],
  ['pubsub', 'Publish-subscribe', 'publish-subscribe'],
  ['materialised views', 'Materialized view', 'materialized-view'],
  ['CDN', 'CDN', 'content-delivery-network'],
  ['idempotency keys', 'Idempotency key', 'idempotency'],
  ['retries', 'Retry', 'retry'],
  ['exponential back-off', 'Exponential backoff', 'retry'],
  ['sticky sessions', 'Session affinity'],
  ['blue/green', 'Blue-green deployment', 'blue-green-deployment'],
  ['data centres', 'Data center', 'global-load-balancing'],
  ['load levelling', 'Load leveling', 'message-queue'],
  ['littles law', "Little's law"],
  ['WAL', 'Write-ahead log'],
  ['N + 1', 'N+1'],
  ['p99', 'P99'],
  ['SQL vs NoSQL', 'SQL or NoSQL', 'polyglot-persistence'],
  ['sharding vs. replication', 'Sharding', 'sharding'],
  ['websockets', 'WebSocket', 'server-push'],
  ['geohash', 'Geohash', 'geographic-search'],
  ['SSE', 'Server-sent events', 'server-push'],
]

test.for(interviewTerms)('"%s" finds "%s" first', ([query, entry, lab]) => {
  const hits = search(query)
  expect(hits[0]).toMatchObject({ kind: 'term', title: entry, isTermMatch: true })
  const { place } = hits[0]!
  if (lab !== undefined)
    expect(place.kind === 'definition' ? place.labs : ['lab' in place && place.lab]).toContain(lab)
  const rows = hits.map(({ kind, lab, title, sentence }) => `${kind} ${lab} ${title} ${sentence}`)
  expect(rows).toEqual([...new Set(rows)])
})

test('the title of a lab finds the lab before its term', () => {
  expect(search('two phase commit').slice(0, 2)).toMatchObject([{ kind: 'lab' }, { kind: 'term' }])
})

test('a heading or a synonym finds its entry first, in any case and with any separator', {
  tags: 'slow',
}, () => {
  const listNames = ({ term, synonyms = [] }: (typeof glossary)[number]) =>
    [term, removeQualifier(term), ...synonyms].map((name) => name.toLowerCase())
  const owners = new Map<string, Set<string>>()
  for (const entry of glossary) {
    for (const name of listNames(entry))
      owners.set(name, (owners.get(name) ?? new Set()).add(entry.term))
  }
  // Without lessons, the lookup is fast enough to test every name.
  const index = new TermIndex(glossary, [])
  for (const [name, entries] of owners) {
    const spellings = [
      name,
      name.toUpperCase().replace(/[ -]/g, (gap) => (gap === ' ' ? '-' : ' ')),
    ]
    if (/[a-z]{3}[dgklmnprt]$/.test(name)) spellings.push(`${name}s`)
    for (const query of spellings) {
      const first = index.find(query, context).filter(({ isTermMatch }) => isTermMatch)
      expect.soft(new Set(first.map(({ title }) => title)), query).toEqual(entries)
    }
  }
})

test('neither a lesson nor a card gives away an unanswered prediction', () => {
  const query = 'hash values same remainder'
  expect(search(query).filter(({ sentence }) => sentence.includes('remainder'))).toEqual([])
  const answered = searchContent({ terms, texts }, query, { ...context, isVisible: () => true })
  expect(answered.map(({ kind }) => kind)).toEqual(['lesson', 'card'])
})

test('a term opens its definition, or the key terms if a prediction hides that', () => {
  const answered = searchContent({ terms, texts }, 'vnode', { ...context, isVisible: () => true })
  expect([answered[0]?.place, search('vnode')[0]?.place]).toMatchObject([
    { lab: 'sharding', text: expect.stringContaining('called virtual nodes') },
    { lab: 'sharding', text: expect.stringMatching(/^Virtual node:/) },
  ])
})

test('the entries of a bibliography rank below the text of lessons', () => {
  const passages = search('redis').filter(({ kind }) => kind === 'lesson')
  expect(passages.length).toBeGreaterThan(2)
  expect(passages.slice(0, 3).map(({ title }) => title)).not.toContain('Sources')
})

test('the title of an exercise finds that exercise before lessons with the same words', () => {
  const title = 'Retry the failed request with backoff'
  const place = { kind: 'exercise', lab: 'retry', exercise: 'example' } as const
  texts.setDocuments('example', [{ kind: 'exercise', lab: 'retry', title, text: '', place }])
  const hits = search('retry the failed request')
  texts.setDocuments('example', [])
  expect(hits[0]?.place).toEqual(place)
  expect(hits.map(({ kind }) => kind)).toContain('lesson')
})

describe('wrong results', () => {
  test.each([
    ['leader', /leader/i],
    ['leader election', /leader.election/i],
    ['vector clock', /vector.clock/i],
    ['raft', /raft/i],
  ])('every result for "%s" contains those words', (query, pattern) => {
    for (const { title, sentence } of search(query)) expect(`${title} ${sentence}`).toMatch(pattern)
  })

  test.each(['xylophone', 'layer 93', 'kuorum', 'rafz'])('"%s" finds nothing', (query) => {
    expect(search(query).filter(({ kind }) => kind === 'term')).toEqual([])
  })

  test.each([
    ['circut braker', 'Circuit breaker'],
    ['idempetency', 'Idempotency'],
    ['qourum', 'Quorum'],
  ])('the typo "%s" gets only a labeled suggestion', (query, title) => {
    expect(search(query)).toMatchObject([{ title, suggestion: expect.any(String) }])
  })
})
