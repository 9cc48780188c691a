import { expect, test } from 'vitest'
import { parseTestTrace, TestTraceWriter } from '../../../tests/fixtures/trace.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import { iterateLessonLinks } from './find-lesson-links.ts'
import { parseMarkdownBlocks } from './parse-markdown-blocks.ts'
import { resolveEventLink, type TracedRun } from './resolve-event-link.ts'
import type { LessonRunner } from './run-cache.ts'
import { verifyCardLinks, verifyNoteLinks } from './verify-note.ts'

/**
 * Two customers buy seats. The second reservation times out, and payments is partitioned.
 *
 *     1 ready order   2 buy A   3 buy B   4 A: reserve   5 B: reserve   6 A: answer
 *     7 partition   8 B: reserve lost   9 B: timeout   10 B: release   11 A: charge
 *     12 breaker open   13 crash order   14 restart   15 ready   16 join   17 ready order#2
 */
function createTracedRun(): TracedRun {
  const trace = new TestTraceWriter()
  trace.lane('buyers', 'load')
  trace.row('ready', { lane: 'order' })
  const a = trace.row('arrive', { lane: 'buyers', peer: 'order', name: 'buy' })
  const b = trace.row('arrive', { lane: 'buyers', peer: 'order', name: 'buy' })
  const call = (request: number, name: string, peer: string) =>
    trace.row('send', { lane: 'order', peer, name, request })
  const first = call(a, 'reserve', 'seats')
  const second = call(b, 'reserve', 'seats')
  const end = { lane: 'order', peer: 'seats', name: 'reserve' }
  trace.row('resume', { ...end, request: a, value: first })
  trace.row('partition', { lane: 'order', peer: 'payments' })
  trace.row('drop', { ...end, request: b })
  trace.row('reject', { ...end, request: b, value: second, payload: { code: 'timeout' } })
  call(b, 'release', 'seats')
  call(a, 'charge', 'payments')
  trace.row('state', { lane: 'order', name: 'breaker', payload: 'open' })
  trace.row('crash', { lane: 'order' })
  const back = trace.row('restart', { lane: 'order' })
  trace.row('ready', { lane: 'order', parent: back })
  const joins = trace.row('restart', { lane: 'order#2' })
  trace.row('ready', { lane: 'order#2', parent: joins })
  trace.row('query', { lane: 'order', name: 'insert into "orders" select * from carts' })
  trace.row('query', { lane: 'order', name: 'with x as (update carts set a = 1) select * from x' })
  trace.row('query', { lane: 'order', name: 'commit' })
  trace.row('nack', { lane: 'order', peer: 'broker', name: 'carts', payload: { name: 'Empty' } })
  const check = { judged: true, count: 1 }
  const checks = [
    {
      ...check,
      name: 'Seats end',
      kind: 'always',
      held: false,
      witness: { event: 9, because: '' },
    },
    {
      ...check,
      name: 'Half is sold',
      kind: 'sometimes',
      held: true,
      witness: { event: 0, because: '' },
    },
    { ...check, name: 'All is well', kind: 'always', held: true, witness: null },
    { ...check, name: 'It rains', kind: 'sometimes', held: false, witness: null },
  ] as const
  return { trace: trace.reader(), result: { scenario: 'rush', checks } }
}

const run = createTracedRun()
const lab = {
  variants: ['pattern'],
  scenarios: [{ id: 'rush', variant: 'pattern', seed: 1 }],
  knobs: [],
  charts: [{ title: 'Waits' }],
  views: [],
  checks: run.result.checks,
} as unknown as LabDescription

/** Resolves the links in a paragraph. */
const resolveLinks = (paragraph: string) =>
  [...iterateLessonLinks(parseMarkdownBlocks(paragraph))].flatMap((link) =>
    link.kind === 'instant' ? [resolveEventLink(link.at, lab, run)] : [],
  )
const resolveSelectors = (...selectors: readonly string[]) =>
  resolveLinks(selectors.map((text) => `[x](@${text})`).join(' '))

test('resolves a link to the next matching event, preferring the same request', () => {
  expect(resolveSelectors('rush/pattern/call:reserve', 'answer:reserve', 'call:charge')).toEqual([
    4, 6, 11,
  ])
  expect(
    resolveSelectors('rush/pattern/call:reserve,2', 'timeout:reserve', 'call:release'),
  ).toEqual([5, 9, 10])
  // Request B has no later match, so the link resolves to another request.
  expect(resolveSelectors('rush/pattern/timeout', 'call:charge')).toEqual([9, 11])
  // Naming the run again restarts the search from its beginning.
  expect(resolveSelectors('call:charge', 'rush/pattern/call:reserve')).toEqual([11, 4])
})

