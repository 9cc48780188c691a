/** The user's work remains usable after its lab changes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { hashCode } from '../../app/content/rebase/hash-starting-code.ts'
import {
  type DataFiles,
  expectFolderToContain,
  openDataFolder,
} from '../compatibility/release-samples.ts'
import { chargeOrder, createPaymentLabFolder, createShop } from '../fixtures/payment-lab.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const lab = 'payment'
const file = 'shop.ts'
const charge = { lab, workspace: 'exercise:charge' } as const
const pattern = { lab, workspace: 'variant:pattern' } as const
const startingShop = createShop('// Charge here.')
const solution = createShop(chargeOrder)
const answerPath = 'answers/payment@3/charge/shop.ts'
const at = '2026-01-01T00:00:00.000Z'

/** Each installation changes `shop.ts` in its own way. The frozen tables describe `released`. */
const changes = {
  released: (text: string) => text,
  reformatted: (text: string) => `// The shop.\n${text.replace('{ call,', '{\n  call,')}`,
  changed: (text: string) => text.replace('sleep, state }', 'log, sleep, state }'),
}
type Installation = keyof typeof changes

const root = createSuiteFolder('orrery-earlier-work-')
beforeAll(() => {
  const files = createPaymentLabFolder()
  const exercise = { files: { [file]: hashCode(startingShop) }, sameRevisions: [2, 3] }
  const released = {
    variants: { pattern: { [file]: hashCode(solution) } },
    exercises: { charge: { ...exercise, defaultRevision: 1 } },
  }
  for (const [name, change] of Object.entries(changes)) {
    const shop = { 'services/shop.ts': change(files['services/shop.ts']!) }
    writeFiles(path.join(root, name, 'patterns', lab), { ...files, ...shop })
    writeFiles(path.join(root, name, 'resources'), {
      'lab-revisions.json': JSON.stringify({ [lab]: 3 }),
      'starting-code-0.9.0.json': JSON.stringify({ [lab]: released }),
    })
  }
})

