/** Checks the code of reference boards and random boards with the compiler, Biome, and a run. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createDesignRunSpec, prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import { type Challenge, getBuildingBlocks } from '../../app/design/challenge/challenge-library.ts'
import { canRunStep } from '../../app/design/whiteboard/board-lookup.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { generateDesign } from '../../app/design/whiteboard/generate-design.ts'
import {
  getKit,
  getReferenceBoard,
  getStartingBoard,
} from '../../app/design/whiteboard/kit-library.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { isThoroughTestRun, sampleEvery } from '../support/test-scope.ts'
import { host } from './design-cases.ts'
import { sampleBoards } from './random-boards.ts'

const challenges = readChallenges(path.join(root, 'patterns'))
const folder = createSuiteFolder('orrery-boards-')

const generate = (challenge: Challenge, boards: readonly Board[]) =>
  boards
    .map((board) => generateDesign(getKit(challenge), board, 1).design?.files)
    .filter((files) => files !== undefined)

/** Moves every step that allows it to a new service, which shares the database of the entry. */
function assignEveryStep(challenge: Challenge, board: Board): Board {
  const { database } = board.system.services[board.system.entry]!
  const added = changeBoard(board, { 'system.services.runner': database ? { database } : {} })
  const steps = getKit(challenge).steps.filter((step) => canRunStep(added, step, 'runner'))
  return { ...added, steps: Object.fromEntries(steps.map(({ name }) => [name, 'runner'])) }
}

function write(file: string, text: string): void {
  mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
  writeFileSync(path.join(folder, file), text)
}

function expectSuccess(tool: string, ...args: string[]): void {
  const command = [path.join(root, 'node_modules', tool), ...args]
  const result = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })
  expect(result.status, result.stdout + result.stderr).toBe(0)
}

test('generated code is strictly typed and formatted, and has no unused declarations', () => {
  for (const challenge of challenges) {
    const references = [1, 2, 3, 4].map((stage) => getReferenceBoard(challenge, stage))
    const random = sampleBoards(challenge, isThoroughTestRun ? 20 : 8)
    const assigned = references.map((board) => assignEveryStep(challenge, board))
    const boards = [getStartingBoard(challenge), ...references, ...random, ...assigned]
    const hash = { 'blocks/hash.ts': getBuildingBlocks(challenge)['blocks/hash.ts']! }
    for (const [index, files] of generate(challenge, boards).entries()) {
      for (const [file, text] of Object.entries({ ...files, ...hash }))
        write(`designs/${challenge.id}-${index}/${file}`, text)
    }
    const board = references[3]!
    if (board.system.caches?.cache === undefined) continue
    const [sharded] = generate(challenge, [changeBoard(board, { 'system.caches.cache.shards': 2 })])
    for (const [file, text] of Object.entries({ ...sharded, ...hash }))
      write(`designs/${challenge.id}-cache-shards/${file}`, text)
  }
  const project = {
    extends: path.join(root, 'patterns/tsconfig.json'),
    compilerOptions: { noUnusedLocals: true },
    include: ['designs', path.join(root, 'app/model/sdk/globals.d.ts')],
  }
  write('tsconfig.json', JSON.stringify(project))
  expectSuccess('typescript/bin/tsc', '--checkers', '1')
  const style = {
    formatter: { indentStyle: 'space', lineWidth: 100 },
    javascript: { formatter: { quoteStyle: 'single', semicolons: 'asNeeded' } },
  }
  write('biome.json', JSON.stringify(style))
  expectSuccess('@biomejs/biome/bin/biome', 'format', 'designs')
})

test.each(challenges)('random boards of $id start and run without a warning', async (challenge) => {
  const { spec } = challenge
  const basic = { ...spec.trials.basic!, seconds: 1, probes: false }
  const shortened = { ...spec, trials: { ...spec.trials, basic } }
  const source = { [`${challenge.id}/challenge.ts`]: `export default ${JSON.stringify(shortened)}` }
  const library = { ...challenge.library, ...source }
  for (const files of sampleEvery(2, generate(challenge, sampleBoards(challenge, 4)))) {
    const design = prepareDesign({ ...challenge, spec: shortened, library }, files)
    const { result } = await host.run(createDesignRunSpec(design, 'basic', 1), () => {})
    expect(result.error).toBeNull()
    expect(result.checks.length).toBeGreaterThan(0)
    expect(result.remarks.filter(({ isLimit }) => isLimit)).toEqual([])
  }
})
