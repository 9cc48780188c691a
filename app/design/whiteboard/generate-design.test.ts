import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sampleBoards } from '../../../tests/challenges/random-boards.ts'
import { compileService } from '../../../workers/compile.ts'
import { readChallenges } from '../../../workers/read-challenges.ts'
import { tokenizeSource } from '../../model/lab/source-tokens.ts'
import { prepareDesign } from '../challenge/assemble-lab.ts'
import type { Board } from './board-types.ts'
import { addMachine, placeTable, removeMachine, renameMachine } from './edit-machines.ts'
import { addHop, findDropRefusal, removeHop } from './edit-routes.ts'
import { findPlaces, generateDesign } from './generate-design.ts'
import { getKit, getReferenceBoard } from './kit-library.ts'
import type { BoardChanges } from './named-board-types.ts'
import { changeBoard } from './named-boards.ts'
import { formatBoard, maxBoardLength, parseBoard } from './parse-board.ts'
import { listDecisions } from './part-catalog.ts'
import { writeSystem } from './write-system.ts'

const challenges = readChallenges(path.join(import.meta.dirname, '../../../patterns'))

function load(id: string, stage: number, changes: BoardChanges = {}) {
  const challenge = challenges.find((item) => item.id === id)!
  const kit = getKit(challenge)
  const board = changeBoard(getReferenceBoard(challenge, stage), changes)
  return { challenge, kit, board, ...generateDesign(kit, board, stage) }
}

