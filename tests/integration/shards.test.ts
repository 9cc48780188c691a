/** Tests that `merge` turns the results of `--shard` into the result of one unsharded command. */

import { readFileSync, renameSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { completeLab, createFixtureLab, createResultCheck } from '../fixtures/verify-labs.ts'
import { runCommandIn } from '../support/run-command.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const cwd = createSuiteFolder('orrery-shards-')
const orrery = (command: string) => runCommandIn(cwd, ...command.split(' '))
const read = (file: string) => readFileSync(path.join(cwd, file), 'utf8')

function write(files: Record<string, string>, folder = '.') {
  writeFiles(path.join(cwd, folder), files)
}

async function runShards(command: string, total: number, folder: string) {
  for (let number = 1; number <= total; number++) {
    const { code, out } = await orrery(`${command} --shard ${number}/${total} --json`)
    if (command.startsWith('sweep')) expect(code).toBe(0)
    write({ [`${number}.json`]: out }, folder)
  }
}

/** The speed is the only value that may differ. */
const parseResult = (json: string) => ({ ...JSON.parse(json), perSecond: 0 })

/** A crash or a duplicated request gives the counter a wrong value. */
const counter = createFixtureLab({
  rate: 2,
  code: {
    api: "handle('get', async () => await call('store', 'next') - (state.n = (state.n ?? 0) + 1))",
    store: "let n = 0; handle('next', () => ++n)",
  },
  checks: [
    createResultCheck('no number is skipped', 'result > 0', 'invariant'),
    createResultCheck('the counters agree', 'result !== 0', 'invariant'),
    createResultCheck('never fails', 'false', 'invariant'),
  ].join(),
  extra:
    "untoleratedFaults: [{ kind: 'delay', target: 'store', checks: ['never fails'], reason: 'It is a test.' }],",
})

beforeAll(() => {
  write(counter, 'counter')
})

describe('sweep', () => {
  const mix = 'sweep ./counter --mode mix --seeds 7 --max 60'
  beforeAll(() => runShards(mix, 3, 'mix'))

  test('merged shards have the violations, shrunk schedules, and coverage of one sweep', async () => {
    const whole = await orrery(`${mix} --json`)
    const merged = await orrery('merge mix/3.json mix/1.json mix/2.json --json')
    expect(parseResult(whole.out).shrunk).toHaveLength(2)
    expect(parseResult(merged.out)).toEqual(parseResult(whole.out))
    expect([merged.code, merged.error]).toEqual([3, whole.error])
    expect(JSON.parse(read('mix/1.json')).schedules).toBeLessThan(30)
  })

  test('shards can divide the plans of one seed, and the text report is the same', async () => {
    const command = 'sweep ./counter --crash-points --max 40'
    await runShards(command, 2, 'crashes')
    renameSync(path.join(cwd, 'crashes/2.json'), path.join(cwd, 'crashes/2.JSON'))
    const [whole, merged] = [await orrery(command), await orrery('merge crashes')]
    const omitSpeed = (text: string) => text.replace(/\(.* per second\)/, '')
    expect(merged.out).toContain('run ./counter --scenario steady')
    // Merging a sweep runs no code, so it has no run from which to draw the history.
    const withoutHistory = whole.out.replace(/^History\n.*?\n\n/ms, '')
    expect([merged.code, omitSpeed(merged.out)]).toEqual([3, omitSpeed(withoutHistory)])
  })

  test('a result contains no source code and survives reformatting', async () => {
    expect(read('mix/1.json')).not.toContain('handle(')
    const reversed = Object.fromEntries(Object.entries(JSON.parse(read('mix/1.json'))).reverse())
    write({ 'pretty.json': `\uFEFF${JSON.stringify(reversed, null, 2)}` })
    expect((await orrery('merge pretty.json mix/2.json mix/3.json')).code).toBe(3)
    expect((await orrery('merge mix --no-fail-on-violation')).code).toBe(0)
  })

  test('merge rejects an incomplete, inconsistent, or damaged set', async () => {
    write({
      'copy.json': read('mix/1.json'),
      'cut.json': read('mix/1.json').slice(0, 100),
      'edited.json': read('mix/1.json').replace(/"violations":\d+/, '"violations":99'),
      'plain.json': 'null',
      'seed.json': (await orrery(`${mix} --seed 2 --shard 2/3 --json`)).out,
    })
    const cases = {
      'mix/2.json': 'Shards 1/3 and 3/3 are missing.',
      'mix copy.json': 'Shard 1/3 is duplicated in mix/1.json and copy.json.',
      'mix/1.json seed.json': 'mix/1.json and seed.json differ in seed (1 and 2).',
      'cut.json': 'cut.json is not valid JSON.',
      'edited.json': 'edited.json was changed after it was written.',
      'plain.json': 'plain.json is not the result of a shard.',
      'absent.json': 'Cannot merge absent.json because it does not exist.',
    }
    for (const [paths, message] of Object.entries(cases)) {
      const { code, out, error } = await orrery(`merge ${paths}`)
      expect([code, out]).toEqual([2, ''])
      expect(error.replaceAll('\\', '/')).toContain(message)
    }
  })

  test.each(['0/2', '3/2', '2', '1/2/3'])('--shard %s is rejected', async (shard) => {
    const { code, error } = await orrery(`sweep ./counter --shard ${shard}`)
    expect([code, error]).toEqual([2, expect.stringContaining('--shard must have the form K/N')])
  })
})

describe('verify', () => {
  test('merged shards have the findings of one verification', async () => {
    const edit = (put: string) => `[{ file: 'store.ts', find: '++n', put: '${put}' }]`
    const exercises = `import { always, exercise } from 'orrery'
      export default [exercise({
        id: 'a', title: 'A', task: 'A.', scenario: 'steady', editable: ['api.ts', 'store.ts'],
        check: always('a', () => undefined),
        solution: ${edit('(n += 1)')},
        wrong: [{ title: 'Twice', told: '', edits: ${edit('(n += 2)')} }],
      })]`
    write({ ...counter, 'note.md': completeLab['note.md']!, 'exercises.ts': exercises }, 'graded')
    await runShards('verify ./graded', 3, 'verified')
    const whole = await orrery('verify ./graded --json')
    const merged = await orrery('merge verified --lab ./graded --json')
    expect([merged.code, merged.out]).toEqual([3, whole.out])
    // Only the merged result can show that no run needed the declaration.
    expect(merged.out).toContain('unused-declaration')
    expect(read('verified/1.json')).not.toContain('unused-declaration')
    expect(merged.out).toContain('answer-accepted')

    expect((await orrery('merge verified')).error).toContain('Name that folder with --lab DIR.')
    expect((await orrery('merge verified --lab ./counter')).error).toContain('differ from those')
  })
})
