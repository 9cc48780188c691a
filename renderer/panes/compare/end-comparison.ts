import { setComparedVariant } from '../../base/store/displayed-code.ts'
import { labStore } from '../../base/store/lab.ts'
import { runComparison } from './comparison-store.ts'

/** Ends the comparison of runs, and the comparison of code, which would start it again. */
export function endComparison(): void {
  if (labStore.get().comparedVariant !== null) setComparedVariant(null)
  runComparison.choose(null)
}