function openApp(files: DataFiles = {}, installation: Installation = 'released') {
  const opened = openDataFolder(files, path.join(root, installation, 'patterns'))
  const { app, call, dataFolder } = opened
  const readFolder = (): DataFiles =>
    Object.fromEntries(
      readdirSync(dataFolder, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map(({ parentPath, name }) => path.join(parentPath, name))
        .map((name) => [path.relative(dataFolder, name), readFileSync(name, 'utf8')]),
    )
  return {
    ...opened,
    read: (name: string) => readFileSync(path.join(dataFolder, name), 'utf8'),
    has: (name: string) => existsSync(path.join(dataFolder, name)),
    listOutdated: async () => (await call('openLab', { lab })).outdatedWorkspaces,
    listSolvedEarlier: async () => (await call('exerciseResults', { lab })).solvedEarlier,
    /** Opens the same data in another installation. */
    upgrade: async (next: Installation) => {
      await app.close()
      return openApp(readFolder(), next)
    },
  }
}

describe('earlier work', () => {
  test('lists each stored file that the lab does not use', async () => {
    const stored = {
      'workspace/payment@2/shop.ts': '// older folder',
      'workspace/payment@3/shop.ts': '// removed variant',
      'workspace/payment@3/variant.txt': 'naive\n',
      'answers/payment@3/gone/shop.ts': '// removed exercise',
      'answers/payment@3/charge/till.ts': '// removed file',
      [answerPath]: '// current',
      'answers/payment@3/experiment--pattern--0123456789abcdef/shop.ts': '// removed section',
      'backups/reset-2026-01-01T00-00-00-000Z/workspace/payment@2/shop.ts': '// backup',
      'workspace/removed/api.ts': '// removed lab',
      'notes/removed.md': '// note',
    }
    const { app, call, dataFolder } = openApp(stored)
    const texts: string[] = []
    for (const { lab, id } of (await call('listEarlierWork', {})).items) {
      const { files, targets } = await call('readEarlierWork', { lab, id })
      expect(targets.length > 0, id).toBe(lab !== 'removed')
      texts.push(...Object.values(files))
    }
    const expected = Object.values(stored).filter((text) => /^\/\/ (?!current)/.test(text))
    expect(texts.sort()).toEqual(expected.sort())
    const { workspaces, edits } = await call('openLab', { lab })
    expect(edits).toEqual({})
    expect(workspaces[charge.workspace]).toEqual({ [file]: '// current' })
    expect(await call('listCodeBackups', { lab })).toEqual({ backups: [] })

    await call('saveFile', { ...pattern, file, text: '// new' })
    await call('resetFile', pattern)
    await call('copyEarlierWork', { ...charge, id: 'workspace/payment@2' })
    await app.close()
    const { [answerPath]: _, ...originals } = stored
    expectFolderToContain(dataFolder, originals)
  })

  test('remains in the backup if the user resets the answer that contains it', async () => {
    const { call } = openApp({ 'answers/payment@3/charge/till.ts': '// gone', [answerPath]: '//' })
    await call('resetFile', charge)
    const { items } = await call('listEarlierWork', { lab })
    expect(items).toMatchObject([{ backupReason: 'reset', files: ['till.ts'] }])
    const { files } = await call('readEarlierWork', { lab, id: items[0]!.id })
    expect(files).toEqual({ 'till.ts': '// gone' })
  })

  test('copies the files that fit, after a backup, and names the others', async () => {
    const id = 'answers/payment/charge'
    const earlier = { [`${id}/shop.ts`]: solution, [`${id}/till.ts`]: '// gone' }
    const { call, read, dataFolder } = openApp({ ...earlier, [answerPath]: '// current' })
    const { targets } = await call('readEarlierWork', { lab, id })
    expect(targets[0]).toMatchObject({ workspace: charge.workspace, rejected: ['till.ts'] })
    const { replaced, ...result } = await call('copyEarlierWork', { ...charge, id })
    expect(result).toEqual({ copied: [file], rejected: ['till.ts'] })
    expect(read(answerPath)).toBe(solution)
    expect(read(`backups/${replaced}/${file}`)).toBe('// current')
    expectFolderToContain(dataFolder, earlier)
  })

  test('changes nothing if no file fits or the work does not exist', async () => {
    const id = 'workspace/payment@2'
    const { call, read } = openApp({ [`${id}/till.ts`]: '// gone', [answerPath]: '// current' })
    await expect(call('copyEarlierWork', { ...charge, id })).rejects.toThrow(/Nothing.*till\.ts/)
    await expect(call('readEarlierWork', { lab, id: 'notes' })).rejects.toThrow('no longer')
    expect(read(answerPath)).toBe('// current')
  })

  test.each(['workspace/payment@2', 'backups/reset-2026-01-01T00-00-00-000Z/workspace/payment@2'])(
    'a copy of the imported %s needs approval',
    async (id) => {
      const { call } = openApp()
      await call('restoreDataFile', { file: `${id}/${file}`, text: `${solution}console.log(1)\n` })
      await call('copyEarlierWork', { ...pattern, id })
      expect((await call('reviewCode', { lab })).files).toMatchObject([{ file }])
    },
  )

  test('marks the run of a card for an earlier version, and lists its code', async () => {
    const schedule = { variant: 'pattern', scenario: 'small', seed: 1, knobs: {}, faults: [] }
    const run = {
      ...schedule,
      event: 1,
      check: 'no order is charged twice',
      code: { [file]: '//' },
    }
    const cards = [2, 3].map((revision) =>
      JSON.stringify({ lab, question: `${revision}?`, answer: '', run: { ...run, revision } }),
    )
    const { call } = openApp({ 'cards.jsonl': `${cards.join('\n')}\n` })
    const outdated = (await call('study', {})).cards.filter(({ run }) => run?.isOutdated)
    expect(outdated.map(({ question }) => question)).toEqual(['2?'])
    expect((await call('listEarlierWork', {})).items).toMatchObject([{ subject: '2?' }])
  })
})

describe('the starting text', () => {
  async function saveAnswer(text = solution): Promise<ReturnType<typeof openApp>> {
    const app = openApp()
    await app.call('saveFile', { ...charge, file, text })
    return app
  }

  test('follows its edit through a reset, a backup, an export, and an import', async () => {
    const app = await (await saveAnswer()).upgrade('changed')
    const { call } = app
    await call('saveFile', { ...charge, file, text: `${solution}\n` })
    expect(app.read(`${answerPath}.start`)).toBe(startingShop)
    await call('resetFile', charge)
    expect(app.has(`${answerPath}.start`)).toBe(false)
    const { backups } = await call('listCodeBackups', { lab })
    expect(backups).toMatchObject([{ files: [file] }])
    await call('restoreCodeBackup', { lab, id: backups[0]!.id })
    expect(app.read(`${answerPath}.start`)).toBe(startingShop)

    const other = openApp({}, 'changed')
    await other.call('saveFile', { ...charge, file, text: '// other' })
    await other.importData(await app.exportData(), 'keep')
    expect(await other.listOutdated()).toEqual([])
    await other.importData(await app.exportData(), 'replace')
    const { workspaces, outdatedWorkspaces, faults } = await other.call('openLab', { lab })
    expect(workspaces).toEqual({ [charge.workspace]: { [file]: `${solution}\n` } })
    expect(outdatedWorkspaces).toEqual([charge.workspace])
    expect(faults).toEqual([])
    expect((await other.call('reviewCode', { lab })).files).toMatchObject([{ file }])
    const merging = other.call('acceptStartingCode', { ...charge, action: 'merge' })
    await expect(merging).rejects.toThrow(/approv/)
  })

  test('ignores comments and formatting, for current work and for that of 0.9.0', async () => {
    expect(await (await (await saveAnswer()).upgrade('reformatted')).listOutdated()).toEqual([])
    expect(await openApp({ [answerPath]: solution }, 'reformatted').listOutdated()).toEqual([])
  })

  test('applies the changes of the user to the new starting code', async () => {
    const app = await (await saveAnswer()).upgrade('changed')
    const { files } = await app.call('reviewStartingCode', charge)
    expect(files).toMatchObject([{ file, hasStartingText: true, conflicts: 0 }])
    const changed = files[0]!.ownChanges.flatMap(({ lines }) => lines)
    expect(changed.filter(({ sign }) => sign !== ' ').map(({ text }) => text.trim())).toEqual([
      '// Charge here.',
      chargeOrder,
    ])
    const { replaced } = await app.call('acceptStartingCode', { ...charge, action: 'merge' })
    expect(app.read(answerPath)).toBe(changes.changed(solution))
    expect(await app.listOutdated()).toEqual([])
    await app.call('restoreCodeBackup', { lab, id: replaced! })
    expect(app.read(answerPath)).toBe(solution)
    expect(await app.listOutdated()).toEqual([charge.workspace])
  })

  test('marks a conflict with both versions', async () => {
    const app = await (await saveAnswer(solution.replace('sleep,', 'knob,'))).upgrade('changed')
    await app.call('acceptStartingCode', { ...charge, action: 'merge' })
    expect(app.read(answerPath)).toMatch(/^<{7} your code\n.*knob.*\n={7}\n.*log.*\n>{7} new/)
  })

  test('an edit of 0.9.0 has a notice until the user keeps it', async () => {
    const text = `${solution}// Mine.\n`
    const app = openApp({ [answerPath]: solution, 'workspace/payment@3/shop.ts': text }, 'changed')
    await app.call('saveFile', { ...charge, file, text })
    expect(await app.listOutdated()).toEqual([pattern.workspace, charge.workspace])
    const { files } = await app.call('reviewStartingCode', charge)
    expect(files).toMatchObject([{ hasStartingText: false }])
    await app.call('acceptStartingCode', { ...charge, action: 'keep' })
    expect(app.read(answerPath)).toBe(text)
    expect(await app.listOutdated()).toEqual([pattern.workspace])
  })
})

describe('a pass', () => {
  const storePass = (revision?: number, fields = {}): DataFiles => {
    const solved = { charge: at }
    const result = { lab, exercise: 'charge', revision, at, solved: true, seeds: 1, measured: [] }
    return {
      'exercises.json': JSON.stringify({
        [lab]: solved,
        ...(revision && { [`${lab}@${revision}`]: solved }),
      }),
      'results.jsonl': `${JSON.stringify({ ...result, ...fields })}\n`,
    }
  }

  test.each<[string, DataFiles, Installation, string[]]>([
    ['of 0.9.0', storePass(3), 'reformatted', []],
    ['of an older revision with the same code', storePass(2), 'released', []],
    ['of an older revision with other code', storePass(1), 'released', ['charge']],
    ['without a revision', storePass(), 'released', ['charge']],
    ['of 0.9.0 after a change', storePass(3), 'changed', ['charge']],
    ['that was provisional', storePass(3, { provisional: true }), 'released', ['charge']],
  ])('%s stays solved', async (_, stored, installation, labeled) => {
    const app = openApp(stored, installation)
    expect((await app.call('openLab', { lab })).summary.solved).toEqual(['charge'])
    expect(await app.listSolvedEarlier()).toEqual(labeled)
  })

  test('is labeled until the exercise passes on its current starting code', async () => {
    const app = openApp({ ...storePass(3, { provisional: true }), [answerPath]: solution })
    await app.call('judgeExercise', { lab, exercise: 'charge', seeds: 1 })
    await expect.poll(app.listSolvedEarlier, { timeout: 60_000 }).toEqual([])
    const reformatted = await app.upgrade('reformatted')
    expect(await reformatted.listSolvedEarlier()).toEqual([])
    expect(await (await reformatted.upgrade('changed')).listSolvedEarlier()).toEqual(['charge'])
  })
})

test('answers to predictions that the lesson no longer has are earlier work', async () => {
  const answers = { 'Is it charged twice?': { said: 'Yes', shown: 'No' } }
  const skipped = { 'What happens?': { said: null, shown: null } }
  const stored = { [lab]: { ...answers, ...skipped }, removed: answers, skipped }
  const { call } = openApp({ 'answers.json': JSON.stringify(stored) })
  const { items } = await call('listEarlierWork', {})
  expect(items).toMatchObject([lab, 'removed'].map((id) => ({ lab: id, kind: 'predictions' })))
  const work = await call('readEarlierWork', { lab, id: items[0]!.id })
  expect(work.answers).toEqual(answers)
  expect(work.targets).toEqual([])
})

test('the hash of starting code never changes, because data folders contain it', () => {
  expect(hashCode(solution)).toMatchInlineSnapshot(`"47e38917b7596096"`)
})
