import { always, eventually, exercise, type Run, slow } from 'orrery'
import backupTasksSolution from './exercises/backup-tasks/solution.patch'
import wrongGiveEachTaskToWhoeverAsks from './exercises/backup-tasks/wrong-give-each-task-to-whoever-asks.patch'
import wrongLeaveSlowWorkerOut from './exercises/backup-tasks/wrong-leave-slow-worker-out.patch'
import inOrderSolution from './exercises/in-order/solution.patch'
import wrongAllIntoOnePartition from './exercises/in-order/wrong-all-into-one-partition.patch'
import wrongLetterModuloPartitions from './exercises/in-order/wrong-letter-modulo-partitions.patch'
import topTenSolution from './exercises/top-ten/solution.patch'
import wrongFirstPartitionsTen from './exercises/top-ten/wrong-first-partitions-ten.patch'
import wrongWordsOfSameCount from './exercises/top-ten/wrong-words-of-same-count.patch'

type Pair = [key: string, value: number]
interface TaskRow {
  kind: string
  n: number
  output: Pair[] | null
}

const most = { jobMs: 450, mapsAgain: 8 }
const jobMs = (run: Run) => Math.round(run.requests()[0]?.latencyMs ?? run.endMs)
function mapsAgain(run: Run) {
  const given = run.calls('worker', 'map').map(({ payload }) => payload.n)
  return given.length - new Set(given).size
}

export default [
  exercise({
    id: 'backup-tasks',
    title: 'Backup tasks',
    task: 'One worker is eight times slower than the others, nobody dies, and the job waits for its last chunk. Targets: the job takes 450 ms at most, whichever worker is the slow one, and at most 8 maps are given out again. How much does the job gain, and how many tasks were done for nothing?',
    hint: '`next` in `master.ts` [6] offers only what nobody has in hand. It must know who is asking: a task that runs elsewhere is better than none, and whoever is done first has done it.',
    answer:
      'Nearly all that was lost: the job no longer waits for the slow worker, only for the fastest who has the same task. Some tasks are done for nothing, but only by workers who had nothing else to do, at the end of the maps and again at the end of the reduces.',
    scenario: 'straggler',
    suspends: [
      'while nobody dies or dawdles, no two workers do the same task',
      'a finished map runs again only when its worker seemed dead',
    ],
    // It may be anybody.
    trials: [{ scenario: 'count', faults: [slow('worker#2', 8).from(0).until(2_000)] }],
    targets: [
      { title: 'Time for the job', unit: 'ms', atMost: most.jobMs, measure: jobMs },
      { title: 'Maps given out again', atMost: most.mapsAgain, measure: mapsAgain },
    ],
    check: eventually('the job takes 450 ms at most, and few tasks are done twice', (run) => {
      const again = mapsAgain(run)
      if (again > most.mapsAgain)
        return { because: `${again} maps were done again, while others had not been begun` }
      const tookMs = jobMs(run)
      const late = run.events('slow')[0]?.instance
      return tookMs <= most.jobMs
        ? undefined
        : { because: `the job took ${tookMs} ms: it waited for ${late}` }
    }),
    solution: backupTasksSolution,
    wrong: [
      {
        title: 'Leave the slow worker out',
        told: 'it waited for worker#2',
        edits: wrongLeaveSlowWorkerOut,
      },
      {
        title: 'Give each task to whoever asks',
        told: 'while others had not been begun',
        edits: wrongGiveEachTaskToWhoeverAsks,
      },
    ],
  }),

  exercise({
    id: 'top-ten',
    title: 'The ten most frequent words',
    task: 'Have the master answer, as `top`, the ten words met most often: pairs of word and count, the most frequent first, words of the same count in the order of the alphabet. The counts are spread over the partitions. What does the last step cost when there are a billion words instead of forty, and how would you have the reducers help?',
    hint: '`run` in `master.ts` answers with the number of keys, which it takes from `parts`: one row for each partition, with pairs of word and count in its `output`.',
    answer:
      'One process would read a billion pairs to keep ten. Each reducer can hand over its own first ten instead: all counts of a word lie in one partition, so whoever is not among the first ten there is not among the first ten of all.',
    scenario: 'count',
    trials: [{ knobs: { partitions: 9 } }],
    check: eventually('the answer tells the ten most frequent words', (run) => {
      const [job] = run.requests()
      const counts = new Map<string, number>()
      for (const { text } of job?.payload.documents ?? [])
        for (const word of text.split(' ')) counts.set(word, (counts.get(word) ?? 0) + 1)
      const sorted = [...counts].sort(([a, m], [b, n]) => n - m || (a < b ? -1 : 1)).slice(0, 10)
      const top: unknown = job?.result?.top
      if (!Array.isArray(top)) return { because: 'the answer has no list `top`' }
      const tell = (pair: unknown) =>
        Array.isArray(pair) ? `“${pair[0]}” with ${pair[1]}` : 'nobody'
      const wrong = sorted.findIndex((pair, at) => tell(top[at]) !== tell(pair))
      if (wrong < 0)
        return top.length === 10 ? undefined : { because: `\`top\` has ${top.length} words` }
      const because = `in place ${wrong + 1} is ${tell(top[wrong])}, and should be ${tell(sorted[wrong])}`
      return { because }
    }),
    solution: topTenSolution,
    wrong: [
      {
        title: 'The first partition’s ten',
        told: 'and should be',
        edits: wrongFirstPartitionsTen,
      },
      {
        title: 'Words of the same count as they come',
        told: 'and should be',
        edits: wrongWordsOfSameCount,
      },
    ],
  }),

  exercise({
    id: 'in-order',
    title: 'Files in order',
    task: 'Each partition is sorted, all of them one after the other are not. Choose another partition function, so that every word of a partition comes before every word of the next one. What did hashing give you that you have lost now, and what would you have to know about the input to get it back?',
    hint: '`partitionOf` in `worker.ts` [2] gets a word and answers a number below `partitions`. The first letter, of 26, can say which.',
    answer:
      'Partitions of about the same size, whatever the words are. Many words begin with *s* or *t*, few with *x*, and the job waits for whoever has the full partition. With a sample of the words you can cut where the words are, not where the alphabet is.',
    scenario: 'count',
    trials: [{ knobs: { partitions: 7 } }],
    check: always('the partitions one after the other are sorted', (run) => {
      const rows = run.table<TaskRow>('master', 'tasks')
      const parts = rows.filter(({ kind }) => kind === 'reduce').sort((a, b) => a.n - b.n)
      const filled = parts.filter(({ output }) => (output ?? []).length > 0).length
      if (filled < 3) return { because: `only ${filled} of ${parts.length} partitions have words` }
      const words = parts.flatMap(({ output }) => (output ?? []).map(([word]) => word))
      const wrong = words.findIndex((word, i) => i > 0 && word < words[i - 1]!)
      if (wrong < 0) return undefined
      return { because: `“${words[wrong]}” comes after “${words[wrong - 1]}”` }
    }),
    solution: inOrderSolution,
    wrong: [
      {
        title: 'All into one partition',
        told: 'only 1 of 4 partitions have words',
        edits: wrongAllIntoOnePartition,
      },
      {
        title: 'The letter, modulo the partitions',
        told: 'comes after',
        edits: wrongLetterModuloPartitions,
      },
    ],
  }),
]
