/** Helpers for the tests that check what lab code can reach outside its run. */
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'

/** A temporary folder with one marker file. Lab code must not read the file or add another. */
export class MarkerFolder {
  readonly path = mkdtempSync(path.join(tmpdir(), 'orrery-marker-'))
  readonly file = path.join(this.path, 'marker.txt')
  readonly text = 'contents of the marker file'

  constructor() {
    // When the tests run as root, the server runs as another user, who must have access too.
    chmodSync(this.path, 0o777)
    writeFileSync(this.file, this.text, { mode: 0o644 })
  }

  /** Returns the names of the files that were created next to the marker file. */
  added(): string[] {
    return readdirSync(this.path).filter((name) => name !== path.basename(this.file))
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true })
  }
}

/** Runs a lab and returns the result and the log lines. */
export async function runWithLog(
  supervisor: Supervisor,
  spec: RunSpec,
): Promise<{ done: RunDoneReport; logged: string[] }> {
  const { done, trace } = await runWithTrace(supervisor, spec)
  return { done, logged: listLogLines(trace) }
}
