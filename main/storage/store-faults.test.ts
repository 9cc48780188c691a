/** Tests every store against the same faults. A new store adds one entry to `stores`. */
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import {
  dataFolders,
  incidentalFiles,
  jsonLinesFiles,
  jsonObjectFiles,
} from '../../app/contract/data-folder-paths.ts'
import { createBlankBoard } from '../../app/design/model/edit-model.ts'
import { getKit, getStartingBoard } from '../../app/design/whiteboard/kit-library.ts'
import { formatBoard } from '../../app/design/whiteboard/parse-board.ts'
import { formatInterviewWork } from '../../app/progress/interview/format-interview-work.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { CustomLabStore } from '../labs/custom-labs.ts'
import { createDataExport } from '../transfer/data-export.ts'
import { UserDataImportJob } from '../transfer/data-import.ts'
import { decodeExport } from '../transfer/export-format.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { CodeBackupStore } from './code-backup-store.ts'
import { StudyStore } from './flashcard-store.ts'
import { ReplayStore } from './replays.ts'
import { RunHistoryStore } from './run-history.ts'
import { listUnsavedWork } from './unsaved-work.ts'
import { UserFiles } from './user-files.ts'

const disk = vi.hoisted(() => ({ isFull: false }))
vi.mock('node:fs/promises', async (importOriginal) => {
  const original = await importOriginal<typeof import('node:fs/promises')>()
  const open: typeof original.open = (...args) =>
    disk.isFull ? Promise.reject({ code: 'ENOSPC' }) : original.open(...args)
  return { ...original, open }
})

vi.mock('node:fs', async (importOriginal) => {
  const original = await importOriginal<typeof import('node:fs')>()
  const openSync: typeof original.openSync = (file, flags, mode) => {
    if (disk.isFull && flags === 'w') throw Object.assign(new Error(), { code: 'ENOSPC' })
    return original.openSync(file, flags, mode)
  }
  return { ...original, openSync }
})

function openApp(folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-faults-'))) {
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const recovered: string[] = []
  const writer = new AtomicWriter({ now: () => 0, after: () => () => {} }, (file) =>
    recovered.push(file),
  )
  const reports: unknown[] = []
  const notify = (message: unknown): void => void reports.push(message)
  const broadcast = (_: string, payload: unknown): void => notify(payload)
  return {
    folder,
    writer,
    reports,
    recovered,
    files: new UserFiles(folder, broadcast, writer),
    study: new StudyStore(folder, writer, notify, broadcast),
    history: new RunHistoryStore(folder, writer, notify),
    labs: new CustomLabStore(folder, writer, broadcast),
  }
}
type App = ReturnType<typeof openApp>

interface Store {
  /** Saves a version of one record. A higher version is newer. */
  save(app: App, version: number, baseHash?: string): unknown
  /**
   * Returns the text whose hash names a version. It is null only if a record is a single choice or
   * result, which no window holds and edits.
   */
  readonly format: ((version: number) => string) | null
  /** Returns the version that the user sees. */
  read(app: App): unknown
  /** The file is shown as it is, so it has no records to skip. */
  readonly isPlainText?: true
}

const lab = 'retry'
const challenge = readChallenges('patterns').find(({ id }) => id === 'url-shortener')!
const kit = getKit(challenge)
const released: Record<string, string> = JSON.parse(
  readFileSync('tests/compatibility/3ea13a43/export.json', 'utf8'),
).files
const createRecord = (file: string, version: number) => ({
  ...JSON.parse(released[file]!.split('\n')[0]!),
  at: new Date(version).toISOString(),
})
const findVersion = (records: readonly { at: string }[] = []): number =>
  Date.parse(records.at(-1)?.at ?? '')
