import type { ResolvedRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { getRunOrigin } from '../../base/store/run-code.ts'
import { createRunRequest } from '../../base/store/run-settings.ts'
import { getNextRunRequest } from '../run-settings/start-and-stop-run.ts'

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

/** A lab's first runs are slow, so they execute while the learner types the first edit. */
export async function prepareFirstEdit(): Promise<void> {
  const request = getNextRunRequest()
  if (request === null) return
  const { lab, scenario } = request
  const editing = { scenario, variant: getRunOrigin(request), file: labStore.get().file }
  await getRpcClient()
    .prepareLab({ lab, editing })
    .catch(() => {})
}
