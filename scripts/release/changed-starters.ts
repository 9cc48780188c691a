/** Finds the released exercises that a lab has removed, or whose starting code it has changed. */
import path from 'node:path'
import { isSameCode } from '../../app/content/rebase/normalize-code.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { resolveStartingCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { createSupervisor, type Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { readLabArchive } from '../../workers/lab-archive.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { withCommittedFiles } from './committed-files.ts'
import { listReleasedRevisions, readReleases } from './release-manifest.ts'

async function readStarters(
  supervisor: Supervisor,
  lab: LabFiles,
): Promise<Map<string, LabFileMap>> {
  const { lab: description, error } = await supervisor.describe(lab)
  if (description === null) throw new Error(`Could not load ${lab.id}: ${error?.message}`)
  return new Map(
    description.exercises.map((spec) => [spec.id, resolveStartingCode(lab.files, spec).files]),
  )
}

/** Returns the IDs of the exercises. Comments, formatting, and added files do not count. */
export async function compareStarters(
  supervisor: Supervisor,
  released: LabFiles,
  current: LabFiles,
): Promise<string[]> {
  const before = await readStarters(supervisor, released)
  const after = await readStarters(supervisor, current)
  const hasChanged = (id: string): boolean =>
    Object.entries(before.get(id)!).some(([file, text]) => !isSameCode(after.get(id)?.[file], text))
  return [...before.keys()].filter(hasChanged)
}

/** Returns nothing for a lab that is unreleased or already archived. The workers must be built. */
export async function listChangedStarters(root: string, id: string): Promise<string[]> {
  const patterns = path.join(root, 'patterns')
  const latest = listReleasedRevisions(readReleases(patterns), id).at(-1)
  if (latest === undefined || latest.revision <= readLabArchive(patterns, id).length) return []
  const released = await withCommittedFiles(
    root,
    latest.release.commit,
    [`patterns/${id}`],
    (folder) => readLabFiles(path.join(folder, 'patterns'), id),
  )
  const fork = createLabProcessForker(path.join(root, 'out/workers/lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0, keep: 1 })
  try {
    return await compareStarters(supervisor, released, readLabFiles(patterns, id))
  } finally {
    supervisor.close()
  }
}
