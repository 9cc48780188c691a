/**
 * Verifies that SIGKILL during typing loses no acknowledged write and that the next start is clean.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { acquireInstanceLock } from '../../main/instance-lock.ts'
import { CustomLabStore } from '../../main/labs/custom-labs.ts'
import { AtomicWriter } from '../../main/storage/atomic-writer.ts'
import { StudyStore } from '../../main/storage/flashcard-store.ts'
import { ReplayStore } from '../../main/storage/replays.ts'
import { RunHistoryStore } from '../../main/storage/run-history.ts'
import { UserFiles } from '../../main/storage/user-files.ts'
import { type BundledProgram, bundleTestProgram } from '../fixtures/bundle-program.ts'
import { FakeWriterClock } from '../fixtures/fake-writer-clock.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { isDeepTestRun } from '../support/test-scope.ts'

let typist: BundledProgram
let folder: string
beforeAll(async () => {
  typist = await bundleTestProgram('tests/fixtures/typist.ts')
})
afterAll(() => typist.remove())
beforeEach(() => {
  folder = createTestFolder('orrery-kill-')
})

/** The highest acknowledged write number of each file at the time of the kill. */
interface KillResult {
  readonly acknowledged: ReadonlyMap<string, number>
  readonly hasStarted: boolean
}

function killAfter(acknowledgements: number): Promise<KillResult> {
  const child: ChildProcess = spawn(process.execPath, [typist.file, folder], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  return new Promise((resolve, reject) => {
    let output = ''
    child.stdout?.on('data', (bytes) => {
      output += bytes
      if (child.killed || output.split('\n').length - 2 < acknowledgements) return
      child.kill('SIGKILL')
    })
    child.once('error', reject)
    child.once('close', (_, signal) => {
      if (signal !== 'SIGKILL') return reject(new Error(`the typist ended by itself: ${signal}`))
      const lines = output.split('\n').slice(0, -1)
      const acknowledged = new Map<string, number>()
      for (const line of lines.slice(1)) {
        const [file, n] = line.split(' ') as [string, string]
        acknowledged.set(file, Math.max(Number(n), acknowledged.get(file) ?? 0))
      }
      resolve({ acknowledged, hasStarted: lines[0] === 'typing' })
    })
  })
}

/** Asserts that a text is complete and returns its write number. */
function parseCompleteText(text: string): number {
  const [first, padding, last] = text.split(' ')
  expect([padding?.length, last]).toEqual([19_000, first])
  return Number(first)
}

/** Returns the highest number, or an empty list if there is none. */
const last = (numbers: readonly number[]): readonly number[] =>
  numbers.length === 0 ? [] : [Math.max(...numbers)]

/** Opens the data folder as the app does and reads everything back. */
async function read(): Promise<ReadonlyMap<string, number>> {
  const lock = await acquireInstanceLock(folder)
  if (!lock.held) throw new Error('the lock outlived its process')
  const notices: unknown[] = []
  const files = new UserFiles(folder, (_, payload) => void notices.push(payload))
  const study = new StudyStore(folder)
  const customLabs = new CustomLabStore(folder)
  const { replays, unread } = await new ReplayStore(folder).list()
  const note = await files.note('outbox')
  const labs = listFolders('labs')
  const edited = readText('labs/my-outbox/lab.ts')
  const found: Readonly<Record<string, readonly number[]>> = {
    'preferences.json': last([Number(files.preferences.read().n ?? 0)]),
    'notes/outbox.md': note === '' ? [] : [parseCompleteText(note)],
    'reviews.jsonl': last(study.reviews.all().map(({ question }) => Number(question))),
    'cards.jsonl': study.cards.all().map(({ answer }) => parseCompleteText(answer)),
    'results.jsonl': last(study.results.all().map(({ seeds }) => seeds)),
    'history.jsonl': last(new RunHistoryStore(folder).list().map(({ title }) => Number(title))),
    'runs/': last(replays.map(({ seed }) => seed)),
    // The count excludes the lab that is being edited.
    'labs/': last([labs.length - 1]),
    'labs/my-outbox/lab.ts': / /.test(edited) ? [parseCompleteText(edited)] : [],
    ...Object.fromEntries(
      Object.entries(await files.edits('outbox')).map(([name, text]) => [
        name,
        [parseCompleteText(text)],
      ]),
    ),
  }
  expect([notices, unread]).toEqual([[], []])
  for (const lab of labs) {
    expect([customLabs.has(lab), readText(`labs/${lab}/services/order.ts`).length]).toEqual([
      true,
      19_000,
    ])
  }
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    expect(file).not.toContain('writing')
    if (file.endsWith('.jsonl')) for (const line of readLines(file)) JSON.parse(line)
    else if (file.endsWith('.json')) JSON.parse(readText(file))
  }
  lock.release()
  return new Map(
    Object.entries(found).flatMap(([name, [n]]) => (n === undefined ? [] : [[name, n]])),
  )
}

const readText = (file: string) => readFileSync(path.join(folder, file), 'utf8')
const readLines = (file: string) => readText(file).split('\n').filter(Boolean)
const listFolders = (name: string) =>
  existsSync(path.join(folder, name)) ? readdirSync(path.join(folder, name)) : []

const kills = Number(process.env.ORRERY_KILLS ?? (isDeepTestRun ? 1_000 : 20))

test(
  `loses no acknowledged write in ${kills} kills at twenty times typing speed`,
  async () => {
    let acknowledgements = 0
    const kinds = new Set<string>()
    for (let i = 0; i < kills; i++) {
      // The kill points range from immediately after startup to the middle of many writes.
      const { acknowledged, hasStarted } = await killAfter((i * 37) % 120)
      expect(hasStarted).toBe(true)
      const found = await read()
      for (const [file, n] of acknowledged) {
        expect(found.get(file), `${file} after kill ${i}`).toBeGreaterThanOrEqual(n)
      }
      for (const file of acknowledged.keys()) kinds.add(file)
      acknowledgements += [...acknowledged.values()].length
      for (const name of readdirSync(folder)) rmSync(path.join(folder, name), { recursive: true })
    }
    expect(acknowledgements).toBeGreaterThan(kills)
    // Some kinds of file are first written only after a while.
    expect(kinds.size).toBe(12)
  },
  119_000 + kills * 2_000,
)

// The clock is manual because the time that the disk needs depends on the machine.
test('saves an edit every 500 ms during continuous typing', async () => {
  const clock = new FakeWriterClock()
  const files = new UserFiles(folder, () => {}, new AtomicWriter(clock))
  for (let n = 1; n <= 200; n++) {
    const saved = files.saveEdit('outbox', 'a.ts', `${n}`)
    clock.advance(10)
    if (n % 50 !== 0) continue
    // If typing postponed the write any further, this would never resolve.
    await saved
    expect(readText('workspace/outbox/a.ts')).toBe(`${n}`)
  }
})

test('stores the last of many rapid saves', async () => {
  const files = new UserFiles(folder, () => {})
  const saves = Array.from({ length: 100 }, (_, i) => files.saveEdit('outbox', 'a.ts', `${i}`))
  await files.flush()
  await Promise.all(saves)
  expect(readFileSync(path.join(folder, 'workspace/outbox/a.ts'), 'utf8')).toBe('99')
})
