import { always, exercise, slow, type Trial, type Witness } from 'orrery'
import {
  cents,
  computeSequentially,
  countExtraAttempts,
  findMissingOrRepeatedKey,
  findWrongValue,
  forEachJob,
  getRequest,
  type Input,
  type JobRun,
  listPartitions,
  measureJobMs,
} from './checks.ts'

const limits = { jobMs: 400, extraAttempts: 6, valueLength: 100, excessShare: 0.15 }

const slowDown = (worker: string, fromMs: number): Trial => ({
  scenario: 'count',
  faults: [slow(worker, 40).from(fromMs).until(2_000)],
  seeds: 2,
})

function findExcessiveBackup(run: JobRun): Witness | undefined {
  const count = countExtraAttempts(run)
  if (count > limits.extraAttempts)
    return { because: `there were ${count} extra attempts; expected at most 6` }
  for (const method of ['map', 'reduce']) {
    const attempts = run.calls('worker', method)
    for (const { event, payload } of attempts) {
      const { length } = attempts.filter((other) => other.payload.n === payload.n)
      if (length > 2)
        return {
          event,
          because: `${method} task ${payload.n} had ${length} attempts; expected at most 2`,
        }
    }
  }
  return undefined
}

function findSlowJob(run: JobRun): Witness | undefined {
  const jobMs = measureJobMs(run)
  if (jobMs <= limits.jobMs) return undefined
  return { because: `the job took ${jobMs} ms; expected at most ${limits.jobMs} ms` }
}

function computeAverages(input: Input): Map<string, unknown> {
  if (input.program !== 'coins') return computeSequentially(input)
  return new Map(
    input.documents.map(({ document, text }) => {
      const coins = text.split(' ')
      return [document, coins.reduce((total, coin) => total + cents[coin]!, 0) / coins.length]
    }),
  )
}

function findLargeShuffle(run: JobRun): Witness | undefined {
  if (run.scenario !== 'coins' || run.knobs.combiner === 'off') return undefined
  for (const { event, payload, result } of run.calls('worker', 'fetch')) {
    const pairs: [string, unknown][] = result?.pairs ?? []
    const { length: splits } = payload.tasks
    if (pairs.length > splits)
      return {
        event,
        because: `a reducer fetched ${pairs.length} pairs for ${splits} splits; expected at most one pair per split`,
      }
    const length = Math.max(0, ...pairs.map(([, value]) => JSON.stringify(value ?? null).length))
    if (length > limits.valueLength)
      return { event, because: `a value has ${length} characters; expected at most 100` }
  }
  return undefined
}

function findUnsortedKey(run: JobRun): Witness | undefined {
  const keys = listPartitions(run).flatMap((pairs) => pairs.map(([key]) => key))
  const index = keys.findIndex((key, i) => i > 0 && key < keys[i - 1]!)
  if (index < 0) return undefined
  return { because: `${keys[index]} follows ${keys[index - 1]}; expected alphabetical order` }
}

function findOversizedPartition(run: JobRun): Witness | undefined {
  if (run.scenario === 'coins') return undefined
  const { documents }: Input = getRequest(run).payload
  const words = documents.flatMap(({ text }) => text.split(' '))
  const shares = listPartitions(run).map(
    (pairs) => words.filter((word) => pairs.some(([key]) => key === word)).length / words.length,
  )
  const [largest, limit] = [Math.max(...shares), 1 / run.knobs.partitions + limits.excessShare]
  if (largest <= limit) return undefined
  const percent = (share: number): string => `${(100 * share).toFixed(1)}%`
  return {
    because: `one partition has ${percent(largest)} of the input words; expected at most ${percent(limit)}`,
  }
}

