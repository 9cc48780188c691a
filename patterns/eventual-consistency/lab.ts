import { type Chance, constant, crash, type Knobs, type Load, lab, pause, scenario } from 'orrery'

const topics = ['battery', 'camera', 'screen', 'warranty']
const reload = { action: 'reload' }

type Script = (id: string, topic: string) => object[]

const postAndReload: Script = (id, topic) => [
  { action: 'post', id, text: `How good is the ${topic}?` },
  reload,
  reload,
  reload,
  reload,
]

const discuss: Script = (id, topic) => [
  { action: 'post', id: `${id}a`, text: `How good is the ${topic}?` },
  { action: 'post', id: `${id}b`, text: `I mean the ${topic} of the new model.` },
  reload,
  { action: 'reply', id: `${id}c`, text: 'I have the same question.' },
  { action: 'delete', id: `${id}b` },
  reload,
]

const endMs = (knobs: Knobs): number => 1_700 + 2 * knobs.syncMs + 5 * knobs.reloadMs
const getShortEndMs = (knobs: Knobs): number => 500 + 2 * knobs.syncMs + 4 * knobs.reloadMs

/** At the end, an auditor reads each replica without a token. */
const createAudits = (runMs: number): Load[] =>
  [1, 2, 3].map((n) =>
    constant({
      from: `auditor-${n}`,
      to: `replica#${n}`,
      method: 'read',
      rate: 100,
      count: 1,
      startMs: runMs - 80,
      payload: () => ({ token: {} }),
    }),
  )

/** Ben's comment is on every replica when Ana posts hers, shortly after a round of anti-entropy. */
function createThreeReloads(knobs: Knobs): Load[] {
  const visit = (startMs: number, id: string, text: string, ...steps: object[]) =>
    constant({
      from: 'people',
      to: 'phone',
      method: 'visit',
      rate: 100,
      count: 1,
      startMs,
      payload: () => ({ id, steps: [{ action: 'post', id, text }, ...steps] }),
    })
  return [
    visit(40, 'Ben', 'Great camera!'),
    visit(knobs.syncMs + 100, 'Ana', 'Is it heavy?', reload, reload, reload),
    ...createAudits(getShortEndMs(knobs)),
  ]
}

/** Each user runs the script once. */
function traffic(script: Script, count: number) {
  return (knobs: Knobs, scenarioChance: Chance): Load[] => {
    const firstId = 100 * scenarioChance.integer(1, 9)
    const users = constant({
      from: 'people',
      to: 'phone',
      method: 'visit',
      rate: 20,
      count,
      startMs: scenarioChance.integer(200, 220),
      payload: (n, chance) => ({
        id: `visit-${n}`,
        steps: script(`c${firstId + n}`, chance.pick(topics)),
      }),
    })
    const readers = constant({
      from: 'readers',
      to: 'phone',
      method: 'visit',
      rate: 100,
      count: knobs.readers,
      startMs: 300,
      payload: (n) => ({ id: `reader-${n}`, steps: [reload] }),
    })
    return [users, ...createAudits(endMs(knobs)), ...(knobs.readers > 0 ? [readers] : [])]
  }
}

export default lab({
  services: { phone: {}, replica: { replicas: 3, database: { each: 'instance' } } },
  links: [
    { from: 'phone', to: 'replica', latencyMs: 1 },
    { from: 'replica', to: 'replica', latencyMs: [18, 22] },
  ],
  knobs: {
    syncMs: {
      about: 'Interval of anti-entropy',
      unit: 'ms',
      min: 100,
      max: 600,
      step: 10,
      default: 200,
    },
    reloadMs: {
      about: "Average pause between a user's requests",
      unit: 'ms',
      min: 10,
      max: 200,
      step: 10,
      default: 50,
    },
    readers: {
      about: 'Additional visitors who only load the page once',
      unit: 'visitors',
      min: 0,
      max: 40,
      step: 5,
      default: 0,
    },
  },
  scenarios: {
    'three-reloads': scenario({
      title: 'One post and three reloads',
      about:
        'Ana posts a comment and reloads the page three times. Watch which replica serves each reload.',
      endMs: getShortEndMs,
      knobs: { syncMs: 600, reloadMs: 120 },
      load: createThreeReloads,
      seed: 91,
      variant: 'naive',
    }),
    reload: scenario({
      title: 'Reloads after a post',
      about:
        'Twelve users each post a comment and reload the page four times. Watch for reloads that lack a comment.',
      endMs,
      load: traffic(postAndReload, 12),
      variant: 'naive',
    }),
    replies: scenario({
      title: 'Replies and deletions',
      about:
        'Eight users each post two comments, reply to another user, and delete a comment. Look for a comment that appears before one that it depends on.',
      endMs,
      load: traffic(discuss, 8),
      seed: 2,
      variant: 'naive',
    }),
    'replica-crash': scenario({
      title: 'Replica crash',
      about:
        'A replica crashes before its latest writes have been copied and restarts 300 ms later. Watch the sessions that move to another replica.',
      endMs,
      load: traffic(postAndReload, 9),
      faults: (_, chance) => [
        crash('replica#2').at(chance.integer(575, 595), { restartAfterMs: 300 }),
      ],
      variant: 'sticky',
      seed: 2,
    }),
    pause: scenario({
      title: 'Paused replica',
      about: 'A replica pauses for 500 ms. Watch the latency of posts at the other two replicas.',
      endMs,
      load: traffic(postAndReload, 9),
      faults: [pause('replica#2').from(300).until(800)],
      variant: 'strict',
    }),
  },
  charts: [
    {
      title: 'Result of each reload',
      unit: 'reloads',
      series: ['phone.own comments shown', 'phone.own comment missing'],
    },
    {
      title: 'Post and read latency',
      unit: 'ms',
      series: ['replica.post.p95', 'replica.read.p95'],
    },
  ],
})
