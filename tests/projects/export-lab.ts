import { createProject } from '../../app/content/project/create-project.ts'
import type { ExportedProject } from '../../app/model/protocol/exported-project.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readProjectTemplate } from '../../workers/project-folder.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

/** Returns a function that exports a shipped lab. Its calls share one lab process. */
export function useLabExport(): (
  id: string,
  settings?: Partial<RunSpec>,
) => Promise<ExportedProject> {
  return async (id, settings) => {
    const lab = readLabFiles(labsFolder, id)
    const { id: scenario, seed } = (await supervisor.describe(lab)).lab!.scenarios[0]!
    const spec = { lab, variant: 'pattern', scenario, seed, knobs: {}, ...settings }
    return createProject(supervisor, spec, readProjectTemplate(labsFolder))
  }
}
