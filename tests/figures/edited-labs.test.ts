import { expect, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'
import { drawLabFigures } from './draw-figures.tsx'
import { listTexts } from './view-samples.ts'

interface Case {
  readonly lab: string
  readonly address: string
  readonly edit: readonly [file: string, before: string, after: string]
  /** These patterns match the texts of the figure, which are joined with ` | `. */
  readonly shows: RegExp
  readonly omits: RegExp
}

const cases: readonly Case[] = [
  {
    lab: 'circuit-breaker',
    address: 'outage/pattern/end#Circuit breaker',
    edit: ['lib/circuit-breaker.ts', 'this.options.failureThreshold', '10'],
    shows: /0 of 10 failures/,
    omits: /of 5 failures|set to 5/,
  },
  {
    lab: 'lambda-architecture',
    address: 'night/pattern/end~3000#Layers',
    edit: ['serving.ts', 'views + recent.views', 'Math.max(views, recent.views)'],
    shows: /25 \| batch view \|[ |]*[1-9]\d* \| real-time view \| →/,
    omits: /adds both views|\| [+=] \|/,
  },
  {
    lab: 'lambda-architecture',
    address: 'night/pattern/end~3000#Layers',
    edit: ['batch.ts', ".filter((clicks) => clicks <= knob('maxClicks'))", ''],
    shows: /counted 26 instead of 25/,
    omits: /exact/,
  },
  {
    lab: 'cqrs-with-materialized-view',
    address: 'evening/pattern/end#Search',
    edit: ['reviews.ts', 'if (inserted', "await client.query('delete from reviews'); if (inserted"],
    shows: /ratings.*unrated/,
    omits: /\| ★[\d.]+ \(\d+\)/,
  },
  {
    lab: 'polyglot-persistence',
    address: 'workload/pattern/end~900#Workload',
    edit: [
      'shop.ts',
      "c.json(await readPage(Number(c.req.param('id'))))",
      `c.json({
        ...(await readPage(Number(c.req.param('id')))),
        price: await getJson('http://catalogue:3000/prices/' + c.req.param('id')),
      })`,
    ],
    shows: /(page 1 \| 2 blocks.*){2}/,
    omits: /no queries|\| 4 blocks/,
  },
  {
    lab: 'content-delivery-network',
    address: 'two-regions/pattern/end~3500#Edge servers',
    edit: ['edge.ts', 'slots.delete(key)', ''],
    shows: /v1 \| expires in/,
    omits: /no copy/,
  },
  {
    lab: 'cqrs',
    address: 'withdrawal/pattern/end#Rules and pages',
    edit: ['lib/messaging.ts', 'await handler(', 'void ('],
    shows: /sees every review.*edited code/,
    omits: /hides withdrawn/,
  },
  {
    lab: 'gateway-aggregation',
    address: 'reviews-down/pattern/end#Product page',
    edit: [
      'lib/product-page.ts',
      "('reviews').catch(() => null)",
      "('reviews').catch(() => ({ reviews: 0 }))",
    ],
    shows: /Reviews \| 0\b/,
    omits: /Reviews \| sold out/,
  },
  {
    lab: 'scatter-gather',
    address: 'two-searches/pattern/answer:GET/search,2#Quotes',
    edit: ['search.ts', 'const results = ', 'return [await Promise.any(calls)]\nconst results = '],
    shows: /150 ms deadline/,
    omits: /edited/,
  },
  {
    lab: 'scatter-gather',
    address: 'shards/pattern/end#Shards',
    edit: ['coordinator.ts', 'slice(offset, offset + limit)', 'slice(0, 0)'],
    shows: /shows 0 hotels after searching/,
    omits: /shows results/,
  },
  {
    lab: 'pagination',
    address: 'leafing/pattern/end#Pages',
    edit: ['payments.ts', 'id < $2', 'id <= $2'],
    shows: /\| 5 payments repeated/,
    omits: /\| 0 payments repeated/,
  },
  {
    lab: 'message-queue',
    address: 'consumer-dies/pattern/end#Orders',
    edit: ['billing.ts', 'do nothing', 'do update set amount = charges.amount + excluded.amount'],
    shows: /(\d+) accepted \| \1 charged \| 1 charged again/,
    omits: /12 charged/,
  },
  {
    lab: 'delivery-semantics',
    address: 'lost-answers/pattern/end#Deliveries',
    edit: ['ledger.ts', 'into ballots (id,', 'into ballots (ballot_id,'],
    shows: /in broker/,
    omits: /\| lost/,
  },
  {
    lab: 'choreography',
    address: 'repeated/pattern/end~1500#Registrations',
    edit: ['mail.ts', "key': key", "key': key + Date.now()"],
    shows: /2 welcomes/,
    omits: /\| duplicate/,
  },
  {
    lab: 'saga-choreographed',
    address: 'seat-gone/pattern/end#Events',
    edit: ['order.ts', "'billing.released': cancel", "'seat.unavailable': cancel"],
    shows: /Release funds/,
    omits: /No service receives/,
  },
  {
    lab: 'two-phase-commit',
    address: 'crash-after-decision/pattern/check:atomic-transfers#Transfer',
    edit: ['coordinator.ts', 'status = decisions.status', 'status = excluded.status'],
    shows: /t-502/,
    omits: /the sum is unchanged/,
  },
]

test.each(cases)('$lab draws what its edited code did', async (testCase) => {
  const { lab, address, edit, shows, omits } = testCase
  const [file, before, after] = edit
  const files = readLabFiles(labsFolder, lab)
  const original = files.files[`services/${file}`]!
  expect(original).toContain(before)
  const code = { [file]: original.replace(before, after) }
  const { lab: description } = await supervisor.describe(files)
  const options = { addresses: [address], sizes: [[800, 460]], code } as const
  const [figure] = await drawLabFigures(supervisor, files, description!, options)
  const texts = listTexts(figure!.drawings[0]!).join(' | ')
  expect(texts).toMatch(shows)
  expect(texts).not.toMatch(omits)
})