export default [
  exercise({
    id: 'combine-averages',
    title: 'Compute averages with a combiner',
    task: 'In this version, the `coins` program must return the average value of a coin in each bag, as an unrounded number of cents with the name of the bag as the key. Its results are wrong when the combiner is on. Make them correct for any bag size and split size, with `combiner` set to `on` or `off`, and even if a task runs twice. With the combiner on, the worker applies `combine` to parts of a split and then to the results, and each split may send at most one pair, whose value has at most 100 characters as JSON. The other programs must keep working. Why is an average of averages correct if all groups have the same size?',
    hint: 'Consider what `combine` and `reduce` must know about a partial result to give it the correct weight. The worker can call `combine` repeatedly or not at all, so its input and its output need the same type.',
    answer:
      'An average of averages gives every group the same weight, which matches its share of the coins only if all groups contain the same number of coins. Sums and counts can be merged in any grouping and order, so the map function and the combiner emit both, and only the reducer divides.',
    scenario: 'coins',
    editable: ['lib/programs.ts'],
    knobs: { combiner: 'on', chunkWords: 55 },
    // The exercise's check applies these two checks with averages as the expected result.
    suspends: ['result-loop-over-whole', 'no-key-missing-none'],
    trials: [
      { knobs: { combiner: 'off' }, seeds: 1 },
      { knobs: { documents: 2, wordsEach: 241, chunkWords: 240 }, seeds: 2 },
      { knobs: { documents: 1, wordsEach: 480, chunkWords: 200 }, seeds: 1 },
    ],
    check: always(
      'the averages are correct, and each split sends one small pair',
      forEachJob(
        (run) =>
          findWrongValue(run, computeAverages) ??
          findMissingOrRepeatedKey(run, computeAverages) ??
          findLargeShuffle(run),
      ),
      { id: 'averages-are-correct', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'in-order',
    title: 'Sort the output across partitions',
    task: 'Each partition is sorted, but their concatenation is not. Change `partitionOf` so that every key in a partition sorts before every key in the next one. In this version, it also receives a sample of the input words, which might not contain every key. With the default input size and any number of partitions, a partition may hold at most 15 percentage points more than an equal share of the input words, counting repetitions. This limit does not apply to the `coins` job. A worker can run several jobs with different vocabularies and word frequencies, and the results must stay correct if a worker or the master crashes. Why must all map tasks use the same sample?',
    hint: 'Fixed letter ranges do not fit every vocabulary. The sample shows approximately what fraction of the input sorts before a key.',
    answer:
      'The sample determines the range boundaries. If two map tasks used different boundaries, they could send one key to two reducers, and the result would contain two partial counts. A repeated map task needs the same boundaries too, so the master derives the sample deterministically from the stored input.',
    scenario: 'count',
    editable: ['lib/partition.ts'],
    trials: [
      { knobs: { partitions: 7 }, seeds: 2 },
      { knobs: { partitions: 16 }, seeds: 1 },
      { scenario: 'two-jobs', knobs: { partitions: 2 }, seeds: 2 },
      { knobs: { partitions: 1 }, seeds: 1 },
      // The sample of a small input often lacks the first or the last key.
      { scenario: 'coins', knobs: { documents: 1, wordsEach: 15 }, seeds: 10 },
    ],
    check: always(
      'the partitions are sorted and balanced',
      forEachJob((run) => findUnsortedKey(run) ?? findOversizedPartition(run)),
      { id: 'partitions-are-sorted', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'backup-tasks',
    title: 'Finish a job despite a straggler',
    task: 'The job waits for one slow worker while the others are idle. Change `selectTask` so that the job takes at most 400 ms with the default parameters, whichever of the three workers is slow and whether it slows down in the map phase or in the reduce phase. Unless a process crashes, each task may have at most two attempts, and the job may have at most six attempts more than it has tasks. The limits on time and attempts also apply with a moderately slow worker or none, to the `coins` job, and to each of up to ten one-document jobs that the same master receives 100 ms apart. After a crash, the job must still finish with the correct result and must not repeat completed tasks whose output is available. Why would this technique not help with a hot key?',
    hint: '`task.running` lists the attempts in progress. The scheduler uses the first attempt that completes and ignores later ones.',
    answer:
      'A backup task helps if the machine is slow, because another machine can process the same input sooner. With a hot key, the input itself is large, so the backup takes as long as the original and starts later. Use a combiner, or divide the key among several reducers.',
    scenario: 'straggler',
    editable: ['lib/policy.ts'],
    suspends: ['while-nobody-dies-dawdles'],
    trials: [
      slowDown('worker#1', 0),
      slowDown('worker#2', 170),
      // The last map tasks have started by this time, so only a reduce task is slow.
      slowDown('worker#1', 260),
      slowDown('worker#2', 260),
      slowDown('worker#3', 260),
      // Without the combiner, one reduce task is still running when a backup completes another.
      { ...slowDown('worker#1', 260), scenario: 'coins' },
      // A moderately slow worker delays both phases.
      { scenario: 'count', faults: [slow('worker#3', 4.3).from(0).until(2_000)], seeds: 3 },
      { scenario: 'two-jobs', knobs: { documents: 1, jobs: 10 }, seeds: 1 },
      // The slow worker receives a task with the same number in both jobs.
      { ...slowDown('worker#3', 0), scenario: 'two-jobs', knobs: { documents: 1 } },
      // A moderately slow worker causes backups in the early jobs, and the last job depends on one.
      {
        scenario: 'two-jobs',
        knobs: { documents: 1, jobs: 10 },
        faults: [
          slow('worker#3', 2.3).from(0).until(990),
          slow('worker#3', 40).from(990).until(2_000),
        ],
        seeds: 2,
      },
    ],
    targets: [
      { title: 'Job duration', unit: 'ms', atMost: limits.jobMs, measure: measureJobMs },
      { title: 'Extra attempts', atMost: limits.extraAttempts, measure: countExtraAttempts },
    ],
    check: always(
      'the job finishes within 400 ms with few extra attempts',
      forEachJob((run) => findExcessiveBackup(run) ?? findSlowJob(run)),
      {
        id: 'straggler-is-bypassed',
        role: 'performance',
        scenarios: ['straggler', 'count', 'coins', 'two-jobs'],
        // Two jobs of the default size compete for the workers, so the limits do not apply.
        when: (run) => run.scenario !== 'two-jobs' || run.knobs.documents === 1,
      },
    ),
  }),
]