const describeLog = (name: 'courses' | 'guides' | 'results' | 'reviews'): Store => ({
  format: null,
  save: ({ study }, version) => study[name].add(createRecord(`${name}.jsonl`, version)),
  read: ({ study }) => findVersion(study[name].all()),
})
const describeWorkspace = (name: string): Store => ({
  format: String,
  save: ({ files }, version, base) => files.saveEdit(name, 'shop.ts', `${version}`, base),
  read: async ({ files }) => (await files.edits(name))['shop.ts'],
  isPlainText: true,
})
const createInterview = (version: number) => ({
  ...createRecord('interviews.jsonl', version),
  answers: { codes: [`${version}`] },
})
function createBoard(replicas: number) {
  const board = structuredClone(getStartingBoard(challenge))
  Object.assign(board.system.services.api!, { replicas })
  return board
}
const stages = ['new', 'opened', 'run', 'passed'] as const

const stores: Readonly<Record<string, Store>> = {
  'courses.jsonl': describeLog('courses'),
  'guides.jsonl': describeLog('guides'),
  'interviews.jsonl': {
    format: (version) => formatInterviewWork(createInterview(version)),
    save: ({ study }, version, base) => study.saveInterview(createInterview(version), base),
    read: ({ study }) => findVersion(study.interviews.all()),
  },
  'inputs.jsonl': {
    format: null,
    save: ({ study }, version) =>
      study.saveInput({
        id: 'i-1',
        at: new Date(version).toISOString(),
        lab,
        workspace: 'variant:pattern',
        input: { kind: 'send', atMs: 0, to: 'order', method: 'GET /' },
      }),
    read: ({ study }) => findVersion(study.inputs.all()),
  },
  'marks.jsonl': {
    format: String,
    save: ({ study }, version, base) => {
      const passage = {
        source: '#retry',
        title: 'Retry',
        subject: lab,
        quote: 'Jitter',
        before: '',
      }
      return study.saveMark(
        {
          ...passage,
          id: 'a',
          at: new Date(version).toISOString(),
          note: `${version}`,
          isRemoved: false,
        },
        base,
      )
    },
    read: ({ study }) => study.marks.all()[0]?.note,
  },
  'notebooks.jsonl': {
    format: null,
    save: ({ study }, version) =>
      study.notebooks.add({
        kind: 'pairing',
        notebook: 'a',
        section: 'b',
        choice: lab,
        at: new Date(version).toISOString(),
      }),
    read: ({ study }) => findVersion(study.notebooks.all()),
  },
  'notebook-anchors.jsonl': {
    format: null,
    save: ({ study }, version) =>
      study.notebookAnchors.add({
        notebook: 'a',
        section: 'b',
        keys: {},
        at: new Date(version).toISOString(),
      }),
    read: ({ study }) => findVersion(study.notebookAnchors.all()),
  },
  'notebook-files.jsonl': {
    format: null,
    save: ({ study }, version) =>
      study.notebookFiles.add({
        notebook: 'a',
        path: 'a.md',
        text: `${version}`,
        sections: {},
        at: new Date(version).toISOString(),
      }),
    read: ({ study }) => study.notebookFiles.all()[0]?.text,
  },
  'results.jsonl': describeLog('results'),
  'reviews.jsonl': describeLog('reviews'),
  'cards.jsonl': {
    format: null,
    save: ({ study }, version) =>
      study.cards.put({ lab, question: 'Why?', answer: `${version}` }, () => true),
    read: ({ study }) => study.cards.all()[0]?.answer,
  },
  'challenges.jsonl': {
    format: null,
    save: ({ study }, version) => study.challenges.save(createRecord('challenges.jsonl', version)),
    read: ({ study }) => findVersion(study.challenges.read(challenge.id).boardResults),
  },
  'history.jsonl': {
    format: null,
    save: ({ history }, version) => {
      vi.setSystemTime(version)
      onTestFinished(() => void vi.useRealTimers())
      const replay = parseReplay(JSON.stringify(createRecord('history.jsonl', version).run))
      return history.record(replay as Replay, { title: `${version}`, verdict: '', failed: false })
    },
    read: ({ history }) => history.list()[0]?.title,
  },
  'answers.json': {
    format: null,
    save: ({ files }, version) =>
      files.progress.saveAnswer(lab, 'why', { said: `${version}`, shown: null }),
    read: ({ files }) => files.progress.answers(lab).why?.said,
  },
  'designs.json': {
    format: String,
    save: ({ study }, version, base) =>
      study.boards.saveAnswer(challenge.id, 'why', `${version}`, base),
    read: ({ study }) => study.boards.readAnswers(challenge.id).why,
  },
  'exercises.json': {
    format: null,
    save: ({ files }, version) => files.progress.markExercise(lab, `${version}`, true),
    read: ({ files }) => files.progress.solved(lab).at(-1),
  },
  'preferences.json': {
    format: null,
    save: ({ files }, version) => files.preferences.save({ version }),
    read: ({ files }) => files.preferences.read().version,
  },
  'progress.json': {
    format: null,
    save: ({ files }, version) => files.progress.advance(lab, stages[version]!),
    read: ({ files }) => stages.indexOf(files.progress.getStage(lab)),
  },
  'boards/url-shortener/board.json': {
    format: (version) => formatBoard(createBoard(version)),
    save: ({ study }, version, baseHash) =>
      study.boards.save(kit, createBoard(version), { baseHash }),
    read: ({ study, reports }) => {
      const { board, problem } = study.boards.open(kit)
      if (problem !== null) reports.push(problem)
      return board?.system.services.api?.replicas
    },
  },
  'boards/own-1/board.json': {
    format: (version) => formatBoard(createBlankBoard(`${version}`)),
    save: ({ study }, version, baseHash) =>
      study.boards.save({ challenge: 'own-1' }, createBlankBoard(`${version}`), { baseHash }),
    read: ({ study, reports }) => {
      const { board, problem } = study.boards.open({ challenge: study.boards.listOwn()[0]! })
      if (problem !== null) reports.push(problem)
      return board?.model?.name
    },
  },
  'workspace/retry/shop.ts': describeWorkspace(lab),
  'answers/retry/cap/shop.ts': describeWorkspace('answers/retry/cap'),
  'notes/retry.md': {
    format: String,
    save: ({ files }, version, base) => files.saveNote(lab, `${version}`, base),
    read: ({ files }) => files.note(lab),
    isPlainText: true,
  },
  'labs/my-lab/lab.ts': {
    format: String,
    save: ({ labs }, version, base) => labs.save('my-lab', 'lab.ts', `${version}`, base),
    read: ({ labs }) => labs.readFile('my-lab', 'lab.ts'),
    isPlainText: true,
  },
  'races/own.sql': {
    format: String,
    save: ({ files }, version, base) => files.races.save('own', `${version}`, base),
    read: async ({ files }) => (await files.races.list())[0]?.text,
    isPlainText: true,
  },
}

