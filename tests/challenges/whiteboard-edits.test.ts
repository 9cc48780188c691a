/** Tests that a board does what the learner drew, and that its messages say so. */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { SystemPart } from '../../app/design/challenge/edit-system.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { changeModel } from '../../app/design/model/edit-model.ts'
import { parseOwnBoard } from '../../app/design/model/own-challenge.ts'
import { omitDrawing } from '../../app/design/whiteboard/board-drawing.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { assignStep, placeTable, removeMachine } from '../../app/design/whiteboard/edit-machines.ts'
import { addWorker } from '../../app/design/whiteboard/edit-routes.ts'
import { generateDesign } from '../../app/design/whiteboard/generate-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import { setMachineName } from '../../app/design/whiteboard/name-machine.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import { judgeDesign } from '../../app/judge/plan-design.ts'
import { assignSteps, releaseSteps } from '../../renderer/screens/whiteboard/model/assign-steps.ts'
import {
  removeTarget,
  setIndex,
  setShards,
} from '../../renderer/screens/whiteboard/model/board-edits.ts'
import { isAboutData } from '../../renderer/screens/whiteboard/model/classify-failure.ts'
import { compileKit } from '../../renderer/screens/whiteboard/model/compile-kit.ts'
import { nameAsOnBoard } from '../../renderer/screens/whiteboard/model/describe-cause.ts'
import { analyzeBoard } from '../../renderer/screens/whiteboard/model/design.ts'
import { listSystemParts } from '../../renderer/screens/whiteboard/model/design-graph.ts'
import {
  applyBoardNames,
  formatBoxName,
  labelMachine,
} from '../../renderer/screens/whiteboard/model/label-machine.ts'
import { listCautions } from '../../renderer/screens/whiteboard/model/list-cautions.ts'
import { listChanges } from '../../renderer/screens/whiteboard/model/list-changes.ts'
import { listDifferences } from '../../renderer/screens/whiteboard/model/list-differences.ts'
import { planDrop } from '../../renderer/screens/whiteboard/model/plan-drop.ts'
import { type Target, toMachinePlace } from '../../renderer/screens/whiteboard/model/targets.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { host, listOutcomes } from './design-cases.ts'
import { redrawBoard, Sketch, sampleSketches } from './draw-board.ts'

const challenges = readChallenges('patterns')
const findChallenge = (id: string) => challenges.find((challenge) => challenge.id === id)!
const shop = findChallenge('online-shop')
const feed = findChallenge('news-feed')
const analyze = (board: Board, stage = 1) =>
  analyzeBoard(getKit(findChallenge(board.challenge)), board, stage)
const service = (name: string): SystemPart => ({ kind: 'service', name })
const database = (name: string): SystemPart => ({ kind: 'database', name })
const table = (name: string) => ({ type: 'table', table: name }) as const
const rename = (board: Board, machine: SystemPart, name: string) =>
  setMachineName(shop.spec, board, machine, name).board
const reference = getReferenceBoard(shop, 1)

/** Draws a gateway and a service for each part of the shop. The cart has its own database. */
function drawShop(): Sketch {
  const sketch = new Sketch(shop, 1)
  for (const name of ['api', 'catalog', 'cart', 'checkout']) sketch.add('service', name)
  for (const name of ['carts', 'db']) sketch.add('database', name)
  const handlers = {
    setProduct: 'catalog',
    browse: 'catalog',
    add: 'cart',
    orders: 'checkout',
    checkout: 'checkout',
  }
  for (const [operation, name] of Object.entries(handlers)) sketch.assign(operation, name)
  sketch.store('cart_items', database('carts'))
  for (const name of ['products', 'orders']) sketch.store(name, database('db'))
  return sketch
}

const findServices = ({ design }: Sketch, step: string) =>
  design.routes.flatMap(({ id, service }) => (id === step ? service : []))

