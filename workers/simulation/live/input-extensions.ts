/** Extensions are installed before a run, but its inputs can create some that the code does not. */
import type { RunSpec } from '../../../app/model/protocol/run-types.ts'
import {
  allPgExtensionBundles,
  findPgExtensionBundles,
} from '../../../app/simulation/postgres/sql/supported-extensions.ts'
import type { DatabasePlan } from '../../../app/simulation/session/realm-api.ts'

/** The statements of outside clients are not known in advance, so their runs get every bundle. */
export function addInputExtensions(spec: RunSpec, plan: DatabasePlan): DatabasePlan {
  if (spec.live ?? spec.liveRecording) return { ...plan, extensions: allPgExtensionBundles }
  const sent = (spec.inputs ?? []).flatMap(({ sql = '' }) => findPgExtensionBundles(sql))
  return { ...plan, extensions: [...new Set([...plan.extensions, ...sent])].sort() }
}
