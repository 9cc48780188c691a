/** Sweeps mostly put back only hot pages: no verdict may come of a page that was missed. */
import path from 'node:path'
import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { SweepResult, SweepSpec } from '../app/lab/sweep.ts'
import { Database } from '../workers/postgres/boot.ts'
import { Haste, HotPages } from '../workers/postgres/hot-pages.ts'
import { Host } from '../workers/simulation/host.ts'
import { sweep } from '../workers/simulation/sweep.ts'
import { build } from './built.ts'
import { root } from './sources.ts'

const timeout = 240_000
const marker = 'a row that no run writes to'

/** One seed in ten stores far more than the others, and so writes to pages they never touch. */
const files = {
  'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({ services: { shop: { database: true } }, scenarios: {
  one: scenario({ title: 'One', about: 'One.', endMs: 900, load: [constant({ to: 'shop', method: 'buy', rate: 100, count: 3 })] }) } })`,
  'services/shop.ts': `import { db, handle, random } from 'orrery'
await db.migrate(\`create table orders (id serial primary key, item text);
  create table notes (padding text, note text); alter table notes alter padding set storage plain;
  insert into notes values (repeat('x', 2000), '${marker}')\`)
const many = random.integer(1, 10) === 1 ? random.integer(200, 900) : 1
handle('buy', () => db.query('insert into orders (item) select md5(n::text) from generate_series(1, $1::int) n', [many]))`,
  'checks.ts': `import { always, sql } from 'orrery'
export default [
  always('the note is whole', (run) => run.table<{ note: string }>('shop', 'notes')
    .filter(({ note }) => note !== '${marker}').map(({ note }) => ({ because: note }))),
  always('orders are few', sql\`select count(*) || ' up to ' || max(id) as because from orders having count(*) > 3\`),
]`,
}
const base = {
  lab: { id: 'haste', files },
  variant: 'pattern',
  scenario: 'one',
  seed: 1,
  knobs: {},
}

let host: Host
beforeAll(() => {
  build()
  const out = (...parts: string[]) => path.join(root, 'out', ...parts)
  host = new Host({ realm: out('workers', 'realm.js'), image: out('postgres', 'image.bin') })
}, timeout)
afterEach(() => vi.restoreAllMocks())

/** With new databases, of which nothing is known. */
async function swept(more: Partial<SweepSpec> = {}) {
  let result: SweepResult | undefined
  let hurried = 0
  await sweep(host, 1, { base, mode: 'seeds', seeds: 100, ...more }, (message) => {
    if (message.type !== 'report') return
    if (message.report.type === 'hurries') hurried++
    if (message.report.type === 'sweep-done') result = message.report.result
  })
  host.stopping = false
  host.pool.close()
  host.checks.close()
  return { found: { ...result!, perSecond: 0 }, hurried }
}

test.each(['seeds', 'crash-points', 'orders'] as const)(
  'haste: %s find what they find when all memory is compared every time',
  { timeout },
  async (mode) => {
    const seeds = mode === 'seeds' ? 100 : 8
    const careful = await swept({ mode, seeds, isCareful: true })
    const audit = vi.spyOn(Haste.prototype, 'audit')
    const hasty = await swept({ mode, seeds })
    expect(careful.found.error).toBeNull()
    expect(hasty.found).toEqual(careful.found)
    expect(careful.hurried).toBe(0)
    if (mode !== 'seeds') return
    expect(hasty.hurried).toBe(1)
    expect(hasty.found.byCheck).toEqual({ 'orders are few': expect.any(Number) })
    // Pages were missed after the first runs too, and that was found.
    expect(audit.mock.results.slice(4).map(({ value }) => value)).toContain(false)
  },
)

test('haste: a planted miss spoils runs, and none of their verdicts counts', {
  timeout,
}, async () => {
  const { found: expected } = await swept({ isCareful: true })
  const restore = vi.spyOn(Database.prototype, 'restore')
  const { isDue } = Haste.prototype
  let [spoilt, isPlanted] = [0, false]
  vi.spyOn(Haste.prototype, 'isDue').mockImplementation(function (this: Haste, runs) {
    if (isDue.call(this, runs)) return true
    if (isPlanted) return false
    // The next run begins without a look at the page that holds the note.
    isPlanted = true
    const { instance } = restore.mock.contexts.at(-1) as Database
    const memory = Buffer.from(instance!.module.HEAPU8.buffer)
    for (let at = memory.indexOf(marker); at >= 0; at = memory.indexOf(marker, at + 1)) {
      // A table's first row lies at the end of its page; the others are copies.
      if (at % 4_096 > 4_000) memory.write('A', at)
    }
    return false
  })
  const judge = host.judge.bind(host)
  vi.spyOn(host, 'judge').mockImplementation(async (...given) => {
    const outcome = await judge(...given)
    if (!outcome.checks[0]!.held) spoilt++
    return outcome
  })
  const { found } = await swept()
  expect(spoilt).toBeGreaterThan(0)
  expect(found).toEqual(expected)
})

test('haste: however long a batch, what a missed page breaks is mended', { timeout }, async () => {
  const { found: expected } = await swept({ isCareful: true })
  // Runs that need far more than the first, with no look at the pages behind the hot ones.
  const { putBack } = HotPages.prototype
  vi.spyOn(HotPages.prototype, 'putBack').mockImplementation(function (this: HotPages, memory) {
    return putBack.call(this, memory) || this.calm > 1
  })
  vi.spyOn(Haste.prototype, 'isDue').mockImplementation((runs) => runs >= 4)
  expect((await swept()).found).toEqual(expected)
})

test('haste: a sweep that is stopped counts what was made before', { timeout }, async () => {
  const judge = host.judge.bind(host)
  let runs = 0
  vi.spyOn(host, 'judge').mockImplementation((...given) => {
    host.stopping = ++runs === 6
    return judge(...given)
  })
  const { found } = await swept()
  expect(found).toMatchObject({ schedules: 5, error: { code: 'stopped' } })
})
