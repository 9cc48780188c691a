/** Opens the data that an earlier release wrote with the current code. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import type {
  ApiEventPayload,
  ApiMethodName,
  ApiParams,
  ApiResult,
} from '../../app/contract/api.ts'
import type { RunResult } from '../../app/protocol/run-types.ts'
import { startBackend } from '../../main/start-backend.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { runOrreryCli } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'

/** The text of each file, by its path in a data folder. */
export type DataFiles = Readonly<Record<string, string>>

/** The samples in the folder that is named after a release's commit. */
export class ReleaseSamples {
  readonly stored: DataFiles
  readonly exported: DataFiles
  readonly #folder: string

  constructor(commit: string) {
    this.#folder = path.join(repositoryRoot, 'tests/compatibility', commit)
    this.stored = JSON.parse(this.read('data-folder.json'))
    this.exported = JSON.parse(this.read('export.json')).files
  }

  read(name: string): string {
    return readFileSync(path.join(this.#folder, name), 'utf8')
  }

  /** Parses a JSON Lines file of the data folder. */
  parseLines(file: string): Record<string, unknown>[] {
    return this.stored[file]!.trim()
      .split('\n')
      .map((line) => JSON.parse(line))
  }

  /** Repeats a replay on the command line, which exits with code 0 if the run is identical. */
  async replay(name: string): Promise<{ code: number; reason: string | null }> {
    const file = path.join(this.#folder, `${name}.orrery`)
    const { code, out } = await runOrreryCli('replay', file, '--json')
    return { code, reason: JSON.parse(out).reason }
  }
}

/** Writes the files to a new temporary folder, which the caller must remove. */
export function writeDataFolder(files: DataFiles): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-released-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.join(folder, path.dirname(name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
  return folder
}

/** Asserts that a folder contains the files unchanged. The cache may be regenerated. */
export function expectFolderToContain(folder: string, files: DataFiles): void {
  for (const [name, text] of Object.entries(files)) {
    if (name.startsWith('cache/')) continue
    expect(readFileSync(path.join(folder, name), 'utf8'), name).toBe(text)
  }
}

/** Starts the main process on a copy of the files, and removes both when the test ends. */
export function openDataFolder(
  files: DataFiles,
  patternsFolder = path.join(repositoryRoot, 'patterns'),
) {
  const dataFolder = writeDataFolder(files)
  const app = startBackend({
    version: '0.0.0',
    host: 'node',
    dataFolder,
    patternsFolder,
    fork: createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold'),
  })
  onTestFinished(async () => {
    await app.close()
    rmSync(dataFolder, { recursive: true, force: true })
  })
  const notices: unknown[] = []
  const finishedRuns: ApiEventPayload<'done'>[] = []
  const session = app.host.connect((event, payload) => {
    if (event === 'notice') notices.push(payload)
    if (event === 'done') finishedRuns.push(payload as ApiEventPayload<'done'>)
  })
  async function call<M extends ApiMethodName>(
    method: M,
    params: ApiParams<M>,
  ): Promise<ApiResult<M>> {
    const response = await session.call(method, params)
    if ('failure' in response) throw new Error(`${method}: ${response.failure.message}`)
    return response.result as ApiResult<M>
  }
  /** Starts a run and waits for its result. */
  async function runToEnd(request: ApiParams<'startRun'>): Promise<RunResult> {
    const { run } = await call('startRun', request)
    const findReport = () => finishedRuns.find((report) => report.run === run)
    return (await vi.waitUntil(findReport, { timeout: 120_000 })).result
  }
  return { app, call, runToEnd, dataFolder, notices }
}
