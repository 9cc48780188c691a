import { always, exercise, type Run } from 'orrery'
import bothSolution from './exercises/both/solution.patch'
import wrongReplaceAllFiveAtOnce from './exercises/both/wrong-replace-all-five-at-once.patch'
import wrongWriteBothAndReadNewOne from './exercises/both/wrong-write-both-and-read-new-one.patch'
import soonerSolution from './exercises/sooner/solution.patch'
import wrongDontWaitAndSee from './exercises/sooner/wrong-dont-wait-and-see.patch'
import wrongGoBackWhateverNewOnesSay from './exercises/sooner/wrong-go-back-whatever-new-ones-say.patch'
import wrongThreeAtOnce from './exercises/sooner/wrong-three-at-once.patch'
import startFirstSolution from './exercises/start-first/solution.patch'
import wrongDontWaitUntilOld from './exercises/start-first/wrong-dont-wait-until-old.patch'
import wrongStartAllNewOnesFirst from './exercises/start-first/wrong-start-all-new-ones-first.patch'

const failed = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

function errors(run: Run) {
  const [first] = failed(run)
  return first && { event: first.endEvent, because: `${failed(run).length} requests failed` }
}

/** A visitor who is shown a name that was changed before they asked. */
function oldName(run: Run) {
  const changes = run.requests().filter(({ method }) => method === 'rename')
  for (const { method, outcome, payload, result, sentMs, endEvent } of run.requests()) {
    if (method !== 'profile' || outcome !== 'ok') continue
    const own = changes.filter((change) => change.payload.user === payload.user)
    const at = own.findIndex((change) => change.payload.name === result.name)
    const next = own[at + 1]
    if (next?.endMs !== undefined && next.endMs < sentMs)
      return { event: endEvent, because: `“${result.name}” was shown, and had been changed` }
  }
  return undefined
}

/** How many servers there are after each change. */
function serving(run: Run) {
  const changes = [...run.events('drain'), ...run.events('restart')]
  changes.sort((a, b) => a.event - b.event)
  let there = 5
  return changes.map(({ event, kind }) => {
    there += kind === 'drain' ? -1 : 1
    return { event, there }
  })
}

const mostRollOutMs = 5_000
const mostWaitMs = 300

/** Version 2 is good, and one of the last answers is not from it. */
const isUnfinished = (run: Run) =>
  run.knobs.bug === 0 &&
  run
    .requests()
    .slice(-10)
    .some(({ result }) => result?.by === 'v1')

/** From its beginning at 2 s until the last server has started, or else to the end of the run. */
function rollOutMs(run: Run) {
  const last = isUnfinished(run) ? undefined : run.events('restart').at(-1)
  return Math.ceil((last?.atMs ?? run.endMs) - 2_000)
}

function longestWait(run: Run) {
  const waits = run.requests().map(({ event, sentMs, endMs = run.endMs }) => {
    return { event, ms: Math.ceil(endMs - sentMs) }
  })
  return waits.reduce((a, b) => (b.ms > a.ms ? b : a))
}

export default [
  exercise({
    id: 'both',
    title: 'A new name, and no error',
    task: 'In `naive/shop@v2.ts` the column gets its better name, and the old servers fail. Bring the new name in so that old and new work side by side, and nobody is shown a name that was changed before. Which column does version 2 have to read, and why?',
    hint: 'What may you do to a table so that a program that has never heard of it goes on? And which column does a server of version 1 write?',
    answer:
      'The old one, because a server of version 1 writes no other. Whoever reads the new column sees what was there before. So it takes several roll-outs: add the column and write both; fill the gaps and read the new one; stop writing the old one; drop it. Each is harmless beside the one before it.',
    scenario: 'renamed',
    variant: 'naive',
    check: always('no errors, and no old names', (run) => errors(run) ?? oldName(run)),
    solution: bothSolution,
    wrong: [
      {
        title: 'Write both, and read the new one',
        told: 'had been changed',
        edits: wrongWriteBothAndReadNewOne,
      },
      {
        title: 'Replace all five at once',
        told: 'requests failed',
        edits: wrongReplaceAllFiveAtOnce,
      },
    ],
  }),

  exercise({
    id: 'sooner',
    title: 'Sooner, and still safe',
    task: 'Targets for `deployer.ts`: the roll-out takes no longer than 5 s; nobody waits longer than 300 ms; and of a version that breaks everything no more than one request in eight fails. Why can it not be three servers at once?',
    hint: 'Five servers are half busy. How busy are those that are left when one, two or three are out?',
    answer:
      'Fifteen requests a second keep 2.4 servers busy. With two out three are left, 80 % busy; with three out there are two, and the queue grows. What can be spared is what nobody needs: busy ÷ (1 − share taken out) must stay below 1.',
    scenario: 'renamed',
    trials: [{ scenario: 'bug', seeds: 2 }],
    suspends: [
      'all servers but one batch are there at any time',
      'a bug that breaks everything meets few people',
    ],
    targets: [
      { title: 'time of the roll-out', unit: 'ms', atMost: mostRollOutMs, measure: rollOutMs },
      {
        title: 'longest wait',
        unit: 'ms',
        atMost: mostWaitMs,
        measure: (run) => longestWait(run).ms,
      },
    ],
    check: always('over in 5 s, nobody waits for 300 ms, a bug meets few', (run) => {
      if (failed(run).length > run.requests().length / 8) return errors(run)
      const { event, ms } = longestWait(run)
      if (ms > mostWaitMs) return { event, because: `somebody waited for ${ms} ms` }
      if (isUnfinished(run)) return { because: 'version 1 still answers in the end' }
      const tookMs = rollOutMs(run)
      return tookMs > mostRollOutMs ? { because: `it took ${tookMs} ms` } : undefined
    }),
    solution: soonerSolution,
    wrong: [
      {
        title: 'Three at once',
        told: 'waited',
        edits: wrongThreeAtOnce,
      },
      {
        title: 'Don’t wait and see',
        told: 'requests failed',
        edits: wrongDontWaitAndSee,
      },
      {
        title: 'Go back, whatever the new ones say',
        told: 'version 1 still answers',
        edits: wrongGoBackWhateverNewOnesSay,
      },
    ],
  }),

  exercise({
    id: 'start-first',
    title: 'Five at every instant',
    task: 'Have `deployer.ts` keep five servers there at every instant, and never more than seven. Nobody may get an error. What does that cost?',
    hint: 'Two lines are in the wrong order.',
    answer:
      'One more machine for each that is replaced, for as long as the roll-out takes. Then no capacity is missing at any time, and servers that are 90 % busy can be replaced too. Kubernetes does both by default: up to a quarter more, and up to a quarter fewer.',
    scenario: 'renamed',
    check: always('five servers at every instant, and seven at most', (run) => {
      for (const { event, there } of serving(run)) {
        if (there < 5) return { event, because: `only ${there} servers are there` }
        if (there > 7) return { event, because: `${there} servers are there` }
      }
      if (isUnfinished(run)) return { because: 'version 1 still answers in the end' }
      return errors(run)
    }),
    solution: startFirstSolution,
    wrong: [
      {
        title: 'Don’t wait until the old one has finished',
        told: 'only',
        edits: wrongDontWaitUntilOld,
      },
      {
        title: 'Start all new ones first',
        told: 'servers are there',
        edits: wrongStartAllNewOnesFirst,
      },
    ],
  }),
]
