/** Detects service code that needs a new PostgreSQL server for each run. */
import type { RunParts } from '../../../app/runtime/run-inputs.ts'

/** Numbers that go on from run to run on a server whose tables are only filled anew. */
const numbers = /\btxid_|\bpg_(?:current_(?:xact|snapshot)|xact)|\b(?:xmin|xmax|cmin|cmax)\b/i

/** Whether code asks for the numbers that a server gives to its transactions. */
export const seesNumbers = ({ services }: RunParts): boolean =>
  Object.values(services).some(({ code }) => numbers.test(code))
