import { always, exercise, type Run } from 'orrery'
import blocksSolution from './exercises/blocks/solution.patch'
import wrongLetEachMachineCountForItself from './exercises/blocks/wrong-let-each-machine-count-for-itself.patch'
import wrongMoveOn from './exercises/blocks/wrong-move-on.patch'
import lessTalkSolution from './exercises/less-talk/solution.patch'
import wrongMakeNumbersFaster from './exercises/less-talk/wrong-make-numbers-faster.patch'
import wrongTellNobody from './exercises/less-talk/wrong-tell-nobody.patch'
import whileWaitingSolution from './exercises/while-waiting/solution.patch'
import wrongBuyOneTwiceAsStrong from './exercises/while-waiting/wrong-buy-one-twice-as-strong.patch'
import wrongDoNotWaitForNumber from './exercises/while-waiting/wrong-do-not-wait-for-number.patch'

const invoices = (run: Run) =>
  run.requests().filter(({ method, outcome }) => method === 'invoice' && outcome === 'ok')

/** Invoices written a second between two times. */
const rate = (run: Run, fromMs: number, untilMs: number) =>
  (1_000 * invoices(run).filter(({ endMs = 0 }) => endMs > fromMs && endMs <= untilMs).length) /
  (untilMs - fromMs)

/** The first invoice without a number, or with one that another has. */
function badNumber(run: Run) {
  const seen = new Set<number>()
  for (const { event, result } of invoices(run)) {
    const number = result?.number
    if (typeof number !== 'number') return { event, because: 'an invoice has no number' }
    if (seen.has(number)) return { event, because: `two invoices have the number ${number}` }
    seen.add(number)
  }
  return undefined
}

const leastPerSecond = 80
const mostAgeMs = 2_500
const rateOfSixteen = (run: Run) => Math.floor(rate(run, 3_500, 5_000))

/** The boss's oldest answer before a machine dies: for how long more than that had been earned. */
function oldestNews(run: Run) {
  const deathMs = run.events('crash')[0]?.atMs ?? run.endMs
  const written = invoices(run).sort((a, b) => a.endMs! - b.endMs!)
  let oldest = { ms: 0, event: 0 }
  for (const { method, sentMs, outcome, result, event } of run.requests()) {
    if (method !== 'earned' || sentMs > deathMs) continue
    if (outcome !== 'ok' && outcome !== 'failed') continue
    // An error tells the boss of nothing.
    const told: [string, number][] = outcome === 'ok' ? result : []
    let left = told.reduce((sum, [, euros]) => sum + euros, 0)
    const untold = written.find(({ payload }) => {
      left -= payload.euros
      return left < 0
    })
    const ms = Math.ceil(sentMs - (untold?.endMs ?? sentMs))
    if (ms > oldest.ms) oldest = { ms, event }
  }
  return oldest
}

export default [
  exercise({
    id: 'less-talk',
    title: 'Eighty a second with sixteen machines',
    task: 'Targets, from `naive/machine.ts`: sixteen machines write 80 invoices a second, and the boss still hears from any of them what all had earned 2.5 s ago. Why was there a peak before, and is only a ceiling now?',
    hint: 'After each invoice `tellEverybody` sends to everybody what everybody has earned. Which line of that list does the other one not have already? And must it be told that soon?',
    answer:
      'Each invoice had n − 1 colleagues read n lines: work that grows with the square, while the machines grow in a line, so at some point each new one costs more than it brings. With one line to each the price of an invoice grows with n alone, and throughput levels off. Told once a second whatever is sold, it hardly grows at all.',
    scenario: 'growing',
    variant: 'naive',
    targets: [
      { title: 'invoices a second', atLeast: leastPerSecond, measure: rateOfSixteen },
      {
        title: 'age of what the boss hears',
        unit: 'ms',
        atMost: mostAgeMs,
        measure: (run) => oldestNews(run).ms,
      },
    ],
    check: always('sixteen machines write 80 invoices a second, and the boss knows', (run) => {
      const written = rateOfSixteen(run)
      if (written < leastPerSecond) return { because: `they write ${written}` }
      const { ms, event } = oldestNews(run)
      if (ms > mostAgeMs) return { event, because: `the boss was told a sum that was ${ms} ms old` }
      return badNumber(run)
    }),
    solution: lessTalkSolution,
    wrong: [
      {
        title: 'Tell nobody',
        told: 'the boss was told',
        edits: wrongTellNobody,
      },
      {
        title: 'Make the numbers faster',
        told: 'they write',
        edits: wrongMakeNumbersFaster,
      },
    ],
  }),

  exercise({
    id: 'while-waiting',
    title: 'A hundred and forty with one',
    task: 'The strong machine is sixteen times as fast and writes nine times as many invoices. Have it write 140 a second, each with its number. Why would the same change bring sixteen ordinary machines next to nothing?',
    hint: 'It needs 6 ms for an invoice and then waits 5 ms for the number, doing nothing. What in `machine.ts` keeps it from beginning the next one?',
    answer:
      'They work 95 ms and wait 5: there is a twentieth to be won, not half. The faster a machine gets, the larger the share of its time that goes to whatever has not become faster. That is Amdahl’s law, and the reason why strength alone disappoints.',
    scenario: 'one-big',
    check: always('one strong machine writes 140 invoices a second', (run) => {
      const written = rate(run, 500, 2_000)
      if (written < 140) return { because: `it writes ${written.toFixed(0)}` }
      return badNumber(run)
    }),
    solution: whileWaitingSolution,
    wrong: [
      {
        title: 'Buy one twice as strong',
        told: 'it writes',
        edits: wrongBuyOneTwiceAsStrong,
      },
      {
        title: 'Do not wait for the number',
        told: 'has no number',
        edits: wrongDoNotWaitForNumber,
      },
    ],
  }),

  exercise({
    id: 'blocks',
    title: 'Numbers by the dozen',
    task: 'All machines ask one place for each number. Have it hand out blocks, so that it is asked once for ten invoices at most, and no number is given twice. Why does the tax office not like it?',
    hint: '`next` in `numbers.ts` may answer with a list as well as with a number. Where does a machine keep the rest of it?',
    answer:
      'A machine that dies takes its unused numbers with it, and leaves a gap. Sharing less means agreeing less: here on the order, elsewhere on the last piece in stock. Databases hand out the values of sequences in this way, gaps included.',
    scenario: 'growing',
    check: always('numbers are fetched for ten invoices at a time', (run) => {
      const asked = run.calls('numbers', 'next').length
      const written = invoices(run).length
      // A machine that joins or dies has not used all of its last block.
      if (asked > written / 10 + 20)
        return { because: `numbers were fetched ${asked} times for ${written} invoices` }
      return badNumber(run)
    }),
    solution: blocksSolution,
    wrong: [
      {
        title: 'Let each machine count for itself',
        told: 'have the number',
        edits: wrongLetEachMachineCountForItself,
      },
      {
        title: 'Move on by one, and hand out ten',
        told: 'have the number',
        edits: wrongMoveOn,
      },
    ],
  }),
]
