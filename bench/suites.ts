/**
 * Declares the benchmarks. A suite is the file in this folder that has its name. It exports
 * `measure`, which returns one sample of the build in the working directory.
 */

/** The values of one round, by the IDs of rows and baselines. A lower value is better. */
export type Sample = Readonly<Record<string, number>>

export interface Row {
  readonly id: string
  readonly title: string
  /** The default is milliseconds of elapsed time. */
  readonly unit?: 'ms of CPU time' | 'MB'
  /** Another implementation of the same work. */
  readonly baseline?: { readonly id: string; readonly name: string }
}

export interface Suite {
  readonly name: string
  readonly needsWindow?: true
  readonly rows: readonly Row[]
}

const cpu = 'ms of CPU time'
const queue = { unit: cpu, baseline: { id: 'queue-simjs', name: 'simjs' } } as const
const calls = { unit: cpu, baseline: { id: 'calls-simjs', name: 'simjs' } } as const

/** The labs in which edits and rebuilds are measured. */
export const editedLabs: readonly string[] = [
  'load-balancer',
  'transactional-outbox',
  'caching',
  'exchanges',
  'partitioned-log',
  'reference-shop',
]

export const suites: readonly Suite[] = [
  {
    name: 'start',
    needsWindow: true,
    rows: [
      { id: 'start-home', title: 'Cold start, until the home page shows its figure and its labs' },
      {
        id: 'start-editor',
        title: 'Cold start in Solve, until the editor shows a typed character',
      },
      {
        id: 'start-later',
        title: 'A later start, until the home page shows its figure and its labs',
      },
    ],
  },
  {
    name: 'app',
    needsWindow: true,
    rows: [
      { id: 'open', title: 'Opening the first lab after the start, until its figure' },
      { id: 'open-slowest', title: 'Opening a further, large lab, until its figure' },
      { id: 'slider', title: 'Moving a slider, until the updated figure' },
    ],
  },
  {
    name: 'reading',
    needsWindow: true,
    rows: [
      { id: 'note', title: 'Selecting a section, until its figure' },
      { id: 'trace', title: 'Opening Trace, until its values' },
      { id: 'apply', title: '**Run this change**, until the result' },
    ],
  },
  {
    name: 'editing',
    needsWindow: true,
    rows: [
      ...editedLabs.flatMap((lab) => [
        {
          id: `first-${lab}`,
          title: `The first typed edit in \`${lab}\``,
          baseline: { id: `later-${lab}`, name: 'a later one' },
        },
        { id: `later-${lab}`, title: `A later edit in \`${lab}\`` },
        { id: `send-${lab}`, title: `A Send in \`${lab}\`` },
      ]),
      { id: 'editing-memory', title: 'Peak memory of the app during these edits', unit: 'MB' },
    ],
  },
  {
    name: 'map',
    needsWindow: true,
    rows: [{ id: 'map', title: 'Laying out the map of the shop' }],
  },
  {
    name: 'battery',
    needsWindow: true,
    rows: [
      { id: 'home', title: '5 s of the figure on the home page', unit: cpu },
      { id: 'paused', title: '20 s of a paused lesson', unit: cpu },
    ],
  },
  {
    name: 'session',
    needsWindow: true,
    rows: [
      {
        id: 'session-half',
        title: 'Peak memory of the app during 25 lessons and sections',
        unit: 'MB',
      },
      { id: 'session-memory', title: 'Peak memory during 50 lessons and sections', unit: 'MB' },
    ],
  },
  {
    name: 'solve',
    needsWindow: true,
    rows: [
      {
        id: 'solve-memory',
        title: 'Peak memory while a rebuild of the shop is checked',
        unit: 'MB',
      },
    ],
  },
  {
    name: 'first-use',
    needsWindow: true,
    rows: [
      {
        id: 'first-search',
        title: 'The first search after the start, until it shows a line of code',
      },
      { id: 'first-edit', title: 'The first edit after the start, in the shop' },
    ],
  },
  {
    name: 'stepping',
    needsWindow: true,
    rows: [
      {
        id: 'values',
        title: 'Recording the lines and values of the median lab',
        baseline: { id: 'rerun', name: 'an ordinary rerun' },
      },
      { id: 'step', title: 'Stepping to the next line, until its frame is rendered' },
    ],
  },
  {
    name: 'grading',
    needsWindow: true,
    rows: [
      { id: 'grade-app', title: 'Checking a correct extension in the app' },
      { id: 'grade-command', title: 'Checking a correct extension on the command line' },
    ],
  },
  {
    name: 'rebuilds',
    needsWindow: true,
    rows: editedLabs.map((lab) => ({
      id: `rebuild-${lab}`,
      title: `Checking a correct rebuild of \`${lab}\` in the app`,
    })),
  },
  {
    name: 'failures',
    needsWindow: true,
    rows: [
      { id: 'failure-median', title: 'Rejecting the median wrong answer in the app' },
      { id: 'failure-slowest', title: 'Rejecting the slowest one' },
    ],
  },
  {
    name: 'choices',
    needsWindow: true,
    rows: [{ id: 'choice', title: 'A choice in a worked answer, until its verdict' }],
  },
  { name: 'sweeps', rows: [{ id: 'sweep', title: 'Sweeping 20 seeds of a lab with SQL' }] },
  {
    name: 'challenges',
    needsWindow: true,
    rows: [
      { id: 'preview', title: 'Previewing a board at peak load' },
      { id: 'preview-again', title: 'Previewing it again at another load' },
      { id: 'submit-overload', title: 'Checking an overloaded design in the app' },
      { id: 'submit-pass', title: 'Checking a passing design in the app' },
    ],
  },
  {
    name: 'commands',
    rows: [
      { id: 'run', title: 'Running a lab on the command line' },
      { id: 'submit', title: 'Checking a design on the command line' },
    ],
  },
  {
    name: 'shop',
    rows: [
      {
        id: 'submit-shop',
        title: 'Checking the last stage of the online shop on the command line',
      },
      {
        id: 'test-example',
        title: 'Checking the slowest example of an own system on the command line',
        baseline: { id: 'submit-shop', name: 'that submission' },
      },
    ],
  },
  {
    name: 'install',
    rows: [{ id: 'install', title: 'Installing and building a clean copy with `npm ci`' }],
  },
  {
    name: 'engine',
    rows: [
      { id: 'queue', title: 'M/M/1 queue with 120,000 customers', ...queue },
      { id: 'queue-traced', title: 'The same queue with a full trace', ...queue },
      { id: 'calls', title: '120,000 requests and responses', ...calls },
      { id: 'calls-traced', title: 'The same requests with a full trace', ...calls },
    ],
  },
  {
    name: 'http',
    rows: [
      {
        id: 'http',
        title: '10,000 requests through `fetch` and Hono',
        unit: cpu,
        baseline: { id: 'http-sdk', name: '`call` and `handle`' },
      },
    ],
  },
  {
    name: 'programs',
    rows: [
      { id: 'python-outbox', title: 'A passing verdict on the outbox in Python' },
      { id: 'sweep-webhook', title: 'Sweeping the corrected program of the template `webhook`' },
      { id: 'sweep-job', title: 'Sweeping that of the template `job`' },
    ],
  },
  {
    name: 'live',
    rows: [
      {
        id: 'live-latency',
        title: 'The median order in the live outbox, beyond its simulated time',
      },
      { id: 'live-idle', title: '10 s of the idle live outbox, without the window', unit: cpu },
      {
        id: 'live-cpu',
        title: '2,000 live orders',
        unit: cpu,
        baseline: { id: 'live-cpu-200', name: '200 orders' },
      },
      {
        id: 'live-memory',
        title: 'Their memory above idle',
        unit: 'MB',
        baseline: { id: 'live-memory-200', name: '200 orders' },
      },
      {
        id: 'live-replay',
        title: 'Repeating and checking them',
        baseline: { id: 'live-replay-200', name: '200 orders' },
      },
    ],
  },
  {
    name: 'amqplib',
    rows: [
      {
        id: 'amqplib',
        title: '1,000 confirmed messages with `amqplib`',
        unit: cpu,
        baseline: { id: 'amqplib-node', name: 'plain Node.js' },
      },
    ],
  },
  {
    name: 'sql',
    rows: [
      {
        id: 'sql',
        title: 'A run with 3,000 SQL statements',
        unit: cpu,
        baseline: { id: 'sql-alone', name: 'the bare statements' },
      },
    ],
  },
  {
    name: 'saving',
    rows: [
      {
        id: 'save',
        title: 'Saving 600 reviews and interviews, with 50,000 reviews and 300 interviews stored',
        unit: cpu,
        baseline: { id: 'save-usual', name: 'a tenth of that data' },
      },
    ],
  },
  {
    name: 'cards',
    needsWindow: true,
    rows: [
      {
        id: 'cards-home',
        title: 'Opening Home with 5,000 cards and 50,000 reviews',
        baseline: { id: 'cards-home-usual', name: '50 cards' },
      },
      {
        id: 'cards-review',
        title: 'Opening Review with those cards',
        baseline: { id: 'cards-review-usual', name: '50 cards' },
      },
      {
        id: 'cards-block',
        title: 'The longest time for which those pages block the window',
        baseline: { id: 'cards-block-usual', name: '50 cards' },
      },
    ],
  },
  {
    name: 'stored-work',
    needsWindow: true,
    rows: [
      {
        id: 'stored-search',
        title: 'The first search with 5,000 cards and the notes of 100 removed labs',
        baseline: { id: 'stored-search-usual', name: 'a hundredth of that data' },
      },
      {
        id: 'stored-earlier',
        title: 'Listing the earlier work in that data',
        baseline: { id: 'stored-earlier-usual', name: 'a hundredth of it' },
      },
    ],
  },
  {
    name: 'locks',
    rows: [
      {
        id: 'locks',
        title: '100 transactions on three rows with 50 connections, on the command line',
        baseline: { id: 'locks-usual', name: 'four connections' },
      },
    ],
  },
  {
    name: 'waits',
    rows: [
      {
        id: 'hot-row',
        title: '100 transactions on one row with 10 connections, on the command line',
        baseline: { id: 'separate-rows', name: 'separate rows' },
      },
      { id: 'many-waiters', title: '300 updates of one row with 75 connections' },
      {
        id: 'most-waiters',
        title: 'The same updates with 200 connections',
        baseline: { id: 'many-waiters', name: '75 connections' },
      },
      {
        id: 'sleeping-backfill',
        title: 'A procedure that commits and sleeps 100 times',
        baseline: { id: 'backfill', name: 'the same work without sleeping' },
      },
    ],
  },
  {
    name: 'whiteboard',
    needsWindow: true,
    rows: [
      {
        id: 'board-rename',
        title: 'Typing a letter of a name on the largest board',
        unit: cpu,
        baseline: { id: 'board-rename-usual', name: 'the starting board' },
      },
      {
        id: 'board-arrange',
        title: 'Arranging the last reference board of `file-sync`',
        unit: cpu,
        baseline: { id: 'board-arrange-usual', name: 'the starting board' },
      },
    ],
  },
  {
    name: 'streams',
    rows: [
      {
        id: 'stream',
        title: 'Streaming 50 MiB of text between two services, on the command line',
        baseline: { id: 'stream-usual', name: 'a hundredth of it' },
      },
    ],
  },
  {
    name: 'replays',
    rows: [
      {
        id: 'replay-save',
        title: 'Running and saving 150,000 events on the command line',
        baseline: { id: 'replay-save-usual', name: '1,500 events' },
      },
      {
        id: 'replay-open',
        title: 'Replaying that file',
        baseline: { id: 'replay-open-usual', name: '1,500 events' },
      },
    ],
  },
  {
    name: 'large',
    rows: [
      {
        id: 'large-time',
        title: '600,000 requests over six services on 2,000 machines',
        unit: cpu,
      },
      { id: 'large-memory', title: 'Peak memory of that run', unit: 'MB' },
    ],
  },
  {
    name: 'memory',
    rows: [
      { id: 'memory-process', title: 'A lab process with one database', unit: 'MB' },
      { id: 'memory-database', title: 'Each additional database', unit: 'MB' },
    ],
  },
  {
    name: 'idle',
    needsWindow: true,
    rows: [
      {
        id: 'idle-memory',
        title: 'The app, two minutes after a sweep and the ACID lab',
        unit: 'MB',
      },
    ],
  },
]
