/**
 * A build step that records the run of each lesson's first figure, so that opening a lab does not
 * wait for a simulation. The runs of unchanged labs are kept from the previous build.
 */
import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { listOpeningRuns } from '../../app/note/opening-runs.ts'
import { createSupervisor } from '../../app/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { LabRepository } from './lab-repository.ts'
import { getRecordedRunName, recordRun } from './recorded-runs.ts'

const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
const folder = paths.recordedRuns
// A run on a PostgreSQL server depends on the user's computer. These variables hide every server,
// so such a run fails here and is not recorded.
Object.assign(process.env, {
  ORRERY_POSTGRES: '',
  ORRERY_SYSTEM_POSTGRES: '0',
  XDG_CACHE_HOME: folder,
  HOME: folder,
})
const fork = createLabProcessForker(paths.labProcess, 'cold')
const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0 })
const catalogue = new LabRepository(paths.patterns, paths.descriptions, (lab) =>
  supervisor.describe(lab),
)
mkdirSync(folder, { recursive: true })
const outdated = new Set(readdirSync(folder))
for (const lab of (await catalogue.listLabs()).labs) {
  const description = catalogue.getCachedDescription(lab)
  for (const run of description ? listOpeningRuns(lab.note.markdown, description) : []) {
    const spec = { lab: lab.files, ...run, history: true }
    if (!outdated.delete(getRecordedRunName(spec))) await recordRun(supervisor, folder, spec)
  }
}
for (const name of outdated) rmSync(path.join(folder, name), { recursive: true })
supervisor.close()
