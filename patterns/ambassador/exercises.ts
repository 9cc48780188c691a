import { always, exercise, type Run } from 'orrery'
import forgetTheMapSolution from './exercises/forget-the-map/solution.patch'
import wrongPutNewAddressIntoList from './exercises/forget-the-map/wrong-put-new-address-into-list.patch'
import wrongTryBothAddresses from './exercises/forget-the-map/wrong-try-both-addresses.patch'
import wrongTryMoreOften from './exercises/forget-the-map/wrong-try-more-often.patch'
import stampsTooSolution from './exercises/stamps-too/solution.patch'
import wrongSayThatStampMayBeRepeated from './exercises/stamps-too/wrong-say-that-stamp-may-be-repeated.patch'
import wrongWaitLongerForAnswer from './exercises/stamps-too/wrong-wait-longer-for-answer.patch'
import tryAgainSoonerSolution from './exercises/try-again-sooner/solution.patch'
import wrongAsShortAsCanBe from './exercises/try-again-sooner/wrong-as-short-as-can-be.patch'
import wrongGiveUpSooner from './exercises/try-again-sooner/wrong-give-up-sooner.patch'

const reads = (run: Run) => run.requests().filter(({ method }) => method === 'read')

const most = { p99Ms: 50, moreCalls: 15 }
function p99Ms(run: Run) {
  const waits = reads(run).map(({ latencyMs = run.endMs }) => latencyMs)
  return Math.ceil(run.percentile(waits, 0.99))
}
/** Calls to the shards beyond one for each request, in percent. */
const moreCalls = (run: Run) =>
  Math.round((100 * run.calls('shard').length) / run.requests().length) - 100

/** A read that was answered, though no shard has ever told of that customer. */
function madeUp(run: Run) {
  const answers = run.calls('shard').filter(({ outcome }) => outcome === 'ok')
  const known = new Set(answers.map(({ payload }) => payload.id))
  const read = reads(run).find(({ outcome, payload }) => outcome === 'ok' && !known.has(payload.id))
  return (
    read && {
      event: read.endEvent,
      because: `customer ${read.payload.id} got an answer that came from no shard`,
    }
  )
}

export default [
  exercise({
    id: 'forget-the-map',
    title: 'Forget the map',
    task: 'The service in `naive` knows by heart who lives where. Let it find everybody, before the move and after it, and know nothing about shards. Why has trying again not helped?',
    hint: 'There is an ambassador already, and nobody talks to it. It has a method `send` that takes `{ method, id, mayRepeat }`.',
    answer:
      'Because the line was fine, and the address wrong. Trying again helps against chance. Against a wrong map only a new map helps, and the service would have to be built and deployed for one.',
    scenario: 'shard-moves',
    variant: 'naive',
    check: always('everybody is found, and the service knows no shard', (run) => {
      const lost = reads(run).find(({ outcome }) => outcome === 'failed')
      if (lost) {
        const because = `customer ${lost.payload.id} was there, and nobody found them`
        return { event: lost.endEvent, because }
      }
      const knows = run.calls('shard').find(({ from }) => from === 'profile')
      return knows && { event: knows.event, because: `the service called ${knows.to} by its name` }
    }),
    solution: forgetTheMapSolution,
    wrong: [
      {
        title: 'Try more often',
        told: 'nobody found them',
        edits: wrongTryMoreOften,
      },
      {
        title: 'Put the new address into the list',
        told: 'nobody found them',
        edits: wrongPutNewAddressIntoList,
      },
      {
        title: 'Try both addresses',
        told: 'by its name',
        edits: wrongTryBothAddresses,
      },
    ],
  }),

  exercise({
    id: 'stamps-too',
    title: 'Stamps, too',
    task: 'On a bad line reads are repeated and stamps are not, so some customers get an error. Let everybody have their stamp, and nobody two. Why can’t the ambassador do it alone?',
    hint: 'A repeated call keeps the number of its request: a handler’s second parameter has it as `id`, in `shard.ts` too. What could the shard remember?',
    answer:
      'It sees silence, and silence is the same whether the question got lost or the answer. Only the shard knows whether it has done something, and it needs a key that tells it that the second question is the first one again.',
    scenario: 'bad-line',
    check: always('every stamp is given, and given once', (run) => {
      const lost = run.requests().find(({ method, outcome }) => {
        return method === 'stamp' && outcome !== 'ok' && outcome !== 'pending'
      })
      if (lost) return { event: lost.endEvent, because: `customer ${lost.payload.id} got an error` }
      const asked = new Map<number, Set<number>>()
      for (const { payload, request, startedMs, outcome, result, endEvent } of run.calls(
        'shard',
        'stamp',
      )) {
        const mine = asked.get(payload.id) ?? new Set()
        asked.set(payload.id, mine)
        if (startedMs !== undefined) mine.add(request)
        if (outcome === 'ok' && result.stamps !== (payload.id % 10) + mine.size)
          return {
            event: endEvent,
            because: `customer ${payload.id} got two stamps for one coffee`,
          }
      }
      return undefined
    }),
    solution: stampsTooSolution,
    wrong: [
      {
        title: 'Say that a stamp may be repeated',
        told: 'two stamps for one coffee',
        edits: wrongSayThatStampMayBeRepeated,
      },
      {
        title: 'Wait longer for the answer',
        told: 'got an error',
        edits: wrongWaitLongerForAnswer,
      },
    ],
  }),

  exercise({
    id: 'try-again-sooner',
    title: 'Quick on a bad line',
    task: 'Targets, for `bad-line`: 99 of 100 reads within 50 ms, and at most 15 calls to the shards more for each hundred. How do you find the right time to wait?',
    hint: 'In `ambassador.ts` a lost message is noticed after `waitMs`. How long does a shard take when nothing is lost?',
    answer:
      'From the shard’s own times: a little more than nearly all of its answers take, that is, above its P99. Shorter, and one repeats what was on its way; the shard then has the more to do the slower it is. Longer, and everybody whose message got lost waits for nothing.',
    scenario: 'bad-line',
    targets: [
      { title: 'P99 of reads', unit: 'ms', atMost: most.p99Ms, measure: p99Ms },
      { title: 'More calls to the shards', unit: '%', atMost: most.moreCalls, measure: moreCalls },
    ],
    check: always('99 % within 50 ms, for 15 % more calls', (run) => {
      const more = moreCalls(run)
      if (more > most.moreCalls)
        return { because: `the shards got ${more} % more calls than there were` }
      const p99 = p99Ms(run)
      return p99 > most.p99Ms ? { because: `one read in a hundred took ${p99} ms` } : madeUp(run)
    }),
    solution: tryAgainSoonerSolution,
    wrong: [
      {
        title: 'As short as can be',
        told: 'more calls than there were',
        edits: wrongAsShortAsCanBe,
      },
      {
        title: 'Give up sooner',
        told: 'one read in a hundred took',
        edits: wrongGiveUpSooner,
      },
    ],
  }),
]
