import { always, eventually, exercise, type Run } from 'orrery'
import aNewFieldSolution from './exercises/a-new-field/solution.patch'
import wrongPutItWhereItReadsWell from './exercises/a-new-field/wrong-put-it-where-it-reads-well.patch'
import wrongWhoeverSendsNoNote from './exercises/a-new-field/wrong-whoever-sends-no-note.patch'
import repeatWhatMayBeSolution from './exercises/repeat-what-may-be/solution.patch'
import wrongRepeatEverythingHttpIsMade from './exercises/repeat-what-may-be/wrong-repeat-everything-http-is-made.patch'
import wrongRepeatGetAlone from './exercises/repeat-what-may-be/wrong-repeat-get-alone.patch'
import twoVersionsSolution from './exercises/two-versions/solution.patch'
import wrongAnswerV1LikeV2 from './exercises/two-versions/wrong-answer-v1-like-v2.patch'
import wrongAskBankEachTimeAndTranslate from './exercises/two-versions/wrong-ask-bank-each-time-and-translate.patch'
import wrongKeepOldShapeUnder from './exercises/two-versions/wrong-keep-old-shape-under.patch'

const mostCalls = 9
const bankCalls = (run: Run) => run.calls('bank', 'GET').length

/** Old clients that did not find the `name` of that moment. */
function misread(run: Run) {
  const change = run.requests().find(({ method }) => method === 'PUT')
  const reads = run.requests().filter(({ method }) => method === 'GET')
  return reads.flatMap(({ outcome, event, endEvent, payload, result, error }) => {
    if (outcome !== 'ok') return { event: endEvent, because: `${payload.uri}: ${error}` }
    const isChanged = change && change.endEvent < event
    const ada = isChanged ? 'Ada Holm' : 'Ada Berg'
    const wanted = payload.uri.endsWith('/7') ? ada : 'Bob Dahl'
    if (result?.name === wanted) return []
    const has = Object.keys(result ?? {}).join(', ') || 'nothing'
    const found = result?.name ? `says ${result.name}` : `has ${has}`
    return { event: endEvent, because: `${payload.uri} should say ${wanted}, and ${found}` }
  })
}

function oldClients(run: Run) {
  const [first] = misread(run)
  if (first) return first
  const over = run.calls('bank', 'GET')[mostCalls]
  return over && { event: over.event, because: `${bankCalls(run)} calls reached the bank` }
}

export default [
  exercise({
    id: 'a-new-field',
    title: 'One field more',
    task: 'The landlord’s program sends a `note` as field 4, and the bank skips it. Keep it beside the transfer. The shop has the old description and sends no note. Why must a new field have a number that no other ever had?',
    hint: 'In `bank.ts`, `released` says what the numbers mean, and the table has a column for notes. A caller who sends none leaves `note` undefined: store `note ?? null`.',
    answer:
      'Old callers go on saying what a number meant when they were built. A new one is silence from them, which the bank can live with; a used one is a lie that has the right type. So the numbers of fields that are gone are never given out again either.',
    scenario: 'new-field',
    trials: [{ scenario: 'release' }],
    check: eventually('the landlord’s note is kept, and the shop can still pay', (run) => {
      const refused = run.calls('bank', 'transfer').find(({ outcome }) => outcome === 'failed')
      if (refused)
        return {
          event: refused.endEvent,
          because: `a transfer of the ${refused.from} was refused: ${refused.error}`,
        }
      const rents = run.table('bank', 'transfers').filter(({ cents }) => cents === 500)
      return rents.some(({ note }) => note !== 'rent')
        ? { because: 'the landlord wrote “rent”, and the bank kept nothing of it' }
        : undefined
    }),
    solution: aNewFieldSolution,
    wrong: [
      {
        title: 'Put it where it reads well',
        told: 'was refused',
        edits: wrongPutItWhereItReadsWell,
      },
      {
        title: 'Whoever sends no note has to update',
        told: 'a transfer of the shop was refused',
        edits: wrongWhoeverSendsNoNote,
      },
    ],
  }),

  exercise({
    id: 'repeat-what-may-be',
    title: 'Repeat what may be repeated',
    task: 'The answers to a `PUT` and to a `POST` get lost, and both browsers see an error. Have the edge ask again after silence, wherever that can do no harm. Why does the verb alone tell it?',
    hint: '`ask` in `edge.ts` knows the verb. A `CallError` whose `code` is `failed` is an answer, and needs no repeating.',
    answer:
      '`PUT` says what a thing shall be, so twice is as good as once. `POST` says “one more”. HTTP promises that of the verbs whatever the resource is, and so a program in between can repeat a call it knows nothing about. With a key in it, a `POST` could be repeated as well.',
    scenario: 'resources',
    check: always('each PUT is answered, and each POST adds one customer', (run) => {
      const silent = run
        .requests()
        .find(({ method, outcome }) => method !== 'POST' && outcome !== 'ok')
      if (silent)
        return {
          event: silent.endEvent,
          because: `a ${silent.method} had no answer, and was not repeated`,
        }
      const added = run.table('bank', 'customers').length - 2
      const posts = run.requests().filter(({ method }) => method === 'POST').length
      return added === posts
        ? undefined
        : { because: `the browsers added ${posts} customers, and the bank has ${added} new ones` }
    }),
    solution: repeatWhatMayBeSolution,
    wrong: [
      {
        title: 'Repeat everything: HTTP is made for it',
        told: 'the bank has 3 new ones',
        edits: wrongRepeatEverythingHttpIsMade,
      },
      {
        title: 'Repeat GET alone: it is the safe one',
        told: 'a PUT had no answer',
        edits: wrongRepeatGetAlone,
      },
    ],
  }),

  exercise({
    id: 'two-versions',
    title: 'Two versions side by side',
    task: 'Version 1 of the API had a `name`; version 2 has `firstName` and `lastName`. Reach this: a client of version 1 reads `/v1/customers/7` and finds the `name`, and its thirty questions cost the bank fewer than ten calls. When the customer’s name changes, so does what the old client reads. Why translate at the edge, and not in the bank?',
    hint: 'Every `/v1/` address has a sister under `/v2/`. Let `GET` in `edge.ts` read that one, the way it reads everything, and make the old shape from the answer.',
    answer:
      'The bank then has one shape, and one set of rows that is true. The old shape is a view of it in a place of its own, which can be deleted on the day its last client is gone.',
    scenario: 'old-client',
    trials: [{ scenario: 'resources' }],
    targets: [
      { title: 'answers without the right name', atMost: 0, measure: (run) => misread(run).length },
      { title: 'calls to the bank', atMost: mostCalls, measure: bankCalls },
    ],
    check: always('old clients read the name, for fewer than ten calls', oldClients, {
      scenarios: ['old-client'],
    }),
    solution: twoVersionsSolution,
    wrong: [
      {
        title: 'Answer /v1/ like /v2/',
        told: 'and has firstName',
        edits: wrongAnswerV1LikeV2,
      },
      {
        title: 'Keep the old shape under its old address',
        told: 'should say Ada Holm, and says Ada Berg',
        edits: wrongKeepOldShapeUnder,
      },
      {
        title: 'Ask the bank each time, and translate',
        told: '30 calls reached the bank',
        edits: wrongAskBankEachTimeAndTranslate,
      },
    ],
  }),
]
