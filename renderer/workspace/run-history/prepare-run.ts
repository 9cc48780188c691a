import type { ResolvedRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { createRunRequest } from '../../base/store/run-settings.ts'

/** Executes a run before the learner asks for it. A failure is left to the real request. */
export async function prepareRun(
  lab: string,
  run: ResolvedRunReference,
  code?: Readonly<Record<string, string>>,
): Promise<void> {
  const settings = { ...run, faults: [], withoutScenarioFaults: false }
  await getRpcClient()
    .prepareRun({ ...createRunRequest(lab, run.variant, settings), ...(code && { code }) })
    .catch(() => {})
}

/** Gets a process, the libraries, and the databases ready for the runs of a lab. */
export async function prepareLab(lab: string): Promise<void> {
  await getRpcClient()
    .prepareLab({ lab })
    .catch(() => {})
}
