/** Stores the estimates and results of design challenges in `challenges.jsonl`. */
import path from 'node:path'
import type { ApiResult } from '../../app/contract/api.ts'
import type { CapacityEstimate, ChallengeRecord } from '../../app/contract/challenges.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { entryTypes } from './entry-types.ts'
import type { NotifyUser } from './json-file.ts'
import { JsonLinesFile } from './jsonl-file.ts'

export class ChallengeRecordStore {
  readonly #lines: JsonLinesFile<ChallengeRecord>

  constructor(folder: string, writer: AtomicWriter, notify?: NotifyUser) {
    const entry = entryTypes['challenges.jsonl']
    this.#lines = new JsonLinesFile(path.join(folder, 'challenges.jsonl'), entry, writer, notify)
  }

  /** Each stage keeps its latest estimate, and its latest pass and failure in each mode. */
  save(record: ChallengeRecord): Promise<void> {
    return this.#lines.add(record)
  }

  /** Returns undefined if there is none or the file cannot be read. */
  findEstimate(key: { challenge: string; stage: number }): CapacityEstimate | undefined {
    const record = { ...key, kind: 'estimate' } as ChallengeRecord
    const found = this.#lines.find(entryTypes['challenges.jsonl'].getKey!(record))
    return found?.kind === 'estimate' ? found : undefined
  }

  read(challenge: string): ApiResult<'challengeProgress'> {
    return this.readAll([challenge])[0]!
  }

  readAll(challenges: readonly string[]): ApiResult<'challengeProgress'>[] {
    const all = this.#lines.all().sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
    return challenges.map((id) => summarize(all.filter(({ challenge }) => challenge === id)))
  }
}

function summarize(records: readonly ChallengeRecord[]): ApiResult<'challengeProgress'> {
  const all = records.filter((record) => record.kind === 'result')
  const results = all.filter(({ board }) => board === undefined)
  const boardResults = all.filter(({ board }) => board !== undefined)
  const findHighest = (judged: typeof all) =>
    Math.max(0, ...judged.map(({ passed, stage }) => (passed ? stage : 0)))
  return {
    passedStages: findHighest(all),
    passedByMode: { board: findHighest(boardResults), code: findHighest(results) },
    estimates: records.filter((record) => record.kind === 'estimate'),
    results,
    boardResults,
  }
}
