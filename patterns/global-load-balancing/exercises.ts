import { always, exercise, type Run } from 'orrery'
import falseAlarmSolution from './exercises/false-alarm/solution.patch'
import wrongLookMoreSeldom from './exercises/false-alarm/wrong-look-more-seldom.patch'
import wrongTenInRow from './exercises/false-alarm/wrong-ten-in-row.patch'
import leadAwaySolution from './exercises/lead-away/solution.patch'
import wrongShortTtl from './exercises/lead-away/wrong-short-ttl.patch'
import wrongTryAgain from './exercises/lead-away/wrong-try-again.patch'
import theSecondDisasterSolution from './exercises/the-second-disaster/solution.patch'
import wrongAllToOtherOne from './exercises/the-second-disaster/wrong-all-to-other-one.patch'
import wrongAskMoreOften from './exercises/the-second-disaster/wrong-ask-more-often.patch'

const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`
const cities = ['berlin', 'boston', 'tokyo']
const named = (city: string) => city[0]!.toUpperCase() + city.slice(1)

/** Requests that had no answer though the fire was more than `graceMs` ago. */
const stranded = (run: Run, graceMs: number) =>
  run.requests().filter(({ sentMs, outcome }) => outcome !== 'ok' && sentMs > 5_000 + graceMs)

const helpless = (graceMs: number) => (run: Run) => {
  const last = stranded(run, graceMs).at(-1)
  return (
    last && {
      event: last.event,
      because: `${seconds(last.sentMs - 5_000)} after the fire ${named(last.from)} still got no page`,
    }
  )
}

/** What the slowest twentieth of a city waits from 8 s on. */
const tail = (run: Run, city: string) => {
  const late = run.requests().filter(({ from, sentMs }) => from === city && sentMs > 8_000)
  return run.percentile(
    late.map(({ latencyMs, outcome }) => (outcome === 'ok' ? (latencyMs ?? 0) : 3_000)),
    0.95,
  )
}

const regions = ['Europe', 'America', 'Asia']
/** `browser#2` is in Boston, `gate#2` in America. */
const placeOf = (places: string[], instance: string) => places[Number(instance.split('#')[1]) - 1]!

export default [
  exercise({
    id: 'lead-away',
    title: 'Lead them away',
    task: 'In `naive` Berlin is sent to the fire for ever. Let its visitors have pages again, at most 3 s after. Why do some fail for a second longer, though the name service knows?',
    hint: '`names.ts` never asks whether a region lives. `gate` answers `health`, and `every` does something again and again. How long may a region be silent before you believe it?',
    answer:
      'Because they don’t ask. Each network keeps its answer for a TTL, and goes by it. So failing over takes as long as it takes to notice, and then a TTL on top; no name service can do it at once.',
    scenario: 'region-burns',
    variant: 'naive',
    check: always('3 s after the fire everybody has pages', helpless(3_000)),
    solution: leadAwaySolution,
    wrong: [
      {
        title: 'A short TTL',
        told: 'still got no page',
        edits: wrongShortTtl,
      },
      {
        title: 'Try again',
        told: 'still got no page',
        edits: wrongTryAgain,
      },
    ],
  }),

  exercise({
    id: 'false-alarm',
    title: 'No false alarm',
    task: 'In `hasty` one lost check sends all of Boston over the ocean, though America is well. Let nobody be sent away from a healthy region, and everybody from a burnt one within 2.5 s. What does the calm cost?',
    hint: 'Look at `isUp` in `names.ts`: how much does it know after one silence?',
    answer:
      'Time. Each further check that has to fail is another half second in which visitors are sent into the fire. Two in a row are a common compromise: it is rare that two get lost, one after the other, where nothing is wrong.',
    scenario: 'check-is-lost',
    variant: 'hasty',
    trials: [{ scenario: 'region-burns', seeds: 2 }],
    check: always('nobody leaves a healthy region, and nobody stays in a burnt one', (run) => {
      const isOnFire = run.scenario === 'region-burns'
      const astray = run.calls('gate', 'get').find(({ from, to, sentMs }) => {
        const isHome = from.split('#')[1] === to.split('#')[1]
        return !isHome && !(isOnFire && from === 'browser#1' && sentMs > 5_000)
      })
      const city = astray && named(placeOf(cities, astray.from))
      if (astray)
        return {
          event: astray.event,
          because: `${city} was sent to ${placeOf(regions, astray.to)}, though its own region is well`,
        }
      return isOnFire ? helpless(2_500)(run) : undefined
    }),
    solution: falseAlarmSolution,
    wrong: [
      {
        title: 'Ten in a row',
        told: 'still got no page',
        edits: wrongTenInRow,
      },
      {
        title: 'Look more seldom',
        told: 'still got no page',
        edits: wrongLookMoreSeldom,
      },
    ],
  }),

  exercise({
    id: 'the-second-disaster',
    title: 'The second disaster',
    task: 'Now 55 visitors a second come from each city. When Europe burns, America takes all of Berlin and falls as well. Targets, from 8 s on: 95 of 100 visitors wait 500 ms at most, in every city. Why is it right to send somebody past the nearest region?',
    hint: 'Two regions make 200 pages a second, and 165 are wanted. `lookup` in `names.ts` gives everybody from Berlin the same answer.',
    answer:
      'A page from the far side of the world takes a quarter of a second. One from a region that gets more than it can do takes longer with every minute. If the nearest takes all, no region may be more than half full before; spread over two, each may be two thirds full.',
    scenario: 'region-burns',
    knobs: { visitors: 55 },
    suspends: ['everybody is served by the nearest region that lives'],
    trials: [{ seeds: 3 }],
    targets: cities.map((city) => ({
      title: `P95 in ${named(city)}`,
      unit: 'ms',
      atMost: 500,
      measure: (run: Run) => tail(run, city),
    })),
    check: always('from 8 s on 95 of 100 wait 500 ms at most', (run) => {
      const slow = cities.find((city) => tail(run, city) > 500)
      if (!slow) return undefined
      return {
        because: `in ${named(slow)} every twentieth waits ${Math.round(tail(run, slow))} ms or longer`,
      }
    }),
    solution: theSecondDisasterSolution,
    wrong: [
      {
        title: 'All to the other one',
        told: 'every twentieth waits',
        edits: wrongAllToOtherOne,
      },
      {
        title: 'Ask more often',
        told: 'every twentieth waits',
        edits: wrongAskMoreOften,
      },
    ],
  }),
]
