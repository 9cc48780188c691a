/**
 * A lab that needs a PostgreSQL server keeps the runs of its lesson and notes in `recordings.br`,
 * so that it can be read on a computer where neither the app nor the build can execute them.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { RecordedRun } from '../../app/simulation/supervisor/supervisor.ts'
import { copyArrays, findServerVersion, getRecordedRunName } from './recorded-runs.ts'

/** The keys come from `getRecordedRunName`. */
export type Recordings = Map<string, RecordedRun>

const getFile = (labsFolder: string, lab: string): string =>
  path.join(labsFolder, lab, 'recordings.br')

export function readRecordings(labsFolder: string, lab: string): Recordings {
  try {
    return deserialize(brotliDecompressSync(readFileSync(getFile(labsFolder, lab))))
  } catch {
    return new Map()
  }
}

export function writeRecordings(labsFolder: string, lab: string, runs: Recordings): void {
  writeFileSync(getFile(labsFolder, lab), brotliCompressSync(serialize(runs)))
}

/** Returns null if the run was not recorded or if this computer can execute it. */
export function findShippedRun(
  labsFolder: string,
  spec: RunSpec,
  bundledPostgres?: string,
): RecordedRun | null {
  const { id } = spec.lab
  if (!existsSync(getFile(labsFolder, id)) || findServerVersion(bundledPostgres)) return null
  const run = readRecordings(labsFolder, id).get(getRecordedRunName(spec))
  return run === undefined ? null : copyArrays(run)
}
