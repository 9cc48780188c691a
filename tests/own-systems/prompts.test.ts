/** The sound design of each prompt holds, and each honest mistake breaks for its own reason. */
import { expect, test } from 'vitest'
import { checkModel } from '../../app/design/model/check-model.ts'
import { listGaps } from '../../app/design/model/list-gaps.ts'
import { planModel } from '../../app/design/model/plan-model.ts'
import { chooseHint } from '../../app/design/model/promise-texts.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { testBoard } from './board-tester.ts'
import {
  buildBoard,
  constant,
  type Design,
  type DesignName,
  designs,
  onlyIf,
  outbox,
  step,
  transaction,
} from './prompt-designs.ts'

const timeout = 600_000

const names = Object.keys(designs) as DesignName[]

test.for(names)('the sound design of %s holds', { timeout }, async (prompt) => {
  const board = buildBoard(prompt, designs[prompt])
  // The other tests cover the traffic and the machines, which no rule depends on.
  const settings = Object.fromEntries(
    ['peak', 'machine', 'zone'].map((id) => [id, { isOff: true }]),
  )
  const { promises, error, warnings } = await testBoard(
    changeBoard(board, { 'model.promises': settings }),
  )
  expect([error, warnings]).toEqual([undefined, []])
  const others = promises.filter(({ id, status }) =>
    /^r\d/.test(id) ? status !== 'held' : status === 'broken',
  )
  expect(others.map(({ id, breach, reason }) => [id, breach?.trial, reason])).toEqual([])
})

const { limiter, tickets, coupons } = designs
const [count, backend] = limiter.steps.forward as [ReturnType<typeof step>, ReturnType<typeof step>]
const [hold, [buy, charge]] = [tickets.steps.hold[0]!, tickets.steps.buy]
const [getCard, useCard, record, credit] = coupons.steps.redeem
const queue = { part: 'queue', service: 'api', concurrency: 10, onDuplicate: 'apply' }
const hash = { 'links.code': { kind: 'hash', column: 'links.url' } }

/** The mistake, its prompt and changes, and the trial, promise, and reason of its failure. */
const mistakes: [
  string,
  DesignName,
  { steps?: object; indexes?: Design['indexes'] },
  string,
  RegExp,
][] = [
  [
    'random codes without an index',
    'shortener',
    { indexes: { links: ['request_id'] } },
    'races r1',
    /2 rows of links got code/,
  ],
  [
    'hashes without an index',
    'shortener',
    { indexes: {}, steps: { shorten: [step('add links', { values: hash })] } },
    'races s1-winner',
    /rows of links got code/,
  ],
  [
    'a new code for a retry',
    'shortener',
    { indexes: { links: ['code'] } },
    'races s1-once',
    /the same row 3 times/,
  ],
  [
    'no limiter',
    'limiter',
    { steps: { forward: [backend] } },
    'limits r1',
    /8 of 8 .* No step uses user/,
  ],
  [
    'a limit that is off by one',
    'limiter',
    { steps: { forward: [{ ...count, ...onlyIf('quotas.used', '<=', constant(5)) }] } },
    'limits r1',
    /6 of 8/,
  ],
  [
    'a limiter that reads first',
    'limiter',
    { steps: { forward: [{ ...count, readsFirst: true }] } },
    'limits r1',
    /7 of 8/,
  ],
  [
    'a limiter that refuses everything',
    'limiter',
    { steps: { forward: [{ ...count, ...onlyIf('quotas.used', '>', constant(5)) }] } },
    'limits r1',
    /Only 0 of 8/,
  ],
  [
    'a limiter without a window',
    'limiter',
    { steps: { forward: [{ ...count, by: ['quotas.user'] }] } },
    'limits r1',
    /still refused/,
  ],
  [
    'a call before the limit',
    'limiter',
    { steps: { forward: [backend, count] } },
    'limits r1',
    /refused, but .*Call backend/,
  ],
  [
    'a hold without a condition',
    'tickets',
    { steps: { hold: [{ ...hold, conditions: [] }] } },
    'limits r1',
    /4 of 4/,
  ],
  [
    'a sold seat that expires',
    'tickets',
    { steps: { buy: [{ ...buy, set: [] }, charge] } },
    'limits r2',
    /a new hold request/,
  ],
  [
    'a charge before the claim',
    'tickets',
    { steps: { buy: [step('call payments'), step('claim seats seat', { set: [] })] } },
    'races s2-done',
    /refused, but .*Call payments/,
  ],
  [
    'a card that is never used up',
    'coupons',
    { steps: { redeem: [getCard, { ...record, route: transaction }, credit] } },
    'limits r1',
    /4 of 4/,
  ],
  [
    'a card that is read and then deleted',
    'coupons',
    {
      steps: {
        redeem: [getCard, { ...record, route: transaction }, credit, step('delete cards code')],
      },
    },
    'races s5-used',
    /3 redeem requests read/,
  ],
  [
    'a check of the card that was read',
    'coupons',
    {
      steps: {
        redeem: [
          getCard,
          { ...record, ...onlyIf('cards.status', '=', constant('new')) },
          { ...useCard, conditions: [] },
        ],
      },
    },
    'limits r1',
    /3 of 4/,
  ],
  [
    'a credit of 1',
    'coupons',
    { steps: { redeem: [getCard, useCard, record, { ...credit, values: {} }] } },
    'races r2',
    /but the sum/,
  ],
  [
    'a credit without a transaction',
    'coupons',
    { steps: { redeem: [getCard, { ...useCard, route: [] }, record, credit] } },
    'crashes-o2-r2 r2',
    /but the sum.* crashed/,
  ],
  [
    'a fan-out that is missing',
    'mail',
    { steps: { post: [step('add messages')] } },
    'races r1',
    /0 new rows/,
  ],
  [
    'a copy through competing consumers',
    'wiki',
    {
      steps: {
        edit: [
          step('add revisions', { route: transaction }),
          step('replace pages page', { route: [...outbox, queue] }),
        ],
      },
    },
    'crashes-o1-s2-after-s2 s2-done',
    /took effect after it/,
  ],
]

