import { always, crash, eventually, exercise, type Run } from 'orrery'
import fromTheFirstRecordSolution from './exercises/from-the-first-record/solution.patch'
import wrongAskForMoreAtOnce from './exercises/from-the-first-record/wrong-ask-for-more-at-once.patch'
import wrongJoinThoseWhoHaveReadIt from './exercises/from-the-first-record/wrong-join-those-who-have-read-it.patch'
import keepUpAloneSolution from './exercises/keep-up-alone/solution.patch'
import wrongDoNotWaitForStore from './exercises/keep-up-alone/wrong-do-not-wait-for-store.patch'
import wrongHaveMoreRecordsSentAhead from './exercises/keep-up-alone/wrong-have-more-records-sent-ahead.patch'
import whichKeySolution from './exercises/which-key/solution.patch'
import wrongBranch from './exercises/which-key/wrong-branch.patch'
import wrongOneKeyForAll from './exercises/which-key/wrong-one-key-for-all.patch'
import wrongTime from './exercises/which-key/wrong-time.patch'

const readBy = (run: Run, service: string) =>
  run.deliveries('movements').filter(({ to }) => to.startsWith(service))

const mostLagMs = 2_500

/** How long each movement took to be stored; one that never was, to the end of the run. */
function lags(run: Run) {
  const stored = new Map<string, number>()
  for (const { outcome, payload, endMs = 0 } of run.calls('accounts')) {
    if (outcome === 'ok') stored.set(`${payload.account} ${payload.n}`, endMs)
  }
  return run.published('movements').map(({ event, atMs, payload: { account, n } }) => {
    const storedMs = stored.get(`${account} ${n}`)
    const ms = Math.ceil((storedMs ?? run.endMs) - atMs)
    return { event, ms, what: `record ${n} of ${account}`, isStored: storedMs !== undefined }
  })
}
const longestLagMs = (run: Run) => Math.max(...lags(run).map(({ ms }) => ms))

export default [
  exercise({
    id: 'which-key',
    title: 'Which key?',
    task: 'The bank sends its records without a key. Give them one, so that no account pays before it is opened, and all three readers have work. Why this key, and not the branch or the time?',
    hint: '`publish` in `bank.ts` [1] takes options behind the payload. What has to stay in order with what?',
    answer:
      'Order is wanted among the records of one account, so these have to share a partition, and nothing else has to. A branch sees only some of an account’s payments, and a time is another key for each record.',
    scenario: 'pause',
    variant: 'naive',
    check: always('accounts are in order, and partitions share the work', (run) => {
      const records = readBy(run, 'ledger')
      const used = new Set(records.map(({ partition }) => partition)).size
      if (used < 2) return { because: 'all records lie in one partition, and one reader has them' }
      const opened = new Set<string>()
      return records.flatMap(({ event, payload: { account, n } }) => {
        if (n === 0) opened.add(account)
        if (opened.has(account)) return []
        return [{ event, because: `${account} pays, and is opened in another partition` }]
      })
    }),
    solution: whichKeySolution,
    wrong: [
      {
        title: 'The branch',
        told: 'is opened in another partition',
        edits: wrongBranch,
      },
      {
        title: 'The time',
        told: 'is opened in another partition',
        edits: wrongTime,
      },
      {
        title: 'One key for all',
        told: 'all records lie in one partition',
        edits: wrongOneKeyForAll,
      },
    ],
  }),

  exercise({
    id: 'keep-up-alone',
    title: 'One reader keeps up',
    task: 'Storing a movement takes 25 ms, nearly all of it waiting, and a hundred come each second. The target: with one instance of ledger each movement is stored within 2.5 s, in the order of its account, and none is forgotten if ledger dies. Why is more than three at once of no use here?',
    hint: 'The options of `subscribe` in `ledger.ts` [2] say how many records an instance works on at once.',
    answer:
      'Of each partition one record is in work at a time, or its order would be lost. Three partitions give three at once; for more, the log needs more partitions.',
    scenario: 'slow',
    trials: [{ faults: [crash('ledger').at(3_000, { restartAfterMs: 100 })], seeds: 1 }],
    targets: [
      { title: 'longest wait to be stored', unit: 'ms', atMost: mostLagMs, measure: longestLagMs },
    ],
    check: eventually('each movement is stored within 2.5 s', (run) => {
      const all = lags(run)
      const unsent = run.requests().length - all.length
      if (unsent > 0) return { because: `${unsent} movements never came into the log` }
      return all.flatMap(({ event, ms, what, isStored }) => {
        if (!isStored)
          return [{ event, because: `${what} was done with before anybody knew that it is stored` }]
        return ms > mostLagMs ? [{ event, because: `${what} was stored ${ms} ms late` }] : []
      })
    }),
    solution: keepUpAloneSolution,
    wrong: [
      {
        title: 'Do not wait for the store',
        told: 'before anybody knew that it is stored',
        edits: wrongDoNotWaitForStore,
      },
      {
        title: 'Have more records sent ahead',
        told: 's late',
        edits: wrongHaveMoreRecordsSentAhead,
      },
    ],
  }),

  exercise({
    id: 'from-the-first-record',
    title: 'From the first record',
    task: 'The auditors come when the day is over, and their count stays at 0. Let them read all there is, without disturbing the ledger. Why do the readers before them not have to pause, or to send anything again?',
    hint: '`subscribe` in `audit.ts` [4] takes options. There is one for where a new group begins.',
    answer:
      'A log is read, not emptied. All that a group has of its own is a number for each partition: how far it has got.',
    scenario: 'audit',
    variant: 'from-now',
    check: eventually('the auditors have read every record, and the ledger each once', (run) => {
      const audited = readBy(run, 'audit').length
      const written = run.published('movements').length
      const read = readBy(run, 'ledger').length
      if (read > written) return { because: `the ledger had to read ${read - written} again` }
      return audited < written
        ? { because: `${written} records lie there, and the auditors have read ${audited}` }
        : undefined
    }),
    solution: fromTheFirstRecordSolution,
    wrong: [
      {
        title: 'Join those who have read it',
        told: 'and the auditors have read 0',
        edits: wrongJoinThoseWhoHaveReadIt,
      },
      {
        title: 'Ask for more at once',
        told: 'and the auditors have read 0',
        edits: wrongAskForMoreAtOnce,
      },
    ],
  }),
]
