import { always, exercise, type Run } from 'orrery'
import finishSolution from './exercises/finish/solution.patch'
import wrongSendItToGreen from './exercises/finish/wrong-send-it-to-green.patch'
import wrongWaitForSecondTwiceMean from './exercises/finish/wrong-wait-for-second-twice-mean.patch'
import gateSolution from './exercises/gate/solution.patch'
import wrongNoteFailureAndGoOn from './exercises/gate/wrong-note-failure-and-go-on.patch'
import wrongOnlyAddVoucher from './exercises/gate/wrong-only-add-voucher.patch'
import soonerSolution from './exercises/sooner/solution.patch'
import wrongLeaveHalfOfCustomersOnBlue from './exercises/sooner/wrong-leave-half-of-customers-on-blue.patch'
import wrongLookOnceAfter015S from './exercises/sooner/wrong-look-once-after-0-15-s.patch'

const failed = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

function atMost(run: Run, most: number) {
  const [first] = failed(run)
  if (failed(run).length <= most) return undefined
  return { event: first!.endEvent, because: `${failed(run).length} customers got an error` }
}

/** Blue is taken away although nobody has watched green for two seconds. */
function tooSoon(run: Run) {
  const [there, back] = run.events('state').filter(({ name, atMs }) => name === 'live' && atMs > 0)
  const [gone] = run.events('drain')
  if (!there || back || !gone || gone.atMs >= there.atMs + 2_000) return undefined
  const because = `blue stood by for ${((gone.atMs - there.atMs) / 1_000).toFixed(1)} s only`
  return { event: gone.event, because }
}

export default [
  exercise({
    id: 'finish',
    title: 'Nobody is cut off',
    task: 'In `naive/router.ts` blue is stopped right after the switch, and customers who are just paying lose their order. Let nobody be cut off, and nobody pay twice. Which payment decides how long blue has to stay?',
    hint: 'Look at what `platform.stop` can be told besides the name.',
    answer:
      'The slowest one, whatever the mean. Most take 0.4 s, but who types in a code needs 1.4 s, and tomorrow somebody needs 3 s. So wait for the payments and not for a time: that ends as soon as it can, and not before. A time is only a bound, for what never ends.',
    scenario: 'switch',
    variant: 'naive',
    check: always('nobody gets an error', (run) => atMost(run, 0)),
    solution: finishSolution,
    wrong: [
      {
        title: 'Wait for a second, twice the mean',
        told: 'got an error',
        edits: wrongWaitForSecondTwiceMean,
      },
      {
        title: 'Send it to green if blue is gone',
        told: 'is charged again',
        edits: wrongSendItToGreen,
      },
    ],
  }),

  exercise({
    id: 'sooner',
    title: 'Back sooner',
    task: 'Version 2 fails every fourth customer, and `router.ts` looks only once, after two seconds. Targets: no more than 2 customers get an error; and blue still stands by for two seconds when all is well. What can’t you bring down to 0 in this way?',
    hint: 'Who learns first that a payment has failed? And how long may it take from there to `switchTo`?',
    answer:
      'The first customer. With one switch for all, somebody has to meet the mistake before you know of it, and whoever comes until then meets it too. A canary makes that a small part of the customers; only a better test makes it none.',
    scenario: 'vouchers',
    trials: [{ scenario: 'switch', seeds: 1 }],
    check: always(
      'two errors at most, and blue stands by',
      (run) => atMost(run, 2) ?? tooSoon(run),
    ),
    targets: [
      { title: 'customers with an error', atMost: 2, measure: (run) => failed(run).length },
    ],
    solution: soonerSolution,
    wrong: [
      {
        title: 'Look once, after 0.15 s',
        told: 'blue stood by',
        edits: wrongLookOnceAfter015S,
      },
      {
        title: 'Leave half of the customers on blue',
        told: 'got an error',
        edits: wrongLeaveHalfOfCustomersOnBlue,
      },
    ],
  }),

  exercise({
    id: 'gate',
    title: 'A test that can say no',
    task: 'Have `router.ts` try green out with a voucher too. Version 2 must then never meet a customer, and its machines must not stand there for nothing. What does a failed release cost now?',
    hint: 'A trial that fails throws. What becomes of the rest of `release`, and of green?',
    answer:
      'Three machines for a second or two. No customer notices, since nobody was sent there: that is what the second set is for. A rolling deployment has no such place, its first new server has customers at once.',
    scenario: 'vouchers',
    check: always('nobody gets an error', (run) => atMost(run, 0)),
    solution: gateSolution,
    wrong: [
      {
        title: 'Only add the voucher',
        told: 'shops are left',
        edits: wrongOnlyAddVoucher,
      },
      {
        title: 'Note the failure, and go on',
        told: 'got an error',
        edits: wrongNoteFailureAndGoOn,
      },
    ],
  }),
]