test('the list has every kind of data that the user can change', () => {
  // Only an import writes `revisions.json`.
  const writtenOnce = ['backups', 'bin', 'runs', 'revisions.json']
  const covered = [...Object.keys(stores).map((file) => file.split('/')[0]), ...writtenOnce]
  expect(new Set(covered)).toEqual(new Set([...dataFolders, ...jsonLinesFiles, ...jsonObjectFiles]))
})

function previewImport({ folder, writer }: App, bytes: Buffer): UserDataImportJob {
  const context = {
    folder,
    writer,
    flush: () => writer.flush(),
    beforeImport() {},
    afterBatch() {},
  }
  return new UserDataImportJob(context, decodeExport(bytes), 'in-folder')
}

const isKept = ({ folder }: App, bytes: Buffer): boolean =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).some(
    (entry) =>
      entry.isFile() && readFileSync(path.join(entry.parentPath, entry.name)).includes(bytes),
  )

/** Each fault returns its repair. */
const refusals: Readonly<Record<string, (file: string) => () => void>> = {
  'the disk is full': () => {
    disk.isFull = true
    return () => {
      disk.isFull = false
    }
  },
  'the file cannot be opened': (file) => {
    renameSync(file, `${file}.away`)
    mkdirSync(file)
    return () => {
      rmSync(file, { recursive: true })
      renameSync(`${file}.away`, file)
    }
  },
}

const damages: Readonly<Record<string, (bytes: Buffer) => Buffer>> = {
  'is cut off': (bytes) => bytes.subarray(0, 8),
  'has an unknown format': () => Buffer.from('["from a newer version"]'),
  'is not text': (bytes) => Buffer.concat([bytes, Buffer.from([0xc3])]),
}

