/**
 * The one store of runs. A run is deterministic, so its result is valid for as long as its
 * specification and the engine stay the same. The store holds the runs that the build has
 * recorded, those that were prepared before the user asked, and those that a judge has executed.
 */

import { stringifyLosslessJson } from '../../analysis/formats/lossless-json.ts'
import { hashText } from '../../analysis/formats/text-hash.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import type { RunDoneReport, RunSpec } from '../../model/protocol/run-types.ts'
import { isRealTimeHost } from '../../model/protocol/run-types.ts'
import type { SqlQueryResult } from '../../model/protocol/sql-query.ts'
import type { Task, TaskDoneReport } from '../../model/protocol/task-types.ts'
import type { TracePart } from '../../model/trace/format.ts'
import { getRunAbortProblem } from '../judging/run-outcome.ts'

/** The reports of a run that was executed earlier. */
export interface RecordedRun {
  readonly trace: readonly TracePart[]
  readonly done: RunDoneReport
  /** The results of the queries behind a lesson's numbers, by their SQL. */
  readonly answers?: ReadonlyMap<string, SqlQueryResult>
}

/** A reader needs the next note and a suggested change, and a learner the run that failed. */
const maxTracedRuns = 4
/** These are enough for the reference solution and several answers. */
const maxTaskResults = 400

const fileHashes = new WeakMap<LabFileMap, string>()

/** Prose cannot affect a run. */
function hashFiles(files: LabFileMap = {}): string {
  if (!fileHashes.has(files)) {
    const code = Object.entries(files).filter(([name]) => !name.endsWith('.md'))
    fileHashes.set(files, hashText(code.map(([name, text]) => name + hashText(text)).join()))
  }
  return fileHashes.get(files)!
}

/** Every setting is part of the key, unless it has the same effect as its absence. */
export function getRunKey({
  lab,
  code = {},
  ...settings
}: Partial<RunSpec> & Pick<RunSpec, 'lab'>): string {
  const given = Object.entries(settings)
    .map(([name, value]) => `${name}=${stringifyLosslessJson(value)}`)
    .filter((setting) => !/^\w+=(undefined|false|\{\}|\[\])$/.test(setting))
  const files = Object.keys(code)
    .sort()
    .map((name) => [name, code[name]])
  return JSON.stringify([
    lab.id,
    hashFiles(lab.files),
    hashFiles(lab.original),
    files,
    given.sort(),
  ])
}

/** Forgets the entry that was used least recently. */
class RecentEntries<Value> {
  readonly #entries = new Map<string, Value>()
  readonly #limit: number

  constructor(limit: number) {
    this.#limit = limit
  }

  get(key: string): Value | undefined {
    const value = this.#entries.get(key)
    if (value !== undefined) this.set(key, value)
    return value
  }

  set(key: string, value: Value): void {
    this.#entries.delete(key)
    this.#entries.set(key, value)
    if (this.#entries.size > this.#limit) this.#entries.delete(this.#entries.keys().next().value!)
  }
}

export class RunStore {
  readonly #runs = new RecentEntries<RecordedRun>(maxTracedRuns)
  readonly #tasks = new RecentEntries<TaskDoneReport>(maxTaskResults)
  readonly #readRecording: (key: string) => RecordedRun | null

  constructor(readRecording: (key: string) => RecordedRun | null) {
    this.#readRecording = readRecording
  }

  /** `isRecording` means that no process has executed the run yet. */
  findRun(spec: RunSpec): { run: RecordedRun; isRecording: boolean } | null {
    if (spec.steps || spec.live || isRealTimeHost(spec.host)) return null
    const key = getRunKey(spec)
    const kept = this.#runs.get(key)
    const run = kept ?? this.#readRecording(key)
    return run && { run, isRecording: kept === undefined }
  }

  /** An aborted run is not kept, because its cause can be the state of a process. */
  keepRun(spec: RunSpec, run: RecordedRun): void {
    if (getRunAbortProblem(run.done.result) === null) this.#runs.set(getRunKey(spec), run)
  }

  findTask(task: Task): TaskDoneReport | undefined {
    return this.#tasks.get(getRunKey(task))
  }

  keepTask(task: Task, report: TaskDoneReport): void {
    if (report.error === null) this.#tasks.set(getRunKey(task), report)
  }
}
