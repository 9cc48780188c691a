/** For each kind of file in a data folder, the calls through which the app shows its contents. */
import { expect } from 'vitest'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { ApiClient } from '../../app/contract/client.ts'
import type { EarlierWork } from '../../app/contract/earlier-work.ts'
import { getStoredWorkspaceId } from '../../app/contract/released-workspace-names.ts'
import type { LessonAnswer } from '../../app/contract/study.ts'
import { patternWorkspaceId } from '../../app/contract/workspace-id.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { formatBoard } from '../../app/design/whiteboard/parse-board.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { listPredictionItems } from '../../app/progress/ids/saved-answers.ts'
import { unpackReviews } from '../../app/progress/study/review-table.ts'

interface StoredFile {
  readonly client: ApiClient
  readonly path: string
  readonly text: string
  /** The groups of the pattern that the path matches. */
  readonly groups: readonly string[]
}

type StoredRecord = Record<string, string>

const parseLines = (text: string): StoredRecord[] =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

const parseEntries = <Value>(text: string): [string, Value][] => Object.entries(JSON.parse(text))

async function findEarlierWork(client: ApiClient, path: string): Promise<EarlierWork | undefined> {
  const { items } = await client.listEarlierWork({})
  return items.find(({ id, files }) => files.some((file) => `${id}/${file}` === path))
}

/** Code is either in a workspace of its lab or listed as earlier work. */
async function expectCode({ client, path, text, groups }: StoredFile): Promise<void> {
  const [lab = '', file = ''] = groups
  const earlier = await findEarlierWork(client, path)
  if (earlier !== undefined) {
    const { files, targets } = await client.readEarlierWork({ lab, id: earlier.id })
    expect(files[file]).toBe(text)
    expect(targets).not.toEqual([])
  } else if (path.startsWith('backups/')) {
    const { backups } = await client.listCodeBackups({ lab })
    const backup = backups.find(({ id }) => `backups/${id}/${file}` === path)
    expect(backup?.files).toContain(file)
    expect((await client.previewCodeBackup({ lab, id: backup!.id })).problems).toEqual([])
  } else {
    const { workspaces } = await client.openLab({ lab })
    expect(Object.values(workspaces).map((edits) => edits[file])).toContain(text)
  }
}

/** An edit keeps its starting code, so that its changes can be shown after the lab has changed. */
async function expectStartingCode({ client, path, groups }: StoredFile): Promise<void> {
  const [lab = '', file = ''] = groups
  if (path.startsWith('backups/')) {
    const { backups } = await client.listCodeBackups({ lab })
    expect(backups.find(({ id }) => `backups/${id}/${file}.start` === path)?.files).toContain(file)
    return
  }
  const [folder, , name = ''] = path.split('/')
  const workspace = folder === 'answers' ? getStoredWorkspaceId(name) : patternWorkspaceId
  expect((await client.openLab({ lab })).workspaces[workspace]?.[file]).toBeDefined()
  const { files } = await client.reviewStartingCode({ lab, workspace })
  expect(files.filter(({ hasStartingText }) => !hasStartingText)).toEqual([])
}

async function expectOrigin({ client, path, text, groups: [lab = ''] }: StoredFile): Promise<void> {
  const { items } = await client.listEarlierWork({ lab })
  const { backups } = await client.listCodeBackups({ lab })
  const backup = backups.find(({ id }) => path.startsWith(`backups/${id}/`))
  const origin =
    items.find(({ id }) => path.startsWith(`${id}/`))?.subject ??
    (backup ?? (await client.openLab({ lab }))).origin
  expect(origin).toBe(text.trim())
}

async function expectBoard({ client, text, groups: [challenge = ''] }: StoredFile): Promise<void> {
  const { board, problem } = await client.openBoard({ challenge })
  expect(problem).toBeNull()
  expect(JSON.parse(formatBoard(board!))).toMatchObject(JSON.parse(text))
}

