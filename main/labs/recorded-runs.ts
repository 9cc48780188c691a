/**
 * The files of the runs that the build executes in advance. The name of a file is the hash of its
 * key in the store of runs, and the build removes the folder when the workers change.
 */

import { hash } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { SqlQueryResult } from '../../app/model/protocol/sql-query.ts'
import { captureRun } from '../../app/simulation/supervisor/capture-run.ts'
import type { RecordedRun } from '../../app/simulation/supervisor/run-store.ts'
import { getRunKey } from '../../app/simulation/supervisor/run-store.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'

export const getRecordingName = (key: string): string => `${hash('sha256', key)}.bin`

/** Returns null if the run was not recorded or its file is damaged. */
export function readRecordedRun(folder: string, key: string): RecordedRun | null {
  const file = path.join(folder, getRecordingName(key))
  try {
    return copyArrays(deserialize(gunzipSync(readFileSync(file))))
  } catch {
    return null
  }
}

/** The arrays are views of the whole file, which Electron would send with each of them. */
function copyArrays({ trace, done, ...run }: RecordedRun): RecordedRun {
  return {
    ...run,
    trace: trace.map((part) => ({
      ...part,
      columns: new Uint8Array(part.columns),
      payloads: part.payloads.map(({ at, bytes }) => ({ at, bytes: new Uint8Array(bytes) })),
    })),
    done: { ...done, messages: new Uint8Array(done.messages ?? []) },
  }
}

/** Executes a run and its queries. Returns null if the run has an error. */
async function runWithQueries(
  supervisor: Supervisor,
  spec: RunSpec,
  queries: readonly string[],
): Promise<RecordedRun | null> {
  const { trace, done } = await captureRun(supervisor, spec).done
  if (done.result.error !== null) return null
  const answers = new Map<string, SqlQueryResult>()
  for (const sql of new Set(queries)) {
    const answer = await supervisor.query(done.run, spec, { service: null, at: null, sql, rows: 2 })
    if (answer.problem === null && answer.rows.length === 1) answers.set(sql, answer)
  }
  return { trace, done, answers }
}

/** Executes a run and stores it. It stores nothing if the run has an error. */
export async function recordRun(
  supervisor: Supervisor,
  folder: string,
  spec: RunSpec,
  queries: readonly string[] = [],
): Promise<void> {
  const run = await runWithQueries(supervisor, spec, queries)
  if (run === null) return
  const file = path.join(folder, getRecordingName(getRunKey(spec)))
  mkdirSync(folder, { recursive: true })
  writeFileSync(`${file}.tmp`, gzipSync(serialize(run)))
  renameSync(`${file}.tmp`, file)
}