describe.each(Object.entries(stores))('%s', (name, store) => {
  const isWork = !incidentalFiles.includes(name)
  const read = async (app: App): Promise<number> => Number(await store.read(app))
  const save = async (app: App, version: number, beforeWrite?: () => void): Promise<void> => {
    const saved = Promise.resolve(store.save(app, version)).catch((error) =>
      app.reports.push(error),
    )
    await new Promise(setImmediate)
    beforeWrite?.()
    await Promise.all([app.writer.flush(), saved])
  }
  const start = async () => {
    const app = openApp()
    await save(app, 1)
    return { app, file: path.join(app.folder, name) }
  }

  test.each(Object.entries(refusals))(
    'if %s, a change is reported, listed, exported, and saved later',
    async (_, inject) => {
      const { app, file } = await start()
      const repair = inject(file)
      await save(app, 2)
      const { bytes } = createDataExport(app.folder)
      repair()
      expect(app.reports).not.toEqual([])
      expect(listUnsavedWork(app.folder)).toEqual(isWork ? [name] : [])
      const other = openApp()
      await previewImport(other, bytes).writeBatch()
      expect(await read(other)).toBe(2)
      await app.writer.flush()
      expect(listUnsavedWork(app.folder)).toEqual([])
      expect(app.recovered).toContain(file)
      expect(await read(openApp(app.folder))).toBe(2)
    },
  )

  const saveInAnotherProgram = async (file: string, version: number): Promise<void> => {
    const other = openApp()
    await save(other, version)
    // The stores notice a change by the file's time or its inode.
    copyFileSync(path.join(other.folder, name), `${file}.new`)
    renameSync(`${file}.new`, file)
  }

  test('a change by another program is read', async () => {
    const { app, file } = await start()
    expect(await read(app)).toBe(1)
    await saveInAnotherProgram(file, 2)
    expect(await read(app)).toBe(2)
    expect(app.reports).toEqual([])
  })

  test.each(store.format ? ['window', 'program'] : [])(
    'a conflict with another %s is reported, and both versions are kept',
    async (other) => {
      const { app, file } = await start()
      const saveFrom = (base: number, version: number) =>
        Promise.all([store.save(app, version, hashText(store.format!(base))), app.writer.flush()])
      if (other === 'window') await saveFrom(1, 2)
      else await saveInAnotherProgram(file, 2)
      // A read by one window must not count as a read by the other.
      expect([await read(app), app.reports]).toEqual([2, []])
      await saveFrom(1, 3)
      expect(await read(app)).toBe(3)
      expect(app.reports).toMatchObject([{ copy: expect.any(String) }])
      renameSync((app.reports[0] as { copy: string }).copy, file)
      expect(await read(app)).toBe(2)
    },
  )

  test('a file in UTF-16 is read', async ({ skip }) => {
    skip(name.startsWith('labs/'), 'A custom lab reports such a file among its faults.')
    const { app, file } = await start()
    writeFileSync(file, `\uFEFF${readFileSync(file, 'utf8')}`, 'utf16le')
    const reopened = openApp(app.folder)
    expect([await read(reopened), reopened.reports]).toEqual([1, []])
  })

  test.each(store.isPlainText ? [] : Object.entries(damages))(
    'a file that %s is reported and kept',
    async (_, damage) => {
      const { app, file } = await start()
      const bytes = damage(readFileSync(file))
      writeFileSync(file, bytes)
      await read(app)
      expect(app.reports).not.toEqual([])
      await save(app, 2)
      expect(isKept(app, bytes)).toBe(true)
      expect(await read(openApp(app.folder))).toBe(2)
    },
  )

  test('damage during a save loses neither version', async () => {
    const { app, file } = await start()
    const bytes = Buffer.from('{"half an edit')
    await save(app, 2, () => writeFileSync(file, bytes))
    expect(app.reports).not.toEqual([])
    expect(isKept(app, bytes)).toBe(true)
    expect(await read(openApp(app.folder))).toBe(2)
  })

  test.each(['keep', 'replace'] as const)(
    'an older export replaces work only after a conflict is shown (%s)',
    async (choice) => {
      const { app } = await start()
      const { bytes } = createDataExport(app.folder)
      await save(app, 2)
      const job = previewImport(app, bytes)
      const [conflict] = job.preview.files.filter(({ hasConflict }) => hasConflict)
      if (conflict) expect([conflict.existingAt, conflict.importedAt]).not.toContain(undefined)
      await job.writeBatch(choice === 'keep' ? 'replace' : 'keep', { [name]: choice })
      const isSetting = name === 'preferences.json'
      const isChosen = isSetting || job.preview.files.some(({ hasConflict }) => hasConflict)
      expect(await read(app)).toBe(isChosen && choice === 'replace' ? 1 : 2)
    },
  )
})

