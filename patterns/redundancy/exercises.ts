import { always, crash, exercise, pause, type Run } from 'orrery'
import fenceSolution from './exercises/fence/solution.patch'
import wrongFourTimesAsManySigns from './exercises/fence/wrong-four-times-as-many-signs.patch'
import wrongRefuseSeatThatIsTaken from './exercises/fence/wrong-refuse-seat-that-is-taken.patch'
import holdTheLineSolution from './exercises/hold-the-line/solution.patch'
import wrongAskAgainWhateverError from './exercises/hold-the-line/wrong-ask-again-whatever-error.patch'
import wrongWaitLongerForAnswer from './exercises/hold-the-line/wrong-wait-longer-for-answer.patch'
import patienceSolution from './exercises/patience/solution.patch'
import wrongBeatHundredTimesSecond from './exercises/patience/wrong-beat-hundred-times-second.patch'
import wrongForgiveFewer from './exercises/patience/wrong-forgive-fewer.patch'

const written = (run: Run) =>
  [...run.calls('ledger', 'write')]
    .filter(({ startedMs }) => startedMs !== undefined)
    .sort((a, b) => a.startedMs! - b.startedMs!)

const mostFindingMs = 310
const mostSigns = 60

const deathMs = (run: Run) => run.events('crash')[0]?.atMs ?? run.endMs
const suspicions = (run: Run) => run.events('state').filter(({ name }) => name === 'suspects')

/** From the leader's death until somebody suspects it, or else to the end of the run. */
function findingMs(run: Run) {
  const found = suspicions(run).find(({ atMs }) => atMs >= deathMs(run))
  return Math.ceil((found?.atMs ?? run.endMs) - deathMs(run))
}

/** Signs of life in a second before the death. */
const signsIn = (run: Run) =>
  run.calls('node', 'beat').filter(({ sentMs }) => sentMs > 400 && sentMs <= 1_400).length

export default [
  exercise({
    id: 'fence',
    title: 'Put up the fence',
    task: 'In `naive/ledger.ts` whoever writes is believed. Have the ledger refuse a leader whose term is over, and nobody else. Why there, and not in the node, which could ask whether it still leads?',
    hint: 'Each sale comes with the `term` it was made under, and the ledger knows the last one that it has given out.',
    answer:
      'The node can only ask and then write. Between the two it may stand still, and what it has been told is old. The ledger compares and writes in one step. Whoever keeps the thing that must not be spoilt has to guard it.',
    scenario: 'pause',
    variant: 'naive',
    // The new leader has hardly begun when the old one wakes up.
    trials: [{ knobs: { misses: 12 } }],
    check: always('the ledger refuses the old leader, and only that one', (run) => {
      let newest = 0
      for (const { event, payload, from, outcome } of written(run)) {
        const isOver = payload.term < newest
        newest = Math.max(newest, payload.term)
        if (isOver && outcome !== 'failed')
          return {
            event,
            because: `seat ${payload.seat} was taken by ${from}, whose term was over`,
          }
        if (!isOver && outcome === 'failed')
          return { event, because: `${from} leads, and was refused seat ${payload.seat}` }
      }
      return undefined
    }),
    solution: fenceSolution,
    wrong: [
      {
        title: 'Refuse a seat that is taken',
        told: 'seat',
        edits: wrongRefuseSeatThatIsTaken,
      },
      {
        title: 'Four times as many signs of life',
        told: 'whose term was over',
        edits: wrongFourTimesAsManySigns,
      },
    ],
  }),

  exercise({
    id: 'patience',
    title: 'Quick, and patient',
    task: 'Targets: a dead leader is found within 310 ms; one that stands still for 240 ms keeps its place; there are at most 60 signs of life a second. Why can’t the two times be the same?',
    hint: 'Two numbers in `node.ts` say how often a leader beats, and how long the others wait. The clock starts at the last sign that came, and that may be nearly one beat older than the pause. How long is a beat allowed to be?',
    answer:
      'Whoever listens doesn’t know when the pause began, only when the last sign came: up to one beat before. So between the longest pause that is forgiven and the longest time to find a death lies one beat. Shorter beats bring the two together, and cost messages: with n nodes n − 1 for each beat, and if all watch all, n times as many.',
    scenario: 'crash',
    trials: [{ faults: [pause('node#1').from(890).until(1_130)] }],
    targets: [
      { title: 'time to find a death', unit: 'ms', atMost: mostFindingMs, measure: findingMs },
      { title: 'signs of life a second', atMost: mostSigns, measure: signsIn },
    ],
    check: always('found within 310 ms, a pause of 240 ms forgiven', (run) => {
      const early = suspicions(run).find(({ atMs }) => atMs < deathMs(run))
      if (early) return { event: early.event, because: 'a short silence was taken for a death' }
      const tookMs = findingMs(run)
      if (tookMs > mostFindingMs) return { because: `the death was found after ${tookMs} ms` }
      const signs = signsIn(run)
      if (signs > mostSigns) return { because: `${signs} signs of life were sent in a second` }
      return undefined
    }),
    solution: patienceSolution,
    wrong: [
      {
        title: 'Forgive fewer',
        told: 'was taken for a death',
        edits: wrongForgiveFewer,
      },
      {
        title: 'Beat a hundred times a second',
        told: 'signs of life were sent',
        edits: wrongBeatHundredTimesSecond,
      },
    ],
  }),

  exercise({
    id: 'hold-the-line',
    title: 'Hold the line',
    task: 'For half a second after the leader’s death buyers are sent home, though there will be a leader in a moment. Have `door.ts` keep them waiting and ask again. Nobody may end up with two seats: which errors allow it, and which don’t?',
    hint: '`sell` already asks again after one kind of error. A `CallError` has a `code`; which one says that nobody was there to listen?',
    answer:
      '`refused` means that nobody listened, so nothing was sold. `lost` and `timeout` leave it open: the leader may have written the sale and died before it could say so. To ask again safely then, the ledger would have to know the buyer’s order, and recognise it. That is redundancy in time, and it needs idempotent writes.',
    scenario: 'crash',
    // It dies with the sale in the ledger and the buyer not told.
    trials: [{ faults: [crash('node#1').after('call:write', 12)] }],
    check: always('who was refused gets a seat, and nobody two', (run) => {
      const owners = new Set<string>()
      for (const { event, payload, outcome } of written(run)) {
        if (outcome === 'failed') continue
        if (owners.has(payload.buyer)) return { event, because: `${payload.buyer} has two seats` }
        owners.add(payload.buyer)
      }
      const unsure = new Set<number>()
      for (const { request, outcome } of run.calls('node', 'sell'))
        if (outcome === 'lost' || outcome === 'timeout') unsure.add(request)
      const home = run.requests().find(({ method, request, outcome }) => {
        return method === 'sell' && outcome !== 'ok' && !unsure.has(request)
      })
      return home && { event: home.event, because: `${home.payload.buyer} was sent home` }
    }),
    solution: holdTheLineSolution,
    wrong: [
      {
        title: 'Ask again whatever the error',
        told: 'has two seats',
        edits: wrongAskAgainWhateverError,
      },
      {
        title: 'Wait longer for an answer',
        told: 'was sent home',
        edits: wrongWaitLongerForAnswer,
      },
    ],
  }),
]