test.for(mistakes)('%s', { timeout }, async ([, prompt, changes, expected, reason]) => {
  const sound: Design = designs[prompt]
  const board = buildBoard(prompt, {
    ...sound,
    ...changes,
    steps: { ...sound.steps, ...changes.steps },
  })
  const [trial, id] = expected.split(' ')
  const withBroker = changeBoard(
    board,
    JSON.stringify(changes).includes('queue') ? { 'system.broker': { zone: 'a' } } : {},
  )
  const { promises, error } = await testBoard(withBroker, [trial!])
  expect(error).toBeUndefined()
  expect(promises.find((promise) => promise.id === id)).toMatchObject({
    status: 'broken',
    reason: expect.stringMatching(reason),
  })
})

/** Returns the reason, the hint, and the history of a broken “at most” rule. */
async function breakLimit(board: Board, trial: string, id: string) {
  const { promises } = await testBoard(board, [trial])
  const { reason, breach } = promises.find((promise) => promise.id === id)!
  const { story, isConclusive } = breach!.failure!
  expect(isConclusive).toBe(false)
  return { reason, hint: chooseHint({ kind: 'atMost' }, reason), rows: story.rows }
}

const changeTickets = (steps: Design['steps']) =>
  buildBoard('tickets', { steps: { ...tickets.steps, ...steps } })

test('a broken limit shows the rows with the same code', { timeout }, async () => {
  const board = buildBoard('shortener', { ...designs.shortener, indexes: {} })
  const { reason, hint, rows } = await breakLimit(board, 'races', 'r1')
  const insert = expect.stringContaining(`code: '${/got code (\w+)/.exec(reason!)![1]}'`)
  expect(rows.flatMap(({ commits }) => commits)).toEqual([insert, insert])
  expect(hint).toContain('Add a unique index')
})

test('a broken limit shows the call of the refused request', { timeout }, async () => {
  const board = changeTickets({ buy: [step('call payments'), buy!] })
  const { reason, hint, rows } = await breakLimit(board, 'limits', 'r2')
  const calls = rows.filter(({ label }) => label === 'send' || label === 'countCalls')
  const call = expect.stringContaining(`'${/req-\d+/.exec(reason!)![0]}'`)
  expect(calls.map(({ detail }) => detail)).toEqual([call, call])
  expect(hint).toContain('a transaction on the first step')
  expect(hint).toContain('before any step that cannot be undone')
})

test('a broken limit says that a claim never expires', { timeout }, async () => {
  const board = changeTickets({ hold: [{ ...hold, verb: 'claim', conditions: [] }] })
  const { reason, hint } = await breakLimit(board, 'limits', 'r1')
  expect(reason).toContain('was still refused. A claim never expires.')
  expect(hint).toContain('Use Replace')
})

test('the result lists an amount from the request and a purchase after the hold', () => {
  const list = ({ model }: Board) =>
    listGaps(model!, planModel(model!)).map(({ code, values }) => `${code} ${values.names}`)
  const redeem = [
    getCard!,
    useCard!,
    step('add redemptions'),
    { ...credit!, values: { 'balances.balance': 'redemptions.amount' } },
  ]
  const trusting = buildBoard('coupons', { steps: { ...coupons.steps, redeem } })
  expect(list(trusting)).toContain('sentAmount redeem')
  expect(list(buildBoard('coupons', coupons)).join()).not.toMatch(/sentAmount|expiry/)
  expect(list(changeTickets({}))).toContain('expiry buy')
})

test('a refused claim rolls back the changes before it', { timeout }, async () => {
  const claim = step('claim cards code', { set: [] })
  const redeem = [getCard!, { ...record!, route: transaction }, credit!, claim]
  const board = buildBoard('coupons', { steps: { ...coupons.steps, redeem } })
  const { promises } = await testBoard(board, ['limits'])
  expect(promises.find(({ id }) => id === 'r1')!.status).toBe('held')
})

test('a step in a loop must use the row of that loop', () => {
  const post = designs.mail.steps.post.with(
    2,
    step('add inboxes', { values: { 'inboxes.user': 'request' } }),
  )
  const { model } = buildBoard('mail', { steps: { ...designs.mail.steps, post } })
  expect(checkModel(model!).map(({ id, code }) => `${id} ${code}`)).toEqual(['s3 unusedRow'])
})

test('a retry finishes a pending upload', { timeout }, async () => {
  const upload = [
    step('add photos'),
    designs.photos.steps.upload[0]!,
    step('replace photos id', { set: ['photos.owner'] }),
  ]
  const board = buildBoard('photos', { steps: { ...designs.photos.steps, upload } })
  const { promises } = await testBoard(board, ['crashes-o1'])
  const own = promises.filter(({ id }) => /^s[123]-/.test(id))
  expect(own.filter(({ status }) => status !== 'held')).toEqual([])
})