async function expectBoardHistory({ client, text, groups }: StoredFile): Promise<void> {
  const { history } = await client.openBoard({ challenge: groups[0]! })
  // An opened board names its tables by other keys than its file.
  const toStored = (boards: readonly Board[]): unknown[] =>
    boards.map((board) => JSON.parse(formatBoard(board)))
  expect({ undo: toStored(history.undo), redo: toStored(history.redo) }).toMatchObject(
    JSON.parse(text),
  )
}

async function expectBoardBackup({ client, text, groups }: StoredFile): Promise<void> {
  const [reason, challenge = ''] = groups
  if (reason === 'delete') {
    expect((await client.listOwnDesigns({})).deleted).toMatchObject([{ id: challenge }])
    return
  }
  const { backups } = await client.openBoard({ challenge })
  expect(backups).toMatchObject([{ reason, board: JSON.parse(text) }])
}

/** Asserts that a replay has the fingerprint, the code, and the events of its file. */
export async function expectSameReplay(replay: Replay, text: string): Promise<void> {
  const { fingerprint, code = {}, events, rows = [] } = JSON.parse(text)
  expect(replay.fingerprint).toBe(fingerprint)
  for (const [file, lines] of Object.entries<string[]>(code))
    expect(replay.code[file]).toBe(lines.join('\n'))
  if (rows.length > 0)
    expect(((await decodeReplayRows(replay.rows)) as TraceReader).count).toBe(events)
}

async function expectReplay({ client, text, groups: [file = ''] }: StoredFile): Promise<void> {
  const { replays, unread } = await client.keptReplays({})
  expect(unread).toEqual([])
  expect(replays.map((listed) => listed.file)).toContain(file)
  await expectSameReplay((await client.readReplay({ file })).replay, text)
}

async function expectHistory({ client, text }: StoredFile): Promise<void> {
  const { runs } = await client.pastRuns({})
  const stored = parseLines(text).toReversed()
  expect(runs).toMatchObject(stored.map(({ title, verdict }) => ({ title, verdict })))
  for (const { at, fingerprint } of runs)
    expect(await client.readReplay({ at })).toMatchObject({ replay: { fingerprint } })
}

async function expectPredictions({ client, text }: StoredFile): Promise<void> {
  type Answers = Record<string, LessonAnswer>
  const listOutcomes = (answers: Answers): boolean[] =>
    Object.values(answers)
      .flatMap(({ said, shown }) => (said === null ? [] : said === shown))
      .sort()
  for (const [lab, stored] of parseEntries<Answers>(text)) {
    // The options appear in their current wording, but a wrong answer stays wrong.
    const { answers, note } = await client.openLab({ lab })
    const asked = listPredictionItems(note.markdown).map((item) => item.text)
    const shown = Object.entries(answers).filter(([question]) => asked.includes(question))
    const { items } = await client.listEarlierWork({ lab })
    const id = items.find(({ kind }) => kind === 'predictions')?.id
    const earlier = id === undefined ? {} : (await client.readEarlierWork({ lab, id })).answers
    expect(listOutcomes({ ...Object.fromEntries(shown), ...earlier })).toEqual(listOutcomes(stored))
  }
}

async function expectResults({ client, text }: StoredFile): Promise<void> {
  for (const stored of parseLines(text)) {
    const { results, earlierResults } = await client.exerciseResults({ lab: stored.lab! })
    expect([...results, ...earlierResults]).toContainEqual(stored)
  }
}

async function expectSolved({ client, text }: StoredFile): Promise<void> {
  for (const [key, solved] of parseEntries<object>(text)) {
    const { summary } = await client.openLab({ lab: key.replace(/@.*/, '') })
    expect(summary.solved).toEqual(expect.arrayContaining(Object.keys(solved)))
  }
}