// These stores never change a record, so they have no newer version that an import could replace.
describe('records that are written once', () => {
  const replay = JSON.stringify(createRecord('history.jsonl', 1).run)
  const code = { 'shop.ts': 'export const attempts = 3' }
  const backUp = (backups: CodeBackupStore): string =>
    backups.add('workspace/retry', code, { reason: 'passed', stage: 1 }, 'Nothing changed')
  const blockFolder = (folder: string) => {
    writeFileSync(folder, '')
    return () => rmSync(folder)
  }
  const folderRefusals = Object.entries({
    'the disk is full': refusals['the disk is full']!,
    'the folder cannot be opened': blockFolder,
  })

  test.each(folderRefusals)(
    'if %s, a pinned run is reported and can be saved later',
    async (_, inject) => {
      const { folder } = openApp()
      const runs = new ReplayStore(folder)
      const repair = inject(path.join(folder, 'runs'))
      await expect(runs.save(replay).finally(repair)).rejects.toThrow('could not be')
      const file = await runs.save(replay)
      expect(await new ReplayStore(folder).list()).toMatchObject({
        replays: [{ file }],
        unread: [],
      })
      expect(listUnsavedWork(folder)).toEqual([])
    },
  )

  test.each(Object.entries(damages))(
    'a pinned run that %s is reported and kept',
    async (_, damage) => {
      const app = openApp()
      const runs = new ReplayStore(app.folder)
      const name = await runs.save(replay)
      const damaged = path.join(app.folder, 'runs', name)
      const bytes = damage(readFileSync(damaged))
      writeFileSync(damaged, bytes)
      const file = await runs.save(replay)
      expect(await runs.list()).toMatchObject({ replays: [{ file }], unread: [name] })
      expect(readFileSync(damaged)).toEqual(bytes)
    },
  )

  test.each(folderRefusals)('if %s, a backup is refused as a whole', (_, inject) => {
    const { folder } = openApp()
    const backups = new CodeBackupStore(folder)
    const repair = inject(path.join(folder, 'backups'))
    expect.soft(() => backUp(backups)).toThrow('a backup could not be written')
    repair()
    backUp(backups)
    expect(readdirSync(path.join(folder, 'backups'))).toHaveLength(1)
    expect(backups.read(backups.list(lab)[0]!)).toEqual(code)
  })

  test.each(Object.entries(damages))('a backup that %s is kept and written again', (_, damage) => {
    const { folder } = openApp()
    const backups = new CodeBackupStore(folder)
    const damaged = path.join(folder, 'backups', backUp(backups), 'shop.ts')
    const bytes = damage(readFileSync(damaged))
    writeFileSync(damaged, bytes)
    const id = backUp(backups)
    expect(backups.read(backups.list(lab).find((backup) => backup.id === id)!)).toEqual(code)
    expect(readFileSync(damaged)).toEqual(bytes)
  })

  test('a lab stays in place if the bin cannot be opened', async () => {
    const { folder, labs, writer } = openApp()
    await Promise.all([labs.save('my-lab', 'lab.ts', '1'), writer.flush()])
    blockFolder(path.join(folder, 'bin'))
    await expect(labs.remove('my-lab')).rejects.toThrow('could not be moved')
    expect(await labs.readFile('my-lab', 'lab.ts')).toBe('1')
  })
})
