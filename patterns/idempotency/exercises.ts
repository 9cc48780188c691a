import { always, eventually, exercise, type Run } from 'orrery'
import anotherAmountSolution from './exercises/another-amount/solution.patch'
import wrongBookDifference from './exercises/another-amount/wrong-book-difference.patch'
import wrongLastOneWins from './exercises/another-amount/wrong-last-one-wins.patch'
import wrongRefuseEveryKeyThatIsKnown from './exercises/another-amount/wrong-refuse-every-key-that-is-known.patch'
import forgetKeysSolution from './exercises/forget-keys/solution.patch'
import wrongDeleteKeyOnceItIsAnswered from './exercises/forget-keys/wrong-delete-key-once-it-is-answered.patch'
import wrongNeverAskAgain from './exercises/forget-keys/wrong-never-ask-again.patch'
import wrongOneSecondIsAmple from './exercises/forget-keys/wrong-one-second-is-ample.patch'
import tappedTwiceSolution from './exercises/tapped-twice/solution.patch'
import wrongMakeKeyInAccount from './exercises/tapped-twice/wrong-make-key-in-account.patch'
import wrongRefuseSameAmountWithinSecond from './exercises/tapped-twice/wrong-refuse-same-amount-within-second.patch'

/** What came into all accounts together; each held 1,000 before. */
const bookedIn = (run: Run) =>
  run
    .table<{ balance: number }>('account', 'accounts')
    .reduce((sum, { balance }) => sum + balance - 1_000, 0)

const mostKeptMs = 3_000
const paidIn = (run: Run) => run.requests().reduce((sum, { payload }) => sum + payload.amount, 0)
const bookedAgain = (run: Run) => Math.max(0, bookedIn(run) - paidIn(run))
const keysLeft = (run: Run) => run.table('account', 'requests').length
/** From the answer to the last top-up until the last key is deleted, or the run ends. */
function keptMs(run: Run) {
  const lastMs = Math.max(...run.requests().map(({ sentMs, endMs = sentMs }) => endMs))
  const deleted = run
    .events('rows')
    .findLast(({ name, value }) => value > 0 && /^\s*delete/i.test(name))
  const goneMs = keysLeft(run) > 0 ? run.endMs : (deleted?.atMs ?? lastMs)
  return Math.max(0, Math.ceil(goneMs - lastMs))
}

export default [
  exercise({
    id: 'tapped-twice',
    title: 'Tapped twice',
    task: 'Ada sees no answer and presses the button again. The app takes that for a second top-up, with a second key. Each form carries a number, `form`: make the key from it. Why can the account not find out by itself?',
    hint: '`topUp` in `app.ts` makes the key at [2]. It stands for what the customer wants, and she filled in one form.',
    answer:
      'Two equal payments within a second may be a mistake, or two coffees. What tells them apart is what she meant, and only her side has seen that: one form or two. So the key has to be made where the intention is.',
    scenario: 'tapped-twice',
    check: always('each form is booked once', (run) => {
      const forms = new Set(run.requests().map(({ payload }) => payload.form)).size
      const bookings = bookedIn(run) / 100
      return bookings === forms
        ? undefined
        : { because: `forms sent: ${forms}, top-ups booked: ${bookings}` }
    }),
    solution: tappedTwiceSolution,
    wrong: [
      {
        title: 'Refuse the same amount within a second',
        told: 'top-ups booked: 1',
        edits: wrongRefuseSameAmountWithinSecond,
      },
      {
        title: 'Make the key in the account',
        told: 'top-ups booked: 10',
        edits: wrongMakeKeyInAccount,
      },
    ],
  }),

  exercise({
    id: 'another-amount',
    title: 'The same key, another amount',
    task: 'A partner’s program uses one key for two payments, 100 and then 700. The account answers the second as if it were the first, and nobody notices. Refuse it. Why is an error kinder here than an answer?',
    hint: 'The first amount lies beside the key: the query at [4] in `account.ts` has it already. A handler refuses by throwing.',
    answer:
      'The partner’s program has a fault, and only its author can mend it. An error shows it on the first day, with nothing booked wrongly. The friendly answer says “done” to 700 that never came, and somebody finds out when the books are closed.',
    scenario: 'reused-key',
    trials: [{ scenario: 'lost-answer' }],
    check: eventually('a key that comes back with another amount is refused', (run) => {
      const [, other] = run
        .calls('account', 'topUp')
        .filter(({ payload }) => payload.key === 'invoice-7')
      if (!other || (other.outcome === 'failed' && bookedIn(run) === 100)) return undefined
      const how = other.outcome === 'failed' ? 'refused' : 'answered as if it were paid'
      return { event: other.event, because: `the 700 was ${how}, and ${bookedIn(run)} is booked` }
    }),
    solution: anotherAmountSolution,
    wrong: [
      {
        title: 'Book the difference',
        told: 'answered as if it were paid, and 700 is booked',
        edits: wrongBookDifference,
      },
      {
        title: 'The last one wins',
        told: 'and 800 is booked',
        edits: wrongLastOneWins,
      },
      {
        title: 'Refuse every key that is known',
        told: 'asked again and was refused',
        edits: wrongRefuseEveryKeyThatIsKnown,
      },
    ],
  }),

  exercise({
    id: 'forget-keys',
    title: 'Forget old keys',
    task: 'The table of keys grows for ever. Reach this: three seconds after the last top-up no key is left, and a top-up whose first four answers get lost is still booked once. How old must a key be before it may go, and who decides that?',
    hint: '`every(500, …)` at the end of `account.ts` runs a statement twice a second, and `now()` is the run’s clock in the database too. Run *Four answers in a row are lost* to see when the last attempt comes.',
    answer:
      'Older than the last attempt can be. The app waits four times 100 ms for an answer, and 100, 200, 300 and 400 ms in between: its fifth attempt leaves 1.4 s after the first. So the clients decide, and an API that cannot know them all promises them a time: a day is usual.',
    scenario: 'lost-answer',
    trials: [{ scenario: 'silence' }],
    targets: [
      { title: 'Until the last key is gone', unit: 'ms', atMost: mostKeptMs, measure: keptMs },
      { title: 'Money booked and not paid', atMost: 0, measure: bookedAgain },
    ],
    check: eventually('no key is left, and nothing is booked twice', (run) => {
      if (bookedAgain(run) > 0)
        return {
          because: `${paidIn(run)} was paid, and ${bookedIn(run)} is booked: a key was gone too soon`,
        }
      const untold = run.requests().find(({ outcome }) => outcome !== 'ok')
      if (untold) return { event: untold.event, because: 'a top-up was never confirmed' }
      if (keysLeft(run) > 0) return { because: `${keysLeft(run)} keys are still there` }
      if (keptMs(run) <= mostKeptMs) return undefined
      return { because: `the last key went ${keptMs(run)} ms after the last top-up` }
    }),
    solution: forgetKeysSolution,
    wrong: [
      {
        title: 'Delete a key once it is answered',
        told: 'a key was gone too soon',
        edits: wrongDeleteKeyOnceItIsAnswered,
      },
      {
        title: 'One second is ample',
        told: 'a key was gone too soon',
        edits: wrongOneSecondIsAmple,
      },
      {
        title: 'Never ask again, and no key is needed',
        told: 'never confirmed',
        edits: wrongNeverAskAgain,
      },
    ],
  }),
]
