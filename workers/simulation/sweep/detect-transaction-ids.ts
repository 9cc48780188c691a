/** Detects service code that could notice how many transaction IDs a replica uses. */
import { getLearnerCode } from '../../../app/model/protocol/compiled-module.ts'
import type { RunInputs } from '../../../app/simulation/session/run-inputs.ts'

const transactionIdPattern =
  /\btxid_|\bpg_(?:current_(?:xact|snapshot)|xact)|\b(?:xmin|xmax|cmin|cmax)\b/i

/** Whether any service's code reads transaction IDs. */
export const readsTransactionIds = ({ services }: RunInputs): boolean =>
  Object.values(services).some((module) => transactionIdPattern.test(getLearnerCode(module)))