async function expectStages({ client, text }: StoredFile): Promise<void> {
  for (const [lab, stage] of parseEntries<string>(text)) {
    expect((await client.openLab({ lab })).summary.progress).toBe(stage)
  }
}

async function expectChallengeRecords({ client, text }: StoredFile): Promise<void> {
  for (const { kind, challenge = '', at, stage, bill } of parseLines(text)) {
    const { estimates, results, boardResults } = await client.challengeProgress({ challenge })
    const listed = kind === 'estimate' ? estimates : [...results, ...boardResults]
    expect(listed).toContainEqual(expect.objectContaining({ at, stage, bill }))
  }
}

async function expectDesignSettings({ client, text }: StoredFile): Promise<void> {
  for (const [challenge, stored] of parseEntries<{ answers?: object; mode?: string }>(text)) {
    const { answers, mode } = await client.openBoard({ challenge })
    expect(Object.values(answers)).toEqual(Object.values(stored.answers ?? {}))
    expect(mode).toBe(stored.mode ?? 'board')
  }
}

async function expectCourseRecords({ client, text }: StoredFile): Promise<void> {
  const { courses = [] } = await client.catalogue({})
  const records = parseLines(text)
  const read = courses.flatMap(({ chapters }) => chapters.flatMap((it) => it.readSections))
  for (const { kind, section } of records) if (kind === 'read') expect(read).toContain(section)
  const last = records.findLast(({ kind }) => kind === 'position')
  if (last) expect(courses.map(({ position }) => position?.section)).toContain(last.section)
}

