import { always, exercise, partition, type Run } from 'orrery'
import aNameServiceThatLooksSolution from './exercises/a-name-service-that-looks/solution.patch'
import wrongCheckHealthAndKeepTtl from './exercises/a-name-service-that-looks/wrong-check-health-and-keep-ttl.patch'
import wrongLeaveOut from './exercises/a-name-service-that-looks/wrong-leave-out.patch'
import wrongTtlOf10Ms from './exercises/a-name-service-that-looks/wrong-ttl-of-10-ms.patch'
import moveQuietlySolution from './exercises/move-quietly/solution.patch'
import wrongGiveNewMachineSecond from './exercises/move-quietly/wrong-give-new-machine-second.patch'
import wrongTtlOfNothing from './exercises/move-quietly/wrong-ttl-of-nothing.patch'
import theNextAddressSolution from './exercises/the-next-address/solution.patch'
import wrongAskNameServiceAgain from './exercises/the-next-address/wrong-ask-name-service-again.patch'
import wrongTrySameAddressAgain from './exercises/the-next-address/wrong-try-same-address-again.patch'

const pages = (run: Run) => run.requests().filter(({ method }) => method === 'open')
const failed = (run: Run) =>
  pages(run).filter(({ outcome }) => outcome !== 'ok' && outcome !== 'pending')

/** How often the name service was asked, a second, rounded up to a tenth. */
const lookups = (run: Run) =>
  Math.ceil((10_000 * run.calls('dns', 'lookup').length) / run.endMs) / 10
const most = { errors: 60, lookups: 20 }

export default [
  exercise({
    id: 'the-next-address',
    title: 'A dead server, and no error',
    task: 'In `naive` a visitor whose server is dead sees an error, though the answer of the name service holds two more addresses. Let nobody see one. Why is the dead server still called, and by whom?',
    hint: '`open` in `browser.ts` takes the first of the addresses and forgets the others. `get` rejects when nobody answers.',
    answer:
      'By everybody whose copy of the list begins with it, until that copy has run out. Nobody can call the copies back. The client now pays with one call in vain, and the visitor doesn’t notice.',
    scenario: 'server-dies',
    variant: 'naive',
    trials: [{ faults: [partition('server#1', '*').from(2_000).until(3_000)], seeds: 2 }],
    check: always('no visitor sees an error', (run) => {
      const hurt = failed(run)
      const [first] = hurt
      return (
        first && {
          event: first.endEvent,
          because: `${hurt.length} visitors did, the first from network ${first.payload.network}`,
        }
      )
    }),
    solution: theNextAddressSolution,
    wrong: [
      {
        title: 'Try the same address again',
        told: 'visitors did',
        edits: wrongTrySameAddressAgain,
      },
      {
        title: 'Ask the name service again',
        told: 'visitors did',
        edits: wrongAskNameServiceAgain,
      },
    ],
  }),

  exercise({
    id: 'move-quietly',
    title: 'Move without an error',
    task: 'In `naive` the old machine is switched off as soon as its record is replaced. Visitors’ programs are not yours to change. Let nobody see an error, and don’t let the name service be asked more than 20 times a second. How long is enough?',
    hint: '`move` in `admin.ts` replaces the record and stops the old machine in one go. `sleep` waits.',
    answer:
      'One TTL: the last copy was made just before the record changed. With programs that keep an address longer than that, as long as the worst of them, which nobody knows. So look at the old machine’s calls, and switch it off when there are none.',
    scenario: 'server-moves',
    variant: 'naive',
    trials: [{ knobs: { ttlMs: 1_500 }, seeds: 2 }],
    check: always('nobody notices the move, and lookups stay few', (run) => {
      const [first] = failed(run)
      if (first)
        return {
          event: first.endEvent,
          because: `network ${first.payload.network} still called the old machine, which was off`,
        }
      const perSecond = lookups(run)
      if (perSecond > most.lookups)
        return { because: `the name service was asked ${perSecond} times a second` }
      return run.calls('server', 'stop').length > 0
        ? undefined
        : { because: 'the old machine is still on' }
    }),
    solution: moveQuietlySolution,
    wrong: [
      {
        title: 'Give the new machine a second to warm up',
        told: 'still called the old machine',
        edits: wrongGiveNewMachineSecond,
      },
      {
        title: 'A TTL of nothing',
        told: 'times a second',
        edits: wrongTtlOfNothing,
      },
    ],
  }),

  exercise({
    id: 'a-name-service-that-looks',
    title: 'A name service that looks',
    task: 'Targets, for `server-dies` with the naive program, which is out there and stays as it is: 60 visitors at most see an error, and the name service is asked 20 times a second at most. Why is a TTL of a few milliseconds no answer?',
    hint: 'In `dns.ts` the dead server stays in `records` until somebody takes it out by hand. Could the name service call each of them now and then? And how long may an answer be kept, so that the rest fades quickly?',
    answer:
      'With such a TTL every page begins with a lookup, and the name service becomes the thing that must not be slow or down. Nor does it shorten the two seconds in which nobody has noticed anything. Name services that check health exist; what stays is the wait for copies to run out, after the check has found out.',
    scenario: 'server-dies',
    variant: 'naive',
    suspends: ['while a server lives, everybody gets a page'],
    targets: [
      {
        title: 'Visitors who saw an error',
        atMost: most.errors,
        measure: (run) => failed(run).length,
      },
      { title: 'Lookups a second', atMost: most.lookups, measure: lookups },
    ],
    check: always('60 errors and 20 lookups a second at most', (run) => {
      const errors = failed(run).length
      if (errors > most.errors) return { because: `${errors} visitors saw an error` }
      const perSecond = lookups(run)
      if (perSecond > most.lookups)
        return { because: `the name service was asked ${perSecond} times a second` }
      const [death] = run.events('crash')
      const wasNamed = run
        .calls('dns', 'lookup')
        .some(({ result }) => result?.addresses?.[0] === death?.instance)
      if (!death || wasNamed) return undefined
      return {
        because: `${death.instance} never came first, and nobody could know that it would die`,
      }
    }),
    solution: aNameServiceThatLooksSolution,
    wrong: [
      {
        title: 'A TTL of 10 ms',
        told: 'saw an error',
        edits: wrongTtlOf10Ms,
      },
      {
        title: 'Check health, and keep the TTL',
        told: 'saw an error',
        edits: wrongCheckHealthAndKeepTtl,
      },
      {
        title: 'Leave out the one that is going to die',
        told: 'nobody could know',
        edits: wrongLeaveOut,
      },
    ],
  }),
]
