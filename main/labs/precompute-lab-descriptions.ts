/**
 * A build step that precomputes the description of every shipped lab. Otherwise, the first launch
 * would compile all labs while the user is opening one. The descriptions of unchanged labs are
 * kept from the previous build. It also records the run that the first window shows.
 */

import { chmodSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { demoLab, demoRun } from '../../app/content/lesson/opening-runs.ts'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import { getRunKey } from '../../app/simulation/supervisor/run-store.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { LabRepository } from './lab-repository.ts'
import { readRecordedRun, recordRun } from './recorded-runs.ts'

const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
const supervisor = createSupervisor({
  // No run follows, so the lab process does not need to warm up.
  fork: createLabProcessForker(paths.labProcess, 'cold'),
  spares: 0,
  clock: systemClock,
})
const catalogue = new LabRepository(paths.patterns, paths.descriptions, (lab) =>
  supervisor.describe(lab),
)
const { labs } = await catalogue.listLabs()
catalogue.pruneDescriptions(labs)
// A lab with an error is skipped. The app reports the error when it lists the lab.
for (const lab of labs) await catalogue.description(lab)
await catalogue.flush()
const demo = catalogue.shipped(demoLab)
const spec = demo && { lab: demo.files, ...demoRun, history: true }
if (spec && readRecordedRun(paths.recordedRuns, getRunKey(spec)) === null)
  await recordRun(supervisor, paths.recordedRuns, spec)
supervisor.close()
// User files are private, but this file must be readable by users other than the installer.
chmodSync(paths.descriptions, 0o644)
