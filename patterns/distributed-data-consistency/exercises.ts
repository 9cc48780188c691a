import { eventually, exercise, type Run } from 'orrery'
import compareSolution from './exercises/compare/solution.patch'
import wrongTryThreeTimes from './exercises/compare/wrong-try-three-times.patch'
import wrongWaitLongerForAnswer from './exercises/compare/wrong-wait-longer-for-answer.patch'
import fewerEventsSolution from './exercises/fewer-events/solution.patch'
import wrongOneListAtEnd from './exercises/fewer-events/wrong-one-list-at-end.patch'
import wrongOnlyLookLessOften from './exercises/fewer-events/wrong-only-look-less-often.patch'
import newestSolution from './exercises/newest/solution.patch'
import wrongTakeOnlyVersionThatIsNext from './exercises/newest/wrong-take-only-version-that-is-next.patch'
import wrongWriteOnlyNumberThatDiffers from './exercises/newest/wrong-write-only-number-that-differs.patch'

interface Customer {
  id: number
  mobile: string
}

/** The first number that a copy has wrong when all is quiet. */
function wrongNumber(run: Run) {
  for (const copy of ['accounts', 'loans', 'cards']) {
    const contacts = run.table<Customer>(copy, 'contacts')
    for (const { id, mobile } of run.table<Customer>('customers', 'customers')) {
      const there = contacts.find((contact) => contact.id === id)?.mobile
      if (there !== mobile)
        return { because: `${copy} still has ${there} for customer ${id}, not ${mobile}` }
    }
  }
  return undefined
}

const events = (run: Run) => run.published('customer.changed').length

/** The longest time from a change to the event that tells it, ms. */
function longestWait(run: Run) {
  const told = run.published('customer.changed')
  const waits = run.requests().flatMap(({ payload, endMs }) => {
    const text = JSON.stringify(payload.mobile)
    const event = told.find((one) => JSON.stringify(one.payload).includes(text))
    return event && endMs !== undefined ? [event.atMs - endMs] : []
  })
  return Math.max(0, ...waits)
}

export default [
  exercise({
    id: 'compare',
    title: 'Keep the calls, and mend what they miss',
    task: 'In `naive/customers.ts` nobody tells cards what it missed. Leave broker and calls as they are, and see to it that every copy is right in the end. Why do more attempts at the call not do it?',
    hint: 'A call only knows the change at hand. The table still knows all customers: who could go through it, and when?',
    answer:
      'Cards is away for 0.6 s, and three attempts 100 ms apart are over by then. However long you try, the next outage may be longer, and if `customers` dies meanwhile, its attempts die with it. A regular comparison asks what *is*, not what happened, so it also mends faults nobody thought of. Where a day’s delay does no harm, a nightly batch does it.',
    scenario: 'cards-away',
    variant: 'naive',
    check: eventually('no copy is left with an old number', wrongNumber),
    solution: compareSolution,
    wrong: [
      {
        title: 'Try three times',
        told: 'cards still has',
        edits: wrongTryThreeTimes,
      },
      {
        title: 'Wait longer for the answer',
        told: 'cards still has',
        edits: wrongWaitLongerForAnswer,
      },
    ],
  }),

  exercise({
    id: 'newest',
    title: 'Keep the newest number',
    task: 'In `last-arrival/loans.ts` the number that comes last is written last. Let the newest one win, whatever the order in which they come. Why not go by the time of arrival?',
    hint: 'The event says which change of the customer it tells of, and the row which one it has.',
    answer:
      'The order of arrival is the mistake itself: a clock at the receiver only writes it down. The order of the changes is known in one place, the customer’s own row, so that row counts them. A clock there would nearly do, until it is set back or another machine takes over.',
    scenario: 'correction',
    variant: 'last-arrival',
    check: eventually('the newest number wins', wrongNumber),
    solution: newestSolution,
    wrong: [
      {
        title: 'Write only a number that differs',
        told: 'loans still has',
        edits: wrongWriteOnlyNumberThatDiffers,
      },
      {
        title: 'Take only the version that is next',
        told: 'loans still has',
        edits: wrongTakeOnlyVersionThatIsNext,
      },
    ],
  }),

  exercise({
    id: 'fewer-events',
    title: 'Twenty changes in six events',
    task: 'Nobody at the bank minds a copy that is half a second old. Tell all 20 changes in at most six events, none of them later than 600 ms after its change. What do you pay for it?',
    hint: 'One event may speak of several customers. `tell` in `customers.ts` has them all in `untold.rows`; those who listen have to expect a list.',
    answer:
      'Copies are older, and the gap in which a code goes to the old number is longer. Everybody who listens has to learn the new form of the event at the same time. And a list succeeds or fails as a whole: one customer that a copy cannot store holds up the others.',
    scenario: 'cards-away',
    suspends: ['a service that is up hears of a change within 250 ms'],
    targets: [
      { title: 'Events', atMost: 6, measure: events },
      { title: 'Longest wait', unit: 'ms', atMost: 600, measure: longestWait },
    ],
    check: eventually('all changes are told, in six events and within 600 ms', (run) => {
      if (events(run) > 6) return { because: `${events(run)} events were sent` }
      const wait = Math.round(longestWait(run))
      if (wait > 600) return { because: `one change was told after ${wait} ms` }
      return wrongNumber(run)
    }),
    solution: fewerEventsSolution,
    wrong: [
      {
        title: 'Only look less often',
        told: 'events were sent',
        edits: wrongOnlyLookLessOften,
      },
      {
        title: 'One list at the end',
        told: 'one change was told after',
        edits: wrongOneListAtEnd,
      },
    ],
  }),
]
