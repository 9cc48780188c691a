/** Any finished model, with any names and any parts, yields code that compiles and starts. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { compileModel } from '../../app/design/model/compile-model.ts'
import { changeModel, createBlankBoard } from '../../app/design/model/edit-model.ts'
import { prepareModelTest } from '../../app/design/model/prepare-test.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import { sampleBoards } from '../challenges/random-boards.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { sampleEvery } from '../support/test-scope.ts'
import { library, testBoard } from './board-tester.ts'
import { awkwardNames, createRandomModel } from './random-models.ts'

const folder = createSuiteFolder('orrery-models-')

const createPlainBoard = (seed: number) =>
  changeModel(createBlankBoard(''), createRandomModel(seed, seed % 2 === 1))
const boards = Array.from({ length: 100 }, (_, seed) => {
  const plain = createPlainBoard(seed)
  return sampleBoards(compileModel(library, plain.model!), 1, seed, plain)[0]!
})

test('a stored board is read back unchanged', () => {
  for (const board of boards) expect(parseBoard(formatBoard(board))).toEqual(board)
})

test('the code is strictly typed and has no punctuation of a name', { timeout: 120_000 }, () => {
  const punctuated = awkwardNames.filter((name) => /\W/.test(name))
  for (const [index, board] of boards.entries()) {
    const { files } = prepareModelTest(library, board)
    const all = { ...files, 'blocks/hash.ts': library['blocks/hash.ts']! }
    for (const [name, text] of Object.entries(all)) {
      expect(punctuated.filter((word) => text.includes(word))).toEqual([])
      const file = path.join(folder, 'designs', String(index), name)
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, text)
    }
  }
  const project = {
    extends: path.join(root, 'patterns/tsconfig.json'),
    include: ['designs', path.join(root, 'app/model/sdk/globals.d.ts')],
  }
  writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify(project))
  const command = [path.join(root, 'node_modules/typescript/bin/tsc'), '--checkers', '1']
  expect(spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: '',
  })
})

const seeds = sampleEvery(3, [...Array(20).keys()])

test.each(seeds)('model %i breaks no promise without a fault', async (seed) => {
  // With one instance, a push needs no pub/sub.
  const board = changeBoard(createPlainBoard(seed), { 'system.services.api.replicas': 1 })
  const { promises, error, warnings } = await testBoard(board, ['normal'])
  expect([error, warnings]).toEqual([undefined, []])
  expect(promises.filter(({ breach }) => breach).map(({ id, reason }) => [id, reason])).toEqual([])
})
