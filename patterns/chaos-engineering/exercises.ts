import { always, eventually, exercise, type Run } from 'orrery'
import everyPairSolution from './exercises/every-pair/solution.patch'
import wrongAllPairsAtSameTime from './exercises/every-pair/wrong-all-pairs-at-same-time.patch'
import wrongEachServerAndItsNeighbour from './exercises/every-pair/wrong-each-server-and-its-neighbour.patch'
import handOnTheSwitchSolution from './exercises/hand-on-the-switch/solution.patch'
import wrongEndItAtFirstError from './exercises/hand-on-the-switch/wrong-end-it-at-first-error.patch'
import wrongLookAtFiveSeconds from './exercises/hand-on-the-switch/wrong-look-at-five-seconds.patch'
import wrongStopOnlyOneServer from './exercises/hand-on-the-switch/wrong-stop-only-one-server.patch'
import whoeverIsLeftSolution from './exercises/whoever-is-left/solution.patch'
import wrongAskNeighbourOnceMore from './exercises/whoever-is-left/wrong-ask-neighbour-once-more.patch'
import wrongAskNextButOne from './exercises/whoever-is-left/wrong-ask-next-but-one.patch'

const lost = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

const mostHurt = 9

/** Whether the drill still sets out to stop two servers together, long enough to matter. */
function strikesTwo(run: Run) {
  const blows = run
    .calls('server', 'strike')
    .filter(
      ({ payload }) => payload.how === 'dead' && payload.forMs >= Math.min(run.knobs.lastMs, 1_000),
    )
  return blows.some((a) => blows.some((b) => a.to !== b.to && Math.abs(a.sentMs - b.sentMs) < 50))
}

export default [
  exercise({
    id: 'whoever-is-left',
    title: 'Any two may die',
    task: 'The naive balancer asks one server and its neighbour. Let it serve every customer, whichever two servers are stopped. Why would a fifth server not have helped?',
    hint: '`fetch` in `balancer.ts` knows where in the list it began. It may go on until it has been round.',
    answer:
      'There would be five pairs of neighbours instead of four, and each of them still loses the customers who come to its first. Not strength was missing, two servers are plenty for this load; the way to them was.',
    variant: 'naive',
    scenario: 'programme',
    trials: [
      { knobs: { partner: 'server#4' }, seeds: 1 },
      { knobs: { partner: 'server#1' }, seeds: 1 },
    ],
    check: always('every customer gets a page', (run) => {
      const [first] = lost(run)
      const { partner } = run.knobs
      return (
        first && {
          event: first.event,
          because: `${lost(run).length} customers got no page while server#2 and ${partner} were stopped`,
        }
      )
    }),
    solution: whoeverIsLeftSolution,
    wrong: [
      {
        title: 'Ask the neighbour once more',
        told: 'while server#2 and server#3 were stopped',
        edits: wrongAskNeighbourOnceMore,
      },
      {
        title: 'Ask the next but one',
        told: 'while server#2 and server#4 were stopped',
        edits: wrongAskNextButOne,
      },
    ],
  }),

  exercise({
    id: 'every-pair',
    title: 'Every pair',
    task: 'The programme tries one pair of servers. Let it try each pair there is, one after the other, while customers come (for twelve seconds), and never more than two servers at once. How many pairs would twenty servers have?',
    hint: '`programme` in `drill.ts` makes a list of blows, and a blow may have several servers. A pair is a server and one that comes later in the list.',
    answer:
      '20 × 19 / 2 = 190, and 1,140 threes. By hand nobody does that, and a release a day makes it all uncertain again. So a machine tries them, at random and for ever.',
    scenario: 'programme',
    check: eventually('each pair is stopped together once, and never three', (run) => {
      const ill = new Set<string>()
      const tried = new Set<string>()
      for (const { event, atMs, name, instance, payload } of run.events('state')) {
        if (name !== 'is' || atMs > 12_000) continue
        if (payload === 'well') ill.delete(instance)
        else ill.add(instance)
        if (ill.size > 2) return { event, because: `${ill.size} servers were stopped at once` }
        if (ill.size === 2) tried.add([...ill].sort().join(' and '))
      }
      const names = ['server#1', 'server#2', 'server#3', 'server#4']
      const missing = names
        .flatMap((a, at) => names.slice(at + 1).map((b) => `${a} and ${b}`))
        .find((pair) => !tried.has(pair))
      return missing ? { because: `${missing} were never stopped together` } : undefined
    }),
    solution: everyPairSolution,
    wrong: [
      {
        title: 'Each server and its neighbour',
        told: 'were never stopped together',
        edits: wrongEachServerAndItsNeighbour,
      },
      {
        title: 'All pairs at the same time',
        told: 'servers were stopped at once',
        edits: wrongAllPairsAtSameTime,
      },
    ],
  }),

  exercise({
    id: 'hand-on-the-switch',
    title: 'A quicker hand',
    task: 'In *The same drill, with a hand on the switch* ten customers and more pay for what is learnt. Let it be nine at most; but a drill in which only one or two are hurt goes on. Why does the guard look at customers and not at processors or at servers that are up?',
    hint: 'The guard in `drill.ts` looks at ten reports, which is a second [5]. Until a fifth of a whole second’s customers is lost, most of that second has gone by. It could look at less time, or count people.',
    answer:
      'Two servers down are no harm as long as everybody is served: that is what the drill wants to show. And all four may be up and idle while customers get errors. Only the customers’ answers say whether the experiment costs anybody anything.',
    variant: 'naive',
    scenario: 'guarded',
    trials: [{ knobs: { lastMs: 100 } }],
    suspends: [
      'in every second 95 % of the customers are served within a second',
      'nobody is turned away while there is a server that was not asked',
    ],
    targets: [
      { title: 'Customers who got no page', atMost: mostHurt, measure: (run) => lost(run).length },
    ],
    check: always('the drill costs nine customers at most, and goes on for one or two', (run) => {
      const hurt = lost(run)
      const end = run.events('state').find(({ name }) => name === 'ended')
      const before = hurt.filter(({ endMs = run.endMs }) => end && endMs <= end.atMs).length
      if (!strikesTwo(run))
        return { because: 'the drill has to stop two servers together, for as long as before' }
      if (hurt.length > mostHurt)
        return { event: hurt[mostHurt]?.event, because: `${hurt.length} customers got no page` }
      return end && before < 3
        ? { event: end.event, because: `the drill was ended when ${before} had got no page` }
        : undefined
    }),
    solution: handOnTheSwitchSolution,
    wrong: [
      {
        title: 'End it at the first error',
        told: 'the drill was ended when',
        edits: wrongEndItAtFirstError,
      },
      {
        title: 'Look at five seconds, which is steadier',
        told: 'customers got no page',
        edits: wrongLookAtFiveSeconds,
      },
      {
        title: 'Stop only one server',
        told: 'two servers together',
        edits: wrongStopOnlyOneServer,
      },
    ],
  }),
]
