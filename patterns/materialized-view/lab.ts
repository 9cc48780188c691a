import { type Chance, constant, type Knobs, type Load, lab, scenario } from 'orrery'

export const topics = ['art', 'music', 'programming', 'history']
export const courseCount = 24
const pageMs = 0.5
const startMs = 500
const writingMs = 1_600

/** Returns the stars of a review in the sample data, which `sample-data.ts` generates. */
export const initialStars = (id: number): number =>
  Math.min(5, 1 + (Math.floor(id / courseCount) % 4) + (id % 3))

/** An upper bound on the duration of a refresh. A page holds 18 reviews. */
export const refreshMs = (knobs: Knobs): number => Math.ceil((knobs.reviews / 18 + 30) * pageMs)

/** The run leaves time for one more scheduled refresh. */
const endMs = (knobs: Knobs): number => startMs + writingMs + Math.max(1_500, knobs.everyMs + 1_000)

/** Reads the topics round robin, and reads each of them once more at the end of the run. */
function reads(knobs: Knobs, rate: number): Load[] {
  const request = {
    to: 'courses',
    method: 'GET /rankings',
    http: (n: number) => ({ query: { topic: topics[n % 4]! } }),
  }
  return [
    constant({ ...request, from: 'readers', rate, startMs, untilMs: startMs + 2_200 }),
    constant({ ...request, from: 'auditor', rate: 200, count: 4, startMs: endMs(knobs) - 150 }),
  ]
}

function posts(knobs: Knobs, scenarioChance: Chance, durationMs = writingMs): Load {
  const firstId = 10_000 * scenarioChance.integer(1, 99)
  return constant({
    from: 'reviewers',
    to: 'courses',
    method: 'POST /reviews',
    rate: knobs.rate,
    startMs: startMs + scenarioChance.integer(10, 80),
    untilMs: startMs + durationMs,
    http: (n, chance) => ({
      json: {
        id: firstId + n,
        // These courses start with the best ratings, so their reviews affect the rankings.
        course: 3 * chance.integer(1, courseCount / 3),
        stars: chance.integer(1, 5),
        comment: 'The exercises are useful.',
      },
    }),
  })
}

/** Edits two reviews and deletes two others. The first review of each pair is changed twice. */
function moderation(chance: Chance): Load[] {
  const firstId = 2 + 3 * chance.integer(0, 200)
  const common = { from: 'moderators', to: 'courses', rate: 6, count: 3 }
  const editedId = (n: number): number => firstId + 3 * (n % 2)
  return [
    constant({
      ...common,
      method: 'PATCH /reviews/:id',
      startMs: startMs + 600,
      http: (n) => ({
        params: { id: editedId(n) },
        json: { stars: 1 + ((initialStars(editedId(n)) + n - 1) % 5) },
      }),
    }),
    constant({
      ...common,
      method: 'DELETE /reviews/:id',
      startMs: startMs + 1_200,
      http: (n) => ({ params: { id: editedId(n) + 6 } }),
    }),
  ]
}

export default lab({
  services: { courses: { database: true, restartAfterMs: 300 } },
  env: { PORT: '3000', DATABASE_URL: 'postgres://localhost' },
  database: { pageMs },
  knobs: {
    reviews: {
      about: 'Initial number of reviews',
      unit: 'rows',
      min: 1_000,
      max: 8_000,
      step: 1_000,
      default: 2_000,
    },
    everyMs: {
      about: 'Interval between scheduled refreshes',
      unit: 'ms',
      min: 300,
      max: 2_000,
      step: 100,
      default: 500,
    },
    rate: { about: 'Rate of new reviews', unit: '1/s', min: 1, max: 20, default: 4 },
  },
  scenarios: {
    scheduled: scenario({
      title: 'Frequent ranking queries',
      about:
        'Clients request 25 rankings per second while reviews arrive. Compare the read latency of an ordinary view with that of a materialized view that is refreshed on a schedule.',
      endMs,
      load: (knobs, chance) => [...reads(knobs, 25), posts(knobs, chance)],
      variant: 'naive',
    }),
    'new-reviews': scenario({
      title: 'Cost of a write',
      about:
        'Clients post reviews. Compare the write latency of a full refresh on every write with that of a summary table.',
      endMs,
      load: (knobs, chance) => [...reads(knobs, 8), posts(knobs, chance)],
    }),
    moderation: scenario({
      title: 'Edited and deleted reviews',
      about:
        'Moderators edit and delete reviews. Check whether the stored ratings still match the base tables.',
      endMs,
      load: (knobs, chance) => [
        ...reads(knobs, 8),
        posts(knobs, chance, 500),
        ...moderation(chance),
      ],
      variant: 'kept-table',
    }),
  },
  // The limits on staleness leave no time for a longer delay.
  maxHoldMs: 200,
  charts: [
    { title: 'Read latency', unit: 'ms', series: ['readers.GET /rankings'] },
    { title: 'Write latency', unit: 'ms', series: ['reviewers.POST /reviews'] },
  ],
})