describe('the debrief', () => {
  const describeChanges = (before: Board, after: Board) =>
    listChanges(analyze(before), analyze(after)).map(
      ({ title, text, before }) => `${title}: ${text}${before ? ` < ${before}` : ''}`,
    )

  test('reports the changes that were made, and no others', () => {
    const sketch = drawShop()
    sketch.store('cart_items', database('db'))
    sketch.board = changeBoard(sketch.board, {
      'system.services.checkout.replicas': 3,
      'system.services.cart.database': 'db',
    })
    const before = sketch.board
    sketch.assign('add', 'checkout')
    for (const machine of [service('cart'), database('carts')])
      sketch.board = removeTarget(sketch.design, { type: 'machine', machine })!
    expect(describeChanges(before, sketch.board)).toEqual([
      'cart: removed',
      'carts: removed',
      'add: handled by checkout < handled by cart',
    ])
  })

  test('reports a standby of a cache, a zone, and a small change of a setting', () => {
    const before = getReferenceBoard(shop, 3)
    const after = changeBoard(before, {
      'system.caches.cache.standby': 'b',
      'system.databases.main.zone': 'c',
      'routes.listProducts.0.ttlMs': 4100,
    })
    expect(describeChanges(before, after)).toEqual([
      'main: zone c < zone a',
      expect.stringMatching(/^cache: .*standby in zone b < /),
      expect.stringMatching(/^List products: Cache \(.*brand.*4\.1 s.* < Cache \(.*4 s/),
    ])
  })

  test('reports a new name as the only change', () => {
    const after = rename(reference, service('api'), 'Shop API')
    expect(describeChanges(reference, after)).toEqual(['Shop API: renamed from api'])
  })

  test.each(challenges)('reports every random edit that changes the code of $id', (challenge) => {
    const boards = sampleSketches(challenge, 1, 2)
    for (const [index, after] of boards.slice(1).entries()) {
      const before = boards[index]!
      const { keptIndexes: _, ...rest } = omitDrawing(after)
      const isSame = JSON.stringify(omitDrawing(before)) === JSON.stringify(rest)
      expect(
        describeChanges(before, after).length === 0,
        formatBoard(before) + formatBoard(after),
      ).toBe(isSame)
    }
  })

  test('compares machines by their work, and lists one that the reference lacks', () => {
    const services = { extra: {}, ...reference.system.services }
    const own = rename(
      { ...reference, system: { ...reference.system, services } },
      service('api'),
      'Shop',
    )
    const titles = listDifferences(analyze(own), analyze(reference)).map((pair) =>
      pair.map(({ title }) => title),
    )
    expect(titles).toEqual([['extra', 'No such service']])
  })

  test('states the settings of an added cache', () => {
    const [[own] = []] = listDifferences(
      analyze(getReferenceBoard(shop, 3)),
      analyze(getReferenceBoard(shop, 2)),
    )
    expect(`${own!.title}. ${own!.text}`).toMatch(/^List products: Cache\..*brand.*4 s/)
  })

  test('tells wrong data from an overload in the same run', () => {
    const fail = (id: string, unit: 'violations' | 'ms') =>
      ({ requirements: [{ id, unit, status: 'failed' }] }) as unknown as Parameters<
        typeof isAboutData
      >[0]
    expect(isAboutData(fail('no-overdraft', 'violations'))).toBe(true)
    expect(isAboutData(fail('latency', 'ms'))).toBe(false)
  })
})

describe('names', () => {
  test.each([
    ['Post Service', 'post-service'],
    ['Bestellgröße prüfen', 'bestellgrosse-prufen'],
    ['注文サービス', 'service2'],
    ['Users', 'users2'],
    ['Payments', 'payments2'],
    ['Main', 'main2'],
    ['Shard 1', 'shard1'],
    ['2nd tier', 'nd-tier'],
    ['con', 'con2'],
    ['public', 'public2'],
    ['Bob\'s "shop" `x` \\ */', 'bob-s-shop-x'],
    ['A very long name for a rather small service', 'a-very-long-name-for-a-rathe'],
  ])('%s is stored as text, and the code uses %s', (name, id) => {
    const board = rename(reference, service('api'), name)
    expect(parseBoard(formatBoard(board), getKit(shop)).drawing!.names).toEqual({
      [`service/${id}`]: name,
    })
    const { files } = generateDesign(getKit(shop), board, 1).design!
    expect(files[`${id}.ts`]).toBe(
      generateDesign(getKit(shop), reference, 1).design!.files['api.ts'],
    )
    expect(files['system.ts']).toContain(`entry: '${id}'`)
  })

  test('a valid ID needs no name, and a removed machine leaves none behind', () => {
    expect(rename(reference, service('api'), 'shop').drawing).toBeUndefined()
    const named = rename(reference, database('main'), 'Main')
    expect(removeMachine(named, database('main')).drawing!.names).toEqual({})
  })

  test('machines with the same name can be told apart', () => {
    let board = changeBoard(reference, { 'system.services.other': {} })
    for (const machine of [service('api'), service('other'), database('main')])
      board = rename(board, machine, 'Shop')
    const design = analyze(board)
    const parts = listSystemParts(design)
    expect(design.problems).toEqual([])
    expect(parts.map((part) => formatBoxName(design, part))).toEqual(['Shop', 'Shop (2)', 'Shop'])
    expect(labelMachine(design, parts[2]!)).toBe('Shop (Database)')
  })

  const named = analyze(
    rename(rename(reference, service('api'), 'Orders'), database('main'), 'Shop DB'),
  )

  test('a failure names machines and steps as the board does, but not tables or keys', () => {
    const text =
      "database/shop-db-1 was lost while orders#2 ran placeOrder. The table orders has 'shop-db', because orders was down."
    expect(applyBoardNames(named, text)).toBe(
      "Shop DB shard 1 was lost while Orders #2 ran “Place order”. The table orders has 'shop-db', because Orders was down.",
    )
    expect(applyBoardNames(named, 'orders.checkout timed out, and orders.status is null.')).toBe(
      'checkout in Orders timed out, and orders.status is null.',
    )
    expect(listCautions(named, 4).join()).toMatch(/`Shop DB` has no standby.*`Orders` has only one/)
  })

  test('a hint names the machine that has the role, and the label that the learner gave', () => {
    const labeled = analyze({
      ...named.board,
      drawing: { ...named.board.drawing, labels: { 'charge/run': 'Take the money' } },
    })
    const hint = 'Index `cart_items` in `main`. Run `charge` after `placeOrder` in `api`.'
    expect(nameAsOnBoard(hint, labeled, analyze(reference))).toBe(
      'Index `cart_items` in `Shop DB`. Run `Take the money` after `Place order` in `Orders`.',
    )
  })
})

describe('the service that runs a step', () => {
  const connect = (sketch: Sketch, from: string, to: Target) =>
    planDrop(sketch.design, { type: 'connector', kind: 'arrow', service: from }, to)
  const provider = { type: 'shape', key: 'external/payments' } as const

  test('without arrows, the cart owns its table, and the checkout charges the provider', () => {
    const sketch = drawShop()
    expect(sketch.board.tables.cart_items!.at).toBe('cart')
    expect(findServices(sketch, 'charge')).toEqual(['checkout'])
  })

  test('an arrow to a table with several steps asks, and the answer connects the service', () => {
    const sketch = drawShop()
    sketch.add('service', 'history')
    expect(connect(sketch, 'history', table('orders'))).toMatchObject({
      offer: { type: 'connection', service: 'history' },
    })
    const plan = assignSteps(sketch.design, ['listOrders'], 'history')
    if ('refusal' in plan) throw new Error(plan.refusal)
    sketch.board = plan.board
    expect(plan.notice).toMatch(/^history now runs “List orders”\. history shares the database db/)
    expect(findServices(sketch, 'listOrders')).toEqual(['history'])
    expect(findServices(sketch, 'markPaid')).toEqual(['checkout'])
    expect(parseBoard(formatBoard(sketch.board), getKit(shop))).toEqual(sketch.board)
  })

  test('an arrow that cannot run is refused with its reason', () => {
    const sketch = drawShop()
    const refuse = (from: string, to: Target) =>
      (connect(sketch, from, to) as { refusal: string }).refusal
    expect(refuse('cart', table('orders'))).toMatch(
      /^cart cannot query db, because it has tables in another database/,
    )
    expect(refuse('cart', toMachinePlace('service', 'api'))).toMatch(/^Draw this arrow to a table/)
    expect(refuse('cart', table('offers'))).toMatch(/^No step/)
    sketch.board = setShards(sketch.board, 'cart', 2, 'customer')
    expect(refuse('api', table('cart_items'))).toMatch(/only the service of a shard/)
    expect(refuse('store', provider)).toMatch(/^store has shards/)
  })

  test('an assignment follows a new name, and ends when its service can no longer run it', () => {
    const sketch = drawShop()
    const board = rename(assignStep(sketch.board, 'addItems', 'cart'), service('cart'), 'Basket')
    expect(board.steps).toEqual({ addItems: 'basket' })
    expect(removeMachine(board, service('basket')).steps).toBeUndefined()
    const moved = analyze(placeTable(board, 'cart_items', database('db')))
    expect(moved.problems.map(({ code }) => code)).toEqual(['wrongService'])
    expect(releaseSteps(moved)).toMatchObject({
      notice: expect.stringMatching(/^“Add items”.*Basket/),
    })
    expect(releaseSteps(moved).board.steps).toBeUndefined()
  })

  test('a call that leaves a transaction is explained', () => {
    const board = changeBoard(reference, { 'system.services.billing': {}, 'routes.charge': null })
    expect(assignSteps(analyze(board), ['charge'], 'billing')).toMatchObject({
      notice: expect.stringContaining('not part of the transaction of api'),
    })
  })

  test('a design in which a separate service charges the provider passes', async () => {
    const sketch = redrawBoard(shop, 1, reference)
    sketch.add('service', 'billing')
    sketch.drop({ type: 'connector', kind: 'arrow', service: 'billing' }, provider)
    sketch.board = rename(sketch.board, service('billing'), 'Payment Service')
    const { files } = buildBoardDesign(getKit(shop), sketch.board, 1)
    expect(files['payment-service.ts']).toContain("call('payments', 'charge'")
    expect(files['api.ts']).not.toContain("call('payments'")
    const practice = { trials: shop.spec.stages[0]!.trials, seed: 1 }
    const verdict = await judgeDesign({ challenge: shop, files, stage: 1, practice }, host)
    expect(listOutcomes(verdict)).toEqual(['passed'])
  }, 120_000)

  test('a new worker of a drawing queries the database itself', () => {
    const { board } = redrawBoard(feed, 1, getReferenceBoard(feed, 1))
    const added = addWorker(getKit(feed), board, 'savePost', 'writer')
    expect(added.system.services.writer).toEqual({ database: 'main' })
  })

  test('a gateway does not inherit the database of a removed service', () => {
    const { design } = drawShop()
    const remove = (name: string) => removeTarget(design, toMachinePlace('service', name))!
    expect(remove('cart').system.services.api).toEqual({})
    expect(remove('catalog').tables.products).toEqual({ at: 'checkout' })
  })
})

describe('indexes', () => {
  test('survive the replacement of their database', () => {
    const removed = parseBoard(
      formatBoard(removeMachine(reference, database('main'))),
      getKit(shop),
    )
    expect(removed.tables).toEqual({})
    const placed = Object.keys(reference.tables).reduce(
      (board, name) => placeTable(board, name, service('api')),
      removed,
    )
    expect(placed.tables).toEqual(reference.tables)
    expect(placed.keptIndexes).toBeUndefined()
  })

  test('and assigned steps survive new names in an own design', () => {
    const example = parseOwnBoard(
      readFileSync('resources/challenges/own/examples/likes.json', 'utf8'),
    )
    const { tables, steps } = compileKit(example.model)
    const [{ name, columns }] = [tables[0]!]
    const indexed = setIndex(example, name, [Object.keys(columns)[0]!], 'indexes')
    const board = assignStep(placeTable(indexed, name, null), steps[0]!.name, 'api')
    const renamed = example.model.tables.map((item) => ({ ...item, name: `new ${item.name}` }))
    const changed = parseOwnBoard(
      formatBoard(changeModel(board, { ...example.model, tables: renamed })),
    )
    const kit = compileKit(changed.model)
    expect(changed.keptIndexes).toEqual({ [kit.tables[0]!.name]: board.keptIndexes![name] })
    expect(changed.steps).toEqual({ [kit.steps[0]!.name]: 'api' })
  })
})

test('a request that met a crash is reported with its start and its end', async () => {
  const challenge = findChallenge('url-shortener')
  const { files } = buildBoardDesign(getKit(challenge), getReferenceBoard(challenge, 1), 2)
  const practice = { trials: challenge.spec.stages[1]!.trials.slice(0, 1), seed: 1 }
  const { requirements } = await judgeDesign({ challenge, files, stage: 2, practice }, host)
  const { reason } = requirements.find(({ id }) => id === 'availability')!
  expect(reason).toMatch(/The first was \w+, between [\d.]+ s and [\d.]+ s, while api was down/)
}, 120_000)
