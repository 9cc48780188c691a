import { always, exercise, type Run } from 'orrery'
import oldServersSolution from './exercises/old-servers/solution.patch'
import wrongStopItAtOnceBalancer from './exercises/old-servers/wrong-stop-it-at-once-balancer.patch'
import wrongStopOldOneAndLet from './exercises/old-servers/wrong-stop-old-one-and-let.patch'
import patienceSolution from './exercises/patience/solution.patch'
import wrongLookMoreOftenToBe from './exercises/patience/wrong-look-more-often-to-be.patch'
import wrongWaitForTwoSecondsBothWays from './exercises/patience/wrong-wait-for-two-seconds-both-ways.patch'
import slowStartSolution from './exercises/slow-start/solution.patch'
import wrongLookTwiceAsOften from './exercises/slow-start/wrong-look-twice-as-often.patch'
import wrongMorePatience from './exercises/slow-start/wrong-more-patience.patch'
import wrongRoomForEverybody from './exercises/slow-start/wrong-room-for-everybody.patch'

/** Times that the fleet began to grow after it had shrunk, or the other way round. */
function turns(run: Run): number {
  const rows = [...run.events('launch'), ...run.events('drain')].sort((a, b) => a.event - b.event)
  return rows.filter(({ kind }, at) => at > 0 && kind !== rows[at - 1]!.kind).length
}

/** What the slowest of twenty readers wait. */
function p95(run: Run): number {
  const waits = run.requests().map(({ latencyMs = run.endMs }) => latencyMs)
  return Math.round(run.percentile(waits, 0.95))
}

/** Servers paid for, from the order to the end; two are there from the start. */
function paid(run: Run): number {
  const ordered = run.events('launch').map(({ atMs }) => run.endMs - atMs)
  const saved = run.events('stop').map(({ atMs }) => run.endMs - atMs)
  const sum = (all: number[]) => all.reduce((a, b) => a + b, 0)
  return Math.round((10 * (sum(ordered) - sum(saved))) / run.endMs) / 10 + 2
}

export default [
  exercise({
    id: 'patience',
    title: 'Patience in one direction',
    task: 'Let the naive loop go on growing at once, but stop a server only when the servers have been less than half busy for two seconds without a break. Why not wait before growing too?',
    hint: '`scaler.ts` looks every 200 ms. Count how often in a row it saw too little to do.',
    answer:
      'Too few servers are paid by readers at once, too many in a little money later. Waiting before a start makes each rush last two seconds longer.',
    scenario: 'flapping',
    variant: 'naive',
    check: always('the fleet turns at most twelve times in a day', (run) => {
      const found = turns(run)
      return found > 12 ? { because: `it turned ${found} times` } : undefined
    }),
    solution: patienceSolution,
    wrong: [
      {
        title: 'Wait for two seconds both ways',
        told: 'one in twenty waits',
        edits: wrongWaitForTwoSecondsBothWays,
      },
      {
        title: 'Look more often, to be closer to the load',
        told: 'it turned',
        edits: wrongLookMoreOftenToBe,
      },
    ],
  }),

  exercise({
    id: 'slow-start',
    title: 'A start that takes three times as long',
    task: 'Servers now take 1.5 s to start. Reach both: **19 of 20 readers wait at most 150 ms, and at most 12 servers are paid for on average.** More patience, or a look twice as often, is enough on some days. Why not on all?',
    hint: 'See in *Servers* when the new ones come, and when they would have been needed. What in `scaler.ts` decides how much room the others have until then?',
    answer:
      'In 1.5 s of the morning the load grows by more than a server can do, and only room that is already there helps until the new ones come: a lower target. Patience and a shorter look keep some room too, but by chance: a measurement that happened to be high is held on to. That is a lower target which nobody has chosen.',
    scenario: 'day',
    knobs: { startMs: 1_500 },
    suspends: ['it costs at most 70 % of a fleet sized for noon'],
    check: always('19 of 20 readers wait at most 150 ms, with 12 servers on average', (run) => {
      if (p95(run) > 150) return { because: `one reader in twenty waits more than ${p95(run)} ms` }
      return paid(run) > 12 ? { because: `${paid(run)} servers are paid for` } : undefined
    }),
    targets: [
      { title: 'what 19 of 20 readers wait at most', unit: 'ms', atMost: 150, measure: p95 },
      { title: 'servers paid for, on average', atMost: 12, measure: paid },
    ],
    solution: slowStartSolution,
    wrong: [
      {
        title: 'Look twice as often',
        told: 'one reader in twenty waits',
        edits: wrongLookTwiceAsOften,
      },
      {
        title: 'More patience',
        told: 'one reader in twenty waits',
        edits: wrongMorePatience,
      },
      {
        title: 'Room for everybody',
        told: 'servers are paid for',
        edits: wrongRoomForEverybody,
      },
    ],
  }),

  exercise({
    id: 'old-servers',
    title: 'None older than ten seconds',
    task: 'The program has a leak, and a server that is ten seconds old runs out of memory. Replace each before that. Two must always take requests, and no reader may lose a page. In which order do you start, wait and stop, and why?',
    hint: '`server.ts` runs from its top when a server begins. `platform` works there too, and `self.instance` is its own name.',
    answer:
      'The new one first, else fewer are there for as long as a start takes. Then the old one leaves the balancer, finishes what it has, and ends. Waiting before it has left would never end, since new requests keep coming; ending before the wait loses pages. That readers try again is no help to the one who has just paid for something.',
    scenario: 'day',
    suspends: ['the number of servers follows the load, and not each measurement'],
    check: always('none takes requests for over ten seconds, and two always do', (run) => {
      const since = new Map([
        ['server#1', 0],
        ['server#2', 0],
      ])
      const rows = [...run.events('restart'), ...run.events('drain')]
      for (const { kind, event, atMs, instance, peer } of rows.sort((a, b) => a.event - b.event)) {
        if (kind === 'restart') since.set(instance, atMs)
        else since.delete(peer)
        const old = [...since].find(([, fromMs]) => atMs - fromMs > 10_000)
        if (old) return { event, because: `${old[0]} is there for more than ten seconds` }
        if (since.size < 2)
          return { event, because: `${peer} goes, and ${since.size} of the two are left` }
      }
      return undefined
    }),
    solution: oldServersSolution,
    wrong: [
      {
        title: 'Stop the old one, and let the scaler see that one is missing',
        told: 'of the two are left',
        edits: wrongStopOldOneAndLet,
      },
      {
        title: 'Stop it at once: the balancer will notice',
        told: 'a reader’s page is',
        edits: wrongStopItAtOnceBalancer,
      },
    ],
  }),
]
