/**
 * A build step that records the runs of the course notes and of each lesson's first figure, so that
 * reading does not wait for a simulation. The runs of unchanged labs are kept from the last build.
 */

import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { demoLab, demoRun } from '../../app/content/lesson/opening-runs.ts'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { getRunKey } from '../../app/simulation/supervisor/run-store.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { LabRepository } from './lab-repository.ts'
import { listReadingRuns } from './list-reading-runs.ts'
import { getRecordingName, recordRun } from './recorded-runs.ts'

const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
const folder = paths.recordedRuns
const supervisor = createSupervisor({
  fork: createLabProcessForker(paths.labProcess, 'cold'),
  clock: systemClock,
  spares: 0,
})
const catalogue = new LabRepository(paths.patterns, paths.descriptions, (lab) =>
  supervisor.describe(lab),
)
mkdirSync(folder, { recursive: true })
const outdated = new Set(readdirSync(folder))
const seen = new Set<string>()

async function record(spec: RunSpec, queries: readonly string[] = []): Promise<void> {
  const name = getRecordingName(getRunKey(spec))
  if (seen.has(name)) return
  seen.add(name)
  if (outdated.delete(name)) return
  await recordRun(supervisor, folder, spec, queries)
}

for (const lab of (await catalogue.listLabs()).labs) {
  const description = catalogue.getCachedDescription(lab)
  if (description === null) continue
  const runs = listReadingRuns(lab.files, lab.note, description, catalogue.courseChapters)
  for (const { spec, queries } of runs.inLesson.slice(0, 1)) await record(spec, queries)
  for (const { spec } of runs.inNotes) await record(spec)
  if (lab.id === demoLab) await record({ lab: lab.files, ...demoRun, history: true })
}
for (const name of outdated) rmSync(path.join(folder, name), { recursive: true, force: true })
supervisor.close()
