/** Declares every benchmark. Each has one row in `docs/benchmarks.md`, in this order. */

export interface Benchmark {
  /** The key of its stored measurement. */
  readonly id: string
  readonly title: string
  /** Whether a higher or a lower ratio to the baseline is better. */
  readonly better: 'higher' | 'lower'
  /** The ratio that the project aims for, whether or not it has been reached. */
  readonly goal: number | null
}

const rate = <Id extends string>(id: Id, title: string, goal: number | null = null) =>
  ({ id, title, better: 'higher', goal }) as const
const cost = <Id extends string>(id: Id, title: string, goal: number | null = null) =>
  ({ id, title, better: 'lower', goal }) as const

export const benchmarksBySuite = {
  engine: [
    rate('queue', 'M/M/1 queue, with metrics and a fingerprint', 1.3),
    rate('queue-traced', 'M/M/1 queue, with a full trace', 0.9),
    rate('calls', 'Requests and responses, with metrics and a fingerprint', 0.85),
    rate('calls-traced', 'Requests and responses, with a full trace', 0.75),
  ],
  large: [
    cost('large-time', 'Time for 600,000 requests over six services on 2,000 machines', 50),
    cost('large-memory', 'Peak memory for 600,000 requests', 13),
  ],
  labs: [
    cost('balancer', 'Load balancer at 1,000 requests/s for 20 s, with a full trace', 0.2),
    rate('sql', 'SQL statements in a run', 0.6),
    cost('restore', 'Restoring a database between runs', 1.5),
  ],
  sweeps: [
    rate('plain-events', 'Sweep without modules or checks: event rate', 0.85),
    cost('plain-fixed', 'Sweep without modules or checks: fixed cost per run', 350),
    rate('plain-runs', 'Sweep without modules or checks: runs of 100 requests'),
    rate('modules-events', 'Sweep with modules and checks: event rate', 0.4),
    cost('modules-fixed', 'Sweep with modules and checks: fixed cost per run', 350),
    rate('modules-runs', 'Sweep with modules and checks: runs of 100 requests'),
  ],
  outbox: [rate('outbox-runs', 'Sweep with SQL: a transactional outbox with 20 orders', 0.3)],
  libraries: [cost('libraries-run', 'Sweep with Hono and Kysely: a run of 20 orders', 3)],
  first: [
    cost('first-warm', 'First run with databases, after warm-up', 1.75),
    cost('first-cold', 'First run with databases, as soon as the process is ready', 1.75),
  ],
  app: [
    cost('app-open', 'From opening a lab to its first figure', 2),
    cost('app-slider', 'From moving a slider to the updated figure', 1.5),
    rate('app-frames', 'Frame rate while a figure plays', 0.95),
    cost('app-paused', 'Work of the window while a figure is paused', 0.01),
    cost('app-typed', 'From a cold start to a typed character in the editor', 6),
  ],
  grading: [
    cost('grading-warm-up', 'Grading a warm-up', 5),
    cost('grading-answer', 'Grading a correct answer', 8),
  ],
  challenges: [cost('challenge-judging', 'Judging the last stage of the slowest challenge', 60)],
  idle: [cost('idle-memory', 'Memory of the app two minutes after a sweep and the ACID lab', 1.25)],
  memory: [
    cost('memory-process', 'Memory of a lab process with one database', 9),
    cost('memory-database', 'Memory of each additional database', 1.5),
  ],
  trace: [
    cost('trace-open', 'Indexing a trace of 50,000 events', 2.9),
    cost('trace-changes', 'Loading the row changes of a trace', 2.9),
    cost('trace-seek', 'Median time to seek to an event', 0.046),
    cost('trace-seek-p99', 'P99 time to seek to an event', 0.046),
    cost('trace-filter', 'Finding all steps of one request', 0.29),
    cost('trace-search', 'Searching the text of every event', 1.45),
  ],
  threads: [
    rate('threads-messages', 'Messages between threads, in batches of 100', 0.5),
    rate('threads-cpu', 'Speedup per instance of a CPU-bound service', 0.8),
    rate('threads-mapreduce', 'Speedup per worker of a MapReduce job', 0.8),
  ],
} as const satisfies Record<string, readonly Benchmark[]>

export type SuiteName = keyof typeof benchmarksBySuite
export type BenchmarkId = (typeof benchmarksBySuite)[SuiteName][number]['id']

export const suiteNames = Object.keys(benchmarksBySuite) as SuiteName[]