describe.each(challenges)('$id', (challenge) => {
  test('a random board is refused with a reason, or it compiles', () => {
    const kit = getKit(challenge)
    for (const board of sampleBoards(challenge, 6, 2)) {
      expect(parseBoard(formatBoard(board), kit)).toEqual(board)
      const { design, problems } = generateDesign(kit, board, 1)
      for (const { message } of problems) expect(message).not.toContain('undefined')
      if (design === null) continue
      for (const file of new Set(
        Object.values(prepareDesign(challenge, design.files).system.files),
      ))
        expect(compileService(file, design.files[file]!)).toMatchObject({ ok: true })
    }
  })

  test('each stage has an outline that names only things on the board', () => {
    const { outlines, steps, tables } = getKit(challenge)
    const columns = tables.flatMap((table) => Object.keys(table.columns))
    const known = ['api', ...columns, ...[...steps, ...tables].map(({ name }) => name)]
    expect(outlines).toHaveLength(challenge.spec.stages.length)
    for (const [, name] of outlines.join().matchAll(/`(.+?)`/g)) expect(known).toContain(name)
  })

  test('every decision has a line, and every call of the SDK has a place', () => {
    const { kit, board, design } = load(challenge.id, 4)
    const { files, spans } = design!
    const places = spans.map(({ place }) => place)
    for (const [route, hops] of Object.entries(board.routes)) {
      for (const [index, hop] of hops.entries()) {
        for (const { name: decision } of listDecisions(kit, board, route, hop))
          expect(places).toContainEqual({ type: 'hop', route, index, decision })
      }
    }
    for (const [file, text] of Object.entries(files)) {
      for (const [index, line] of text.split('\n').entries()) {
        if (/\b(?:query|call|enqueue|publish|exec)[<(]/.test(line))
          expect(findPlaces(spans, file, index + 1), line).not.toEqual([])
      }
    }
  })
})

test('the name of a machine is refused, or it changes only strings and comments', async () => {
  const { kit, board } = load('url-shortener', 4)
  const listTokens = (target: Board) =>
    Object.entries(generateDesign(kit, target, 4).design?.files ?? {})
      .filter(([file]) => file !== 'system.ts')
      .map(([, code]) => tokenizeSource(code)!.map(({ text }) => text.replace(/^'.*/, "''")))
  const expected = listTokens(board)
  const valid = ['constructor', 'db', 'class', 'input', 'lib', 'my-cache', 'memory', 'timeout']
  const invalid = ["it's", 'a*/b', 'a\nb', '../api', '__proto__', 'Größe', '', 'system', '$&']
  const random = await fc.sample(fc.string({ minLength: 4 }), { numRuns: 5, seed: 1 })
  const machines = [
    { kind: 'service', name: 'counter' },
    { kind: 'database', name: 'main' },
    { kind: 'cache', name: 'cache' },
    { kind: 'log', name: 'clicks' },
  ] as const
  for (const machine of machines) {
    const rename = (name: string) => renameMachine(board, machine, name)
    for (const name of valid) expect(listTokens(rename(name)), name).toEqual(expected)
    for (const name of random) expect([[], expected]).toContainEqual(listTokens(rename(name)))
    for (const name of invalid) {
      const place = { type: 'machine', machine: { ...machine, name } }
      expect(generateDesign(kit, rename(name), 4).problems[0]).toMatchObject({ place })
    }
  }
})

test('a line leads to its decision first, and then to its hop', () => {
  const { files, spans } = load('url-shortener', 3).design!
  const line = files['api.ts']!.split('\n').findIndex((text) => text.includes('+ 2400')) + 1
  const hop = { type: 'hop', route: 'findLink', index: 0 }
  expect(findPlaces(spans, 'api.ts', line)).toEqual([{ ...hop, decision: 'ttlMs' }, hop])
  expect(files['api.ts']).not.toContain('countClicks')
})

test('a read without the shard key asks every shard and merges the sorted rows', () => {
  const generate = (key: string) =>
    load('online-shop', 3, {
      'system.services.carts.shards': 2,
      'tables.offers': { at: 'carts' },
      'shardKeys.carts': key,
    }).design!.files['api.ts']
  const merge = 'rows.sort((a, b) => a.price - b.price)\n  return rows.slice(0, 20)'
  expect(generate('id')).toContain(merge)
  expect(generate('category')).not.toContain(merge)
})

test.each<[string, number, BoardChanges, string]>([
  ['url-shortener', 4, { 'tables.counts': null, 'routes.countClicks': null }, 'unplacedTable'],
  ['url-shortener', 3, { 'routes.findLink.0.ttlMs': null }, 'blankDecision'],
  ['url-shortener', 3, { 'routes.findLink.0.key': 'short code' }, 'invalidDecision'],
  ['url-shortener', 3, { 'tables.links.at': 'cache' }, 'wrongStore'],
  ['url-shortener', 1, { 'tables.links.unique': [['code desc']] }, 'invalidIndex'],
  ['url-shortener', 4, { 'routes.countClicks.1.service': 'api' }, 'inboxElsewhere'],
  ['online-shop', 3, { 'tables.orders.at': 'carts' }, 'separatedTables'],
  ['online-shop', 1, { 'routes.placeOrder': null }, 'needsTransaction'],
  ['bank', 3, { shardKeys: {} }, 'blankShardKey'],
  ['bank', 1, { choices: {} }, 'blankChoice'],
])('%s %i with %j has the problem %s', (id, stage, changes, code) => {
  const { problems, design } = load(id, stage, changes)
  expect(problems[0]!.code).toBe(code)
  expect(design).toBeNull()
})

test.each([
  ['queue', 'findLink', 0, 'needsEffect'],
  ['replica', 'saveLink', 0, 'needsRead'],
  ['replica', 'findLink', 2, 'repeatedPart'],
  ['cache', 'findLink', 2, 'mustBeLast'],
  ['timer', 'clearLinks', 0, 'needsJob'],
  ['cache', 'findLink', 0, undefined],
  ['cache', 'saveLink', 0, undefined],
  ['evict', 'clearLinks', 0, undefined],
  ['background', 'clearLinks', 0, undefined],
] as const)('dropping a %s on %s at %i has the refusal %s', (part, route, index, code) => {
  const { kit, board } = load('url-shortener', 3)
  expect(findDropRefusal(kit, board, 3, { route, index }, part)?.code).toBe(code)
})

test.each([
  ['cache', 'findLink'],
  ['replica', 'findLink'],
  ['log', 'clearLinks'],
] as const)('a %s brings its machines and takes them away again', (part, route) => {
  const { kit, board } = load('url-shortener', 1)
  const slot = { route, index: 0 }
  const added = addHop(kit, board, slot, part)
  expect(generateDesign(kit, added, 1).problems.filter(({ isBlank }) => !isBlank)).toEqual([])
  expect(added.system).not.toEqual(board.system)
  expect(writeSystem(removeHop(kit, added, slot).system)).toEqual(writeSystem(board.system))
})

test('a table in a new database gets a service, and is unplaced with that database', () => {
  const { kit, board } = load('url-shortener', 3)
  const database = { kind: 'database', name: 'analytics' } as const
  const placed = placeTable(addMachine(board, database), 'counts', database)
  expect(generateDesign(kit, placed, 4).design!.files['counts.ts']).toContain('create table counts')
  expect(removeMachine(placed, database).tables).toEqual(board.tables)
})

test('a damaged board is reported with its place', () => {
  const { kit, board } = load('url-shortener', 3)
  const parse = (changes: BoardChanges) => () =>
    parseBoard(formatBoard(changeBoard(board, changes)), kit)
  expect(() => parseBoard('{\n"version": 1,,')).toThrow('line 2: The file is not valid JSON')
  expect(() => parseBoard('null')).toThrow('The board is not valid')
  expect(() => parseBoard(' '.repeat(maxBoardLength + 1))).toThrow('but the limit is')
  expect(parse({ version: 2 })).toThrow('Update Orrery')
  expect(parse({ challenge: 'bank' })).toThrow("The board is for 'bank'")
  expect(parse({ 'routes.findLink.0.ttlMs': '2 s' })).toThrow('routes.findLink.0.ttlMs')
  expect(parse({ 'routes.findLinks': [] })).toThrow(/no route 'findLinks'.*findLink/)
  expect(parse({ 'routes.findLink.1.ttlMs': 5 })).toThrow("replica on findLink has no key 'ttlMs'")
})

test.each([
  ['@tables counts', '@tables count', "The table 'count' is unknown"],
  ['@optional', '@optinal', "The tag 'optinal' is unknown"],
  ['@when code random', '@when code uuid', "The condition 'code uuid' is unknown"],
  ['Promise<Target[]>', 'Promise<Target>', 'findLink must return'],
  ['tx.query<Target>', 'db.query<Target>', 'Use the parameter tx'],
])('a kit in which %s becomes %s is refused', (find, put, reason) => {
  const { challenge } = load('url-shortener', 1)
  const file = 'url-shortener/whiteboard/kit.ts'
  const library = { [file]: challenge.library[file]!.replace(find, put) }
  expect(() => getKit({ ...challenge, library })).toThrow(new RegExp(`line \\d+: ${reason}`))
})
