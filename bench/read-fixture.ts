/**
 * Reads the labs in `fixtures/`. They resemble shipped labs but do not follow their changes, so a
 * result moves only if Orrery does. If you edit one, reset the budgets of its suite.
 */
import path from 'node:path'
import type { LabFiles } from '../app/protocol/run-types.ts'
import { readLabFiles } from '../workers/read-labs.ts'
import { benchmarkRepoRoot } from './measure.ts'

/** A fixture without a `checks.ts` has no checks. */
export function readFixtureLab(id: string): LabFiles {
  const { files } = readLabFiles(path.join(benchmarkRepoRoot, 'bench', 'fixtures'), id)
  return { id, files: { 'checks.ts': 'export default []\n', ...files } }
}