test('finds the response to an external request with and without a network hop', () => {
  const trace = new TestTraceWriter()
  trace.lane('buyers', 'load')
  const near = trace.row('arrive', { lane: 'buyers', peer: 'order', name: 'buy' })
  const far = trace.row('send', { lane: 'buyers', peer: 'order', name: 'buy' })
  const reply = { lane: 'order', peer: 'buyers', name: 'buy' }
  trace.row('reply', { ...reply, request: far })
  trace.row('reply', { ...reply, request: near })
  trace.row('resume', { lane: 'buyers', peer: 'order', name: 'buy', request: far })
  const both = { ...run, trace: trace.reader() }
  const found = [
    ...iterateLessonLinks(parseMarkdownBlocks('[a](@answer:buy,1) [b](@answer:order.buy,2)')),
  ]
  expect(
    found.map((link) => link.kind === 'instant' && resolveEventLink(link.at, lab, both)),
  ).toEqual([4, 5])
})

test('resolves every selector', () => {
  const found = (what: string) => resolveSelectors(what)[0]
  expect(
    Object.fromEntries(
      [
        ['partition:payments', 'partition:order', 'drop:reserve', 'call:seats.release'],
        [
          'breaker=open',
          'crash:order',
          'restart:order',
          'start:order',
          'end',
          'check:seats',
          'check:half',
        ],
        ['insert:orders', 'update:carts', 'select:x', 'commit:order', 'fail:Empty', 'rush/pattern'],
      ]
        .flat()
        .map((what) => [what, found(what)]),
    ),
  ).toEqual({
    'partition:payments': 7,
    'partition:order': 7,
    'drop:reserve': 8,
    'call:seats.release': 10,
    'breaker=open': 12,
    'crash:order': 13,
    'restart:order': 14,
    'start:order': 17,
    'insert:orders': 18,
    'update:carts': 19,
    'select:x': 19,
    'commit:order': 20,
    'fail:Empty': 21,
    end: 21,
    'check:seats': 9,
    'check:half': 21,
    'rush/pattern': 7,
  })
})

test('reports an event that does not occur and still resolves later links', () => {
  expect(
    resolveSelectors('crash:order', 'call:reserve', 'crashed', 'start'),
  ).toMatchInlineSnapshot(`
    [
      13,
      "\`call:reserve\` occurs only before the previous link, \`crash:order\`. Reorder the links, or select an occurrence by number (\`call:reserve,1\`).",
      "Unknown event selector "crashed": the valid values are crash, restart, start, launch, drain, stop, pause, unpause, slow, unslow, skew, partition, heal, drop, duplicate, delay, call, answer, timeout, refused, lost, fail, status, publish, deliver, dead, copy, assign, commitOffset, select, insert, update, delete, commit, block, check and end. Did you mean crash? To select a value in \`state\`, write name=value.",
      17,
    ]
  `)
  expect(
    [
      'breaker=opened',
      'braker=open',
      'call:resrve',
      'call:reserve,20',
      'pause:order',
      'check:all',
      'check:it-rains',
    ].map((what) => resolveSelectors(what)[0]),
  ).toMatchInlineSnapshot(`
    [
      "\`breaker=opened\` does not occur: \`breaker\` was open.",
      "\`braker=open\` does not occur: in \`state\`, the only valid value is breaker. Did you mean breaker?",
      "\`call:resrve\` does not occur: the valid values are buy, order.buy, reserve, seats.reserve, release, seats.release, charge and payments.charge. Did you mean reserve?",
      "\`call:reserve,20\` does not occur: the number of matching events is 2.",
      "\`pause:order\` does not occur, and the run has no events of this kind.",
      ""All is well" passed, so there is no failure to link to.",
      ""It rains" was not observed, so there is no event to link to.",
    ]
  `)
})

