/** Resolves the databases that a sweep's `services` names, such as `database/order`. */

import type { RunProblem } from '../../../model/protocol/run-types.ts'
import type { SweepSpec } from '../../../model/protocol/sweep-types.ts'
import {
  databaseTargetPrefix,
  parseDatabaseTarget,
} from '../../../model/trace/fault-target-names.ts'
import type { Simulation } from '../../engine/simulation.ts'

type Selection = Pick<SweepSpec, 'services'>

/** As in a fault, a database can also be named after a service that uses it. */
function resolveDatabases(target: string, { recorder }: Simulation): string[] {
  const name = parseDatabaseTarget(target)
  return recorder.lanes.flatMap(({ database, service }) =>
    database && (database === name || service === name) ? [database] : [],
  )
}

export const listSelectedDatabases = ({ services = [] }: Selection, sim: Simulation): string[] =>
  services.flatMap((target) => resolveDatabases(target, sim))

/** The databases can depend on the knobs, so only a run shows which ones exist. */
export function findUnknownDatabase(
  { services = [] }: Selection,
  sim: Simulation,
): RunProblem | null {
  const unknown = services.find(
    (target) => parseDatabaseTarget(target) !== null && resolveDatabases(target, sim).length === 0,
  )
  if (unknown === undefined) return null
  const names = new Set(sim.recorder.lanes.flatMap(({ database }) => database ?? []))
  const known = [...names].map((name) => databaseTargetPrefix + name).join(', ') || 'none'
  return { code: 'lab', message: `Unknown database "${unknown}". This run uses: ${known}.` }
}
