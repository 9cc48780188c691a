/**
 * Stores the runs that the build executes in advance. A run is deterministic, so its reports are
 * valid for as long as its specification and the workers stay the same. The name of a file is the
 * hash of the specification, and the build removes the folder when the workers change.
 */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'
import { stringifyLosslessJson } from '../../app/formats/lossless-json.ts'
import type { RunSpec } from '../../app/protocol/run-types.ts'
import type { RecordedRun, Supervisor } from '../../app/supervisor/supervisor.ts'
import type { TracePart } from '../../app/trace/format.ts'
import { hashLabCode } from './lab-repository.ts'

/** Every setting is part of the name, unless it has the same effect as its absence. */
export function getRecordedRunName({ lab, ...settings }: RunSpec): string {
  const given = Object.entries(settings)
    .map(([name, value]) => `${name}=${stringifyLosslessJson(value)}`)
    .filter((setting) => !/^\w+=(undefined|false|\{\}|\[\])$/.test(setting))
  const inputs = JSON.stringify([hashLabCode(lab), lab.simulation, given.sort()])
  return `${createHash('sha256').update(inputs).digest('hex')}.bin`
}

/** Returns null if the run was not recorded or its file is damaged. */
export function readRecordedRun(folder: string, spec: RunSpec): RecordedRun | null {
  try {
    const bytes = gunzipSync(readFileSync(path.join(folder, getRecordedRunName(spec))))
    return deserialize(bytes) as RecordedRun
  } catch {
    return null
  }
}

/** Executes a run, and stores it unless it has an error. */
export async function recordRun(
  supervisor: Supervisor,
  folder: string,
  spec: RunSpec,
): Promise<void> {
  const trace: TracePart[] = []
  const done = await supervisor.run(spec, (report) => {
    if (report.type === 'trace') trace.push(report)
  }).done
  if (done.result.error !== null) return
  const file = path.join(folder, getRecordedRunName(spec))
  mkdirSync(folder, { recursive: true })
  writeFileSync(`${file}.tmp`, gzipSync(serialize({ trace, done } satisfies RecordedRun)))
  renameSync(`${file}.tmp`, file)
}