async function expectNotebookFiles({ client, text }: StoredFile): Promise<void> {
  for (const { notebook = '', text: markdown = '' } of parseLines(text)) {
    const { sections } = await client.openNotebook({ notebook })
    const shown = sections.map((section) => `${section.heading}\n${section.markdown}`).join('\n')
    for (const line of markdown.split('\n')) expect(shown).toContain(line.replace(/^#+ /, ''))
  }
}

async function expectNotebookRecords({ client, text }: StoredFile): Promise<void> {
  const { notebooks } = await client.listNotebooks({})
  for (const { kind, notebook = '', name, section, choice } of parseLines(text)) {
    if (kind === 'notebook') {
      expect(notebooks).toContainEqual({ id: notebook, name })
      continue
    }
    const { sections } = await client.openNotebook({ notebook })
    const expected = { id: section, ...(choice && { lab: choice }) }
    expect(sections).toContainEqual(expect.objectContaining(expected))
  }
}

type FileCheck = (file: StoredFile) => Promise<void>

const backup = '(?:backups/[^/]+/)?'
const labFolder = String.raw`([^/@]+)(?:@\d+)?`

/** The first pattern that matches a path applies. */
const checks: readonly (readonly [pattern: string, check: FileCheck])[] = [
  [`${backup}workspace/${labFolder}/variant.txt`, expectOrigin],
  [`${backup}workspace/${labFolder}/(.+\\.ts)`, expectCode],
  [`${backup}answers/${labFolder}/[^/]+/(.+\\.ts)`, expectCode],
  [`${backup}workspace/${labFolder}/(.+\\.ts)\\.start`, expectStartingCode],
  [`${backup}answers/${labFolder}/[^/]+/(.+\\.ts)\\.start`, expectStartingCode],
  ['backups/(passed|delete)-[^/]+/boards/([^/]+)/board.json', expectBoardBackup],
  ['boards/([^/]+)/board.json', expectBoard],
  ['runs/(.+)', expectReplay],
  ['history.jsonl', expectHistory],
  ['answers.json', expectPredictions],
  ['results.jsonl', expectResults],
  ['exercises.json', expectSolved],
  ['progress.json', expectStages],
  ['challenges.jsonl', expectChallengeRecords],
  ['designs.json', expectDesignSettings],
  ['courses.jsonl', expectCourseRecords],
  ['notebook-files.jsonl', expectNotebookFiles],
  ['notebook(?:s|-anchors).jsonl', expectNotebookRecords],
  [
    'notes/(.+).md',
    async ({ client, text, groups: [lab = ''] }) =>
      expect((await client.openLab({ lab })).ownNote).toBe(text),
  ],
  [
    'labs/([^/]+)/(.+)',
    async ({ client, text, groups: [lab = '', file = ''] }) => {
      const { definition, summary } = await client.openLab({ lab })
      expect(definition[file]).toBe(text)
      expect(summary).toMatchObject({ own: true, problem: null })
    },
  ],
  [
    'bin/([^/]+)/(.+)',
    async ({ client, text, groups: [lab = '', file = ''] }) => {
      await client.restoreLab({ lab })
      expect((await client.openLab({ lab })).definition[file]).toBe(text)
      await client.removeLab({ lab })
    },
  ],
  ['boards/([^/]+)/history.json', expectBoardHistory],
  [
    'boards/([^/]+)/(?:code-)?result.json',
    async ({ client, text, groups: [challenge = ''] }) => {
      const { test } = JSON.parse(text)
      const mode = test.board ? 'board' : 'code'
      expect((await client.readOwnTest({ challenge, mode })).test).toEqual({
        ...test,
        platformVersion: expect.any(Number),
      })
    },
  ],
  [
    'cards.jsonl',
    async ({ client, text }) => {
      const { cards } = await client.study({})
      expect(cards.filter(({ run, source }) => run ?? source)).toMatchObject(parseLines(text))
    },
  ],
  [
    'reviews.jsonl',
    async ({ client, text }) => {
      const { cards, reviews: table } = await client.study({})
      const reviews = unpackReviews(table)
      const stored = parseLines(text).map(({ lab, grade, at }) => ({ lab, grade, at }))
      expect(reviews).toMatchObject(stored)
      // Each review has the current wording of its card.
      for (const { question } of reviews) expect(cards.map((it) => it.question)).toContain(question)
    },
  ],
  [
    'guides.jsonl',
    async ({ client, text }) => {
      for (const record of parseLines(text))
        expect((await client.openGuide({ guide: record.guide! })).records).toContainEqual(record)
    },
  ],
  [
    'interviews.jsonl',
    async ({ client, text }) => {
      const stored = parseLines(text)
      const { records } = await client.openInterviews({ challenge: stored[0]!.challenge! })
      expect(records).toMatchObject(stored)
    },
  ],
  [
    'inputs.jsonl',
    async ({ client, text }) => {
      for (const input of parseLines(text))
        expect((await client.listInputs({ lab: input.lab! })).inputs).toContainEqual(input)
    },
  ],
  [
    'marks.jsonl',
    async ({ client, text }) =>
      expect(await client.listMarks({})).toMatchObject({ marks: parseLines(text), notFound: [] }),
  ],
  [
    'preferences.json',
    async ({ client, text }) => {
      // The state of a lab no longer has a revision.
      const stored = JSON.parse(text, (key, value) => (key === 'revision' ? undefined : value))
      expect(await client.readPreferences({})).toMatchObject(stored)
    },
  ],
  [
    'revisions.json',
    async ({ client, text }) => {
      // The revision that the user had selected is now earlier work.
      for (const [lab, { selected }] of parseEntries<{ selected: number }>(text)) {
        const { items } = await client.listEarlierWork({ lab })
        expect(items.map(({ id }) => id)).toContain(`workspace/${lab}@${selected}`)
      }
    },
  ],
]

/** Asserts that the app shows a stored file. Throws if no check knows its kind. */
export async function expectStoredFile(
  client: ApiClient,
  path: string,
  text: string,
): Promise<void> {
  for (const [pattern, check] of checks) {
    const match = new RegExp(`^${pattern}$`).exec(path)
    if (match !== null) return check({ client, path, text, groups: match.slice(1) })
  }
  throw new Error(`No check knows the kind of the stored file ${path}. Add one to this table.`)
}
