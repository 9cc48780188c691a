import { always, exercise, type Run } from 'orrery'
import aNewLogoSolution from './exercises/a-new-logo/solution.patch'
import wrongForgetAllPictures from './exercises/a-new-logo/wrong-forget-all-pictures.patch'
import wrongKeepEverythingForSecondAtMost from './exercises/a-new-logo/wrong-keep-everything-for-second-at-most.patch'
import notAllAtOnceSolution from './exercises/not-all-at-once/solution.patch'
import wrongKeepThemForLonger from './exercises/not-all-at-once/wrong-keep-them-for-longer.patch'
import wrongLittleChance from './exercises/not-all-at-once/wrong-little-chance.patch'
import oneFetchForAllSolution from './exercises/one-fetch-for-all/solution.patch'
import wrongKeepPromiseForGood from './exercises/one-fetch-for-all/wrong-keep-promise-for-good.patch'
import wrongShowOldOneMeanwhile from './exercises/one-fetch-for-all/wrong-show-old-one-meanwhile.patch'

/** The second in which the origin is asked for most, and how much that is. */
function peak(run: Run) {
  const asked = run.calls('origin', 'get')
  let busiest = { count: 0, event: 0 }
  let last = 0
  for (const [first, { sentMs, event }] of asked.entries()) {
    while ((asked[last]?.sentMs ?? Number.POSITIVE_INFINITY) < sentMs + 1_000) last += 1
    if (last - first > busiest.count) busiest = { count: last - first, event }
  }
  return busiest
}

/** The first picture that was shown though it had been kept for too long. */
function tooOld(run: Run) {
  const fetched = new Map<string, number>()
  const answers = run.calls('origin', 'get').filter(({ outcome }) => outcome === 'ok')
  for (const { event, to, payload, sentMs, endMs = run.endMs } of run.calls('edge', 'get')) {
    for (let next = answers[0]; next && (next.endMs ?? 0) <= endMs; next = answers[0]) {
      fetched.set(`${next.from} ${next.payload.picture}`, next.endMs ?? 0)
      answers.shift()
    }
    const ageMs = sentMs - (fetched.get(`${to} ${payload.picture}`) ?? 0)
    if (ageMs > run.knobs.ttlMs + 1_500)
      return {
        event,
        because: `picture ${payload.picture} was kept for ${(ageMs / 1_000).toFixed(1)} s`,
      }
  }
  return undefined
}

const most = { fetches: 100, oldLogoMs: 1_000 }
const logos = (run: Run) =>
  run.requests().filter(({ method, payload }) => method === 'get' && payload.picture === 1)
const lastOld = (run: Run) => logos(run).findLast(({ result }) => result?.version === 1)
/** How long after the change somebody still asked for the logo and got the old one. */
function oldLogoMs(run: Run) {
  const change = run.requests().find(({ method }) => method === 'change')
  return Math.max(0, Math.ceil((lastOld(run)?.sentMs ?? 0) - (change?.sentMs ?? 0)))
}

export default [
  exercise({
    id: 'not-all-at-once',
    title: 'No rush at the origin',
    task: 'In `naive` every picture may be kept for exactly the TTL. Bring the origin’s busiest second down to 100 requests, and keep nothing for longer than it may be. Why does the number of requests in all hardly change?',
    hint: '`keep` in `edge.ts` knows until when a picture is good. All were pushed in the same instant; what could make them expire apart?',
    answer:
      'Each picture expires once, and whoever asks next has it fetched, as before. Only the instants differ: what was one second’s work is spread over five.',
    scenario: 'release',
    variant: 'naive',
    check: always('no rush at the origin, and nothing kept too long', (run) => {
      const { count, event } = peak(run)
      if (count > most.fetches)
        return { event, because: `the origin was asked for ${count} within a second` }
      return tooOld(run)
    }),
    solution: notAllAtOnceSolution,
    wrong: [
      {
        title: 'Keep them for longer',
        told: 'was kept for',
        edits: wrongKeepThemForLonger,
      },
      {
        title: 'A little chance',
        told: 'within a second',
        edits: wrongLittleChance,
      },
    ],
  }),

  exercise({
    id: 'one-fetch-for-all',
    title: 'One fetch for all who wait',
    task: 'A popular picture that has expired is fetched several times, since many ask while the first answer is under way. Let an edge fetch each only once at a time. Why does each picture still need a TTL of its own?',
    hint: '`get` in `edge.ts` awaits the answer of the origin. A promise can be awaited by many: keep it under the picture’s number until it is there.',
    answer:
      'A hundred pictures that end together are still a hundred fetches. Joining the requests helps with popular pictures, a TTL by chance with many pictures. CDNs do both.',
    scenario: 'release',
    trials: [{ knobs: { filled: 'pull', ttlMs: 4_000 }, seeds: 2 }],
    check: always('an edge fetches a picture once at a time', (run) => {
      const open = new Map<string, number>()
      for (const { event, from, payload, sentMs, endMs = run.endMs } of run.calls(
        'origin',
        'get',
      )) {
        const what = `${from} ${payload.picture}`
        if ((open.get(what) ?? 0) > sentMs)
          return {
            event,
            because: `${from} asked for picture ${payload.picture} while it was being fetched`,
          }
        open.set(what, endMs)
      }
      return tooOld(run)
    }),
    solution: oneFetchForAllSolution,
    wrong: [
      {
        title: 'Keep the promise for good',
        told: 'was kept for',
        edits: wrongKeepPromiseForGood,
      },
      {
        title: 'Show the old one meanwhile',
        told: 'while it was being fetched',
        edits: wrongShowOldOneMeanwhile,
      },
    ],
  }),

  exercise({
    id: 'a-new-logo',
    title: 'A new logo',
    task: 'Targets, for `new-logo`: a second after the change nobody gets the old one, and the origin is never asked for more than 100 pictures in a second. What would a new name, `logo-2`, do better?',
    hint: "`change` in `origin.ts` tells nobody. Each edge has a method `forget` that takes `{ picture }`, and `instances('edge')` names them.",
    answer:
      'A page that names `logo-2` can’t get the old picture, from no edge and no browser, and nobody has to be told. Telling reaches the edges that you know, not the copies in browsers. So give a new version a new name, and keep it for ever.',
    scenario: 'new-logo',
    targets: [
      {
        title: 'The old logo, after the change',
        unit: 'ms',
        atMost: most.oldLogoMs,
        measure: oldLogoMs,
      },
      {
        title: 'Pictures in the origin’s busiest second',
        atMost: most.fetches,
        measure: (run) => peak(run).count,
      },
    ],
    check: always('the new logo is everywhere within a second, and the origin at ease', (run) => {
      const { count, event } = peak(run)
      if (count > most.fetches)
        return { event, because: `the origin was asked for ${count} within a second` }
      const old = lastOld(run)
      if (old && oldLogoMs(run) > most.oldLogoMs)
        return { event: old.event, because: `somebody in ${old.from} still gets the old logo` }
      const none = logos(run).find(
        ({ outcome, result }) => outcome !== 'pending' && !result?.version,
      )
      return none && { event: none.event, because: `somebody in ${none.from} gets no logo at all` }
    }),
    solution: aNewLogoSolution,
    wrong: [
      {
        title: 'Keep everything for a second at most',
        told: 'within a second',
        edits: wrongKeepEverythingForSecondAtMost,
      },
      {
        title: 'Forget all pictures',
        told: 'within a second',
        edits: wrongForgetAllPictures,
      },
    ],
  }),
]
