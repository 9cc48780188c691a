import { always, exercise, type Run } from 'orrery'
import cardNumbersSolution from './exercises/card-numbers/solution.patch'
import wrongHideThemAtLogServer from './exercises/card-numbers/wrong-hide-them-at-log-server.patch'
import wrongLeaveSuchLinesOut from './exercises/card-numbers/wrong-leave-such-lines-out.patch'
import saveAfterSendingSolution from './exercises/save-after-sending/solution.patch'
import wrongDoBothAtOnce from './exercises/save-after-sending/wrong-do-both-at-once.patch'
import wrongNeverNoteAnything from './exercises/save-after-sending/wrong-never-note-anything.patch'
import soonerSolution from './exercises/sooner/solution.patch'
import wrongEvery10Ms from './exercises/sooner/wrong-every-10-ms.patch'
import wrongWaitUntilBatchIsWorthIt from './exercises/sooner/wrong-wait-until-batch-is-worth-it.patch'

interface Line {
  n: number
  text: string
  atMs: number
}

const batches = (run: Run) =>
  run
    .calls('collector', 'append')
    .filter(({ startedMs }) => startedMs !== undefined)
    .map(({ event, payload, startedMs = 0 }) => ({
      event,
      atMs: startedMs,
      lines: payload.lines as Line[],
    }))

const written = (run: Run) => run.calls('disk', 'append').filter(({ outcome }) => outcome === 'ok')

/** The first line that was written and never came. */
function lost(run: Run) {
  const came = new Set(batches(run).flatMap(({ lines }) => lines.map(({ n }) => n)))
  const missing = written(run).find(({ payload }) => !came.has(payload.n))
  return (
    missing && {
      event: missing.event,
      because: `“${missing.payload.text}” never came to the log server`,
    }
  )
}

const mostLateMs = 250
const mostPerSecond = 6

/** Calls to the log server, rounded up to a tenth. */
const callsPerSecond = (run: Run) => Math.ceil((10_000 * batches(run).length) / run.endMs) / 10

/** P95 of a line's way to the log server; one that never came takes to the end of the run. */
function lateMs(run: Run) {
  const cameMs = new Map<number, number>()
  for (const { atMs, lines } of batches(run))
    for (const { n } of lines) if (!cameMs.has(n)) cameMs.set(n, atMs)
  const ways = written(run).map(({ payload: { n, atMs } }) => (cameMs.get(n) ?? run.endMs) - atMs)
  return Math.ceil(run.percentile(ways, 0.95))
}

export default [
  exercise({
    id: 'save-after-sending',
    title: 'Every line arrives',
    task: 'The shipper of `position-first` notes how far it is before it sends, so that nothing is sent twice. When it dies in between, a batch is gone. Let every line arrive, and at most one batch twice. Why is neither order “exactly once”?',
    hint: 'Look at the two awaited calls at the end of `ship` in `shipper.ts`, and ask of each what is true if the program dies right after it.',
    answer:
      'Disk and log server are two systems, and no transaction spans them. A program that dies between the two has done only one. You can choose which risk you take: lost, or twice. Twice is harmless here, because lines have numbers and are kept once.',
    scenario: 'shipper-dies',
    variant: 'position-first',
    check: always('all lines arrive, and at most one batch twice', (run) => {
      const gone = lost(run)
      if (gone) return gone
      const seen = new Set<number>()
      let twice = 0
      for (const { event, lines } of batches(run)) {
        if (lines.some(({ n }) => seen.has(n))) twice += 1
        if (twice > 1) return { event, because: `${twice} batches held lines that had come before` }
        for (const { n } of lines) seen.add(n)
      }
      return undefined
    }),
    solution: saveAfterSendingSolution,
    wrong: [
      {
        title: 'Do both at once',
        told: 'never came to the log server',
        edits: wrongDoBothAtOnce,
      },
      {
        title: 'Never note anything',
        told: 'held lines that had come before',
        edits: wrongNeverNoteAnything,
      },
    ],
  }),

  exercise({
    id: 'sooner',
    title: 'Sooner, but not all the time',
    task: 'Targets, for `killed`: 95 of 100 lines are at the log server within 250 ms, for at most 6 calls a second. Why not every 10 ms, when the sidecar is right beside the program?',
    hint: 'What makes a line late? `shipper.ts` says how often it looks, and each batch is one call.',
    answer:
      'The disk is beside it, the log server isn’t: each batch is a call over the network, from every pod there is. And looking costs something also when nothing has happened: five hundred pods that look twice a second look a thousand times.',
    scenario: 'killed',
    targets: [
      { title: 'way of a line (P95)', unit: 'ms', atMost: mostLateMs, measure: lateMs },
      { title: 'calls a second to the log server', atMost: mostPerSecond, measure: callsPerSecond },
    ],
    check: always('95 % within 250 ms, for 6 calls a second', (run) => {
      if (written(run).length === 0) return { because: 'checkout writes no line to the disk' }
      const gone = lost(run)
      if (gone) return gone
      const perSecond = callsPerSecond(run)
      if (perSecond > mostPerSecond)
        return { because: `the log server got ${perSecond} calls a second` }
      const p95 = lateMs(run)
      return p95 > mostLateMs ? { because: `one line in twenty came ${p95} ms late` } : undefined
    }),
    solution: soonerSolution,
    wrong: [
      {
        title: 'Every 10 ms',
        told: 'calls a second',
        edits: wrongEvery10Ms,
      },
      {
        title: 'Wait until a batch is worth it',
        told: 'never came to the log server',
        edits: wrongWaitUntilBatchIsWorthIt,
      },
    ],
  }),

  exercise({
    id: 'card-numbers',
    title: 'No card numbers',
    task: 'Checkout writes card numbers into its log, and may not be touched this week. Let no number of a card leave the pod (four stars in place of each group but the last), and every line arrive. What is still not safe?',
    hint: "`lines` passes through `shipper.ts` on its way out. Each has a `text`; `text.replace(/\\d{4} /g, '**** ')` hides all groups but the last.",
    answer:
      'The disk: the numbers lie there in plain text, for whoever can read it. The sidecar mends what leaves, for programs in any language and without a release of theirs. In the end checkout has to stop writing them.',
    scenario: 'killed',
    check: always('no card number leaves the pod, and every line does', (run) => {
      const gone = lost(run)
      if (gone) return gone
      for (const { event, lines } of batches(run)) {
        const bare = lines.find(({ text }) => /\d{4} \d{4}/.test(text))
        if (bare) return { event, because: `line ${bare.n} left the pod with the number of a card` }
        const cut = lines.find(({ text }) => text.includes('paid') && !/\*{4} \d{4}$/.test(text))
        if (cut) return { event, because: `line ${cut.n} doesn’t say any more how it was paid` }
      }
      return undefined
    }),
    suspends: ['every line that checkout wrote reaches the log server'],
    solution: cardNumbersSolution,
    wrong: [
      {
        title: 'Hide them at the log server',
        told: 'left the pod',
        edits: wrongHideThemAtLogServer,
      },
      {
        title: 'Leave such lines out',
        told: 'never came to the log server',
        edits: wrongLeaveSuchLinesOut,
      },
    ],
  }),
]