test('opens a run at the first fault after a request, or at the deepest point of a request', () => {
  const drawnRun = (faults: string) => ({
    ...run,
    trace: parseTestTrace(`
      load buyers
      0     order#2  slow
      1000  buyers   arrive  →order buy
      1100  order    query   "select" <2 #2 :4
      1200  order    send    →seats reserve <2 #2 :7
      1300  buyers   arrive  →order buy
      1400  seats    receive →order reserve <4 #2 :3
      1500  seats    reply   →order reserve <6 #2 =4 :5
      ${faults}
    `),
  })
  const [link] = iterateLessonLinks(parseMarkdownBlocks('[so](@rush/pattern)'))
  const place = (faults: string) =>
    link?.kind === 'instant' && resolveEventLink(link.at, lab, drawnRun(faults))
  expect([place('1600 order crash'), place('1600 order log')]).toEqual([8, 6])
})

test('opens a run without faults at its first external request', () => {
  const trace = new TestTraceWriter()
  trace.lane('buyers', 'load')
  trace.row('ready', { lane: 'order' })
  trace.row('send', { lane: 'order', peer: 'seats', name: 'health' })
  trace.row('send', { lane: 'buyers', peer: 'order', name: 'buy' })
  const quiet = { ...run, trace: trace.reader() }
  const [link] = iterateLessonLinks(parseMarkdownBlocks('[so](@rush/pattern)'))
  expect(link?.kind === 'instant' && resolveEventLink(link.at, lab, quiet)).toBe(3)
})

async function verify(text: string): Promise<readonly string[]> {
  const file = `---\ntitle: T\nsummary: S\nchapter: C\n---\n${text}\n`
  const makeRun = (async () => run) as unknown as LessonRunner
  const assertions = await verifyNoteLinks(file, lab, makeRun)
  return assertions.map(({ line, event, problem }) => `${line}: ${problem ?? event}`)
}

test('determines the correct answer from the run', async () => {
  const ask = (...answers: readonly string[]) =>
    `> [Cut off](@rush/pattern/partition). **And then?**\n${answers.map((text, at) => `> ${at + 1}. ${text}\n`).join('')}`
  // Each answer is resolved from the question, not from the previous answer.
  expect(await verify(ask('Nothing', '[It dies](@crash:order)'))).toEqual(['6: 7', '8: 13'])
  expect(await verify(ask('[It opens](@breaker=open)', '[Closes](@breaker=closed)'))).toEqual([
    '6: 7',
    '7: 12',
    '8: null',
  ])
  expect(await verify(ask('Nothing', 'Something'))).toEqual([
    '6: 7',
    '6: No answer contains an event link. Link the correct answer to an event in the run.',
  ])
  expect(await verify(ask('[Dies](@crash:order)', '[Opens](@breaker=open)'))).toEqual([
    '6: 7',
    '7: 13',
    '7: Only one answer can be correct, but the events of two answers occur: `@crash:order`, `@breaker=open`.',
    '8: 12',
  ])
  // A quote with five answers or only one is an ordinary block quote.
  expect(parseMarkdownBlocks(ask('a', 'b', 'c', 'd', 'e'))[0]?.kind).toBe('quote')
  expect(parseMarkdownBlocks('> 1. a')[0]?.kind).toBe('quote')
})

test('requires an event link to have a run and a valid pane title', async () => {
  expect(
    await verify(
      '[a](@crash:order)\n\n[a](@rush/pattern "Waits") [b](@crash "Wait") [c](@end "tables")',
    ),
  ).toEqual([
    '6: The first event link must name a run, as in `@scenario/variant/…`.',
    '8: 7',
    '8: Unknown pane "Wait": the valid values are latency, errors, throughput, histogram, sequence, trace, tables, checks and Waits. Did you mean Waits?',
    '8: 21',
  ])
})

test("resolves the links in a card's answer from the question's last event", async () => {
  const assertions = await verifyCardLinks(
    `## First

None.

## 1. A seat [is slow](@rush/pattern/call:reserve,2). What does the [order](@timeout) do?

It lets [the seat](@call:release) go, not [the first](@answer:reserve).

## And [then](@call:charge)?

So.
`,
    {},
    lab,
    (async () => run) as unknown as LessonRunner,
  )
  expect(assertions.map(({ line, event, problem }) => `${line}: ${problem ?? event}`)).toEqual([
    '5: 5',
    '5: 9',
    '7: 10',
    '7: `answer:reserve` occurs only before the previous link, `call:release`. Reorder the links, or select an occurrence by number (`answer:reserve,1`). (rush, pattern, seed 1)',
    '9: The first event link must name a run, as in `@scenario/variant/…`.',
  ])
})
