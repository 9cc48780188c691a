import { always, exercise, type Run } from 'orrery'
import aNumberSolution from './exercises/a-number/solution.patch'
import wrongShowNoneWhenOtherSide from './exercises/a-number/wrong-show-none-when-other-side.patch'
import wrongWaitLongerForOtherSide from './exercises/a-number/wrong-wait-longer-for-other-side.patch'
import bothSellSolution from './exercises/both-sell/solution.patch'
import wrongSellFromOwnCopy from './exercises/both-sell/wrong-sell-from-own-copy.patch'
import wrongWaitLongerForOwner from './exercises/both-sell/wrong-wait-longer-for-owner.patch'
import oneDecidesSolution from './exercises/one-decides/solution.patch'
import wrongKeepFiveInReserve from './exercises/one-decides/wrong-keep-five-in-reserve.patch'
import wrongStopSellingWhenOtherSide from './exercises/one-decides/wrong-stop-selling-when-other-side.patch'

const buyers = (run: Run) => run.requests().filter(({ method }) => method === 'buy')
const sold = (run: Run) =>
  buyers(run).filter(({ outcome, result }) => outcome === 'ok' && result.sold)

const refused = (run: Run) => buyers(run).filter(({ outcome }) => outcome !== 'ok')
const oversold = (run: Run) => sold(run).slice(run.knobs.stock)
const leftOver = (run: Run) => Math.max(0, run.knobs.stock - sold(run).length)

function tooMany(run: Run) {
  const { stock } = run.knobs
  const [first] = oversold(run)
  const because = `${sold(run).length} lamps are paid for, and there were ${stock}`
  return first && { event: first.endEvent, because }
}

export default [
  exercise({
    id: 'one-decides',
    title: 'No lamp sold twice',
    task: 'In `naive/shop.ts` both sides decide who gets a lamp. Change that so that never more lamps are sold than there are, while one side goes on selling through the cut. What must the other side tell its buyers, and why is there no way round it?',
    hint: 'A side that is not `sides[0]` can `call(sides[0], …)`. What does it do when no answer comes?',
    answer:
      'It has to say “not now”. Whatever it knows may be out of date, and it cannot find out. If it sold all the same, it would bet that the other side doesn’t. That is the theorem: while they cannot talk, a side that answers may be wrong, and one that is never wrong may not answer.',
    scenario: 'lamps',
    variant: 'naive',
    trials: [{ knobs: { stock: 30, cutMs: 2_000 }, seeds: 2 }],
    check: always('no lamp is sold twice, and one side goes on selling', (run) => {
      const cutMs = run.events('partition')[0]?.atMs ?? 0
      const isGoingOn = sold(run).some(({ endMs }) => endMs! > cutMs + 300 && endMs! < cutMs + 900)
      if (!isGoingOn) return { because: 'during the cut nobody sold anything' }
      return tooMany(run)
    }),
    solution: oneDecidesSolution,
    wrong: [
      {
        title: 'Keep five in reserve',
        told: 'there were',
        edits: wrongKeepFiveInReserve,
      },
      {
        title: 'Stop selling when the other side is silent',
        told: 'nobody sold anything',
        edits: wrongStopSellingWhenOtherSide,
      },
    ],
  }),

  exercise({
    id: 'both-sell',
    title: 'Sell on both sides',
    task: 'Targets for `services/shop.ts`, cut or no cut: no buyer gets an error; never more lamps are sold than there are; in the end all are sold. How you do it is up to you. Does that beat the theorem?',
    hint: 'East must not need an answer from west to sell a lamp. Which lamps could it sell without asking?',
    answer:
      'Give each side half of the stock beforehand. Then each decides alone about lamps that only it can sell. The theorem stands: during the cut nobody can say how many lamps there are in all, and one side may be sold out while the other has plenty. Ticket offices and banks have worked so since long before networks.',
    scenario: 'lamps',
    trials: [{ knobs: { stock: 30, cutMs: 2_000 }, seeds: 2 }],
    targets: [
      { title: 'Buyers who got an error', atMost: 0, measure: (run) => refused(run).length },
      { title: 'Lamps sold beyond the stock', atMost: 0, measure: (run) => oversold(run).length },
      { title: 'Lamps left over', atMost: 0, measure: leftOver },
    ],
    check: always('no errors, no lamp too many, none left over', (run) => {
      const errors = refused(run)
      const [first] = errors
      if (first) return { event: first.endEvent, because: `${errors.length} buyers got an error` }
      const left = leftOver(run)
      return left > 0 ? { because: `${left} lamps are left over` } : tooMany(run)
    }),
    solution: bothSellSolution,
    wrong: [
      {
        title: 'Wait longer for the owner',
        told: 'got an error',
        edits: wrongWaitLongerForOwner,
      },
      {
        title: 'Sell from the own copy when the owner is silent',
        told: 'there were',
        edits: wrongSellFromOwnCopy,
      },
    ],
  }),

  exercise({
    id: 'a-number',
    title: 'A number for everybody',
    task: 'In `strict/shop.ts` a visitor may get an error page because of a number of likes. Show each visitor a number within 20 ms, which has at least the likes that were given on their own side. Whom does it hurt that it may be too low?',
    hint: 'What does this side know without asking anybody?',
    answer:
      'Nobody. A visitor can’t tell 100 likes from 103, and a moment after the cut both sides have all of them. An error page would cost a sale. That is why the choice belongs to the question, not to the database.',
    scenario: 'likes',
    variant: 'strict',
    check: always('each visitor soon sees the likes of their own side at least', (run) => {
      const given = run.requests().filter(({ method }) => method === 'like')
      for (const look of run.requests().filter(({ method }) => method === 'likes')) {
        const event = look.endEvent
        if (look.outcome !== 'ok') return { event, because: 'a visitor got an error page' }
        const own = given.filter(
          ({ from, endEvent }) => from === look.from && endEvent < look.event,
        )
        if (!(look.result >= own.length))
          return { event, because: `${look.result} likes were shown, after ${own.length} here` }
        if (look.latencyMs! > 20)
          return { event, because: `a visitor waited ${look.latencyMs!.toFixed(0)} ms for it` }
      }
      return undefined
    }),
    solution: aNumberSolution,
    wrong: [
      {
        title: 'Wait longer for the other side',
        told: 'waited',
        edits: wrongWaitLongerForOtherSide,
      },
      {
        title: 'Show none when the other side is silent',
        told: 'were shown, after',
        edits: wrongShowNoneWhenOtherSide,
      },
    ],
  }),
]
