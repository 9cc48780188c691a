/** Compares the code and the runs of two variants. */
import { useEffect } from 'react'
import { setComparedVariant, showLabFile } from '../../base/store/displayed-code.ts'
import { type LabState, labStore } from '../../base/store/lab.ts'
import { getDefaultComparisonVariant, listDifferingFiles } from '../../base/store/variant-files.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { runComparison } from '../compare/comparison-store.ts'

/**
 * Starts or ends a comparison with the opposite variant. If the current file is identical in both,
 * switches to one that differs.
 */
export function toggleCodeComparison(): void {
  const { contents, variant, comparedVariant, edits, file } = labStore.get()
  if (!contents) return
  if (comparedVariant !== null) {
    setComparedVariant(null)
    return
  }
  const other = getDefaultComparisonVariant(contents, variant)
  const [first, ...more] = listDifferingFiles(contents, edits, other, variant)
  // The comparison starts first, because the file may be a module that only `other` has.
  setComparedVariant(other)
  if (first !== undefined && first !== file && !more.includes(file)) showLabFile(first)
}

/** Definition files are never compared, because they are the same in all variants. */
export const isFileCompared = ({ comparedVariant, file, contents }: LabState): boolean =>
  comparedVariant !== null && contents !== null && !(file in contents.definition)

/** While code is being compared, also compares the current run with the other variant's run. */
export function useVariantRunComparison({ variant, comparedVariant }: LabState): void {
  const shown = useRun(({ spec }) => spec?.variant)
  useEffect(() => {
    if (comparedVariant === null) return
    const stop = runComparison.follow()
    runComparison.choose({
      kind: 'variant',
      variant: shown === comparedVariant ? variant : comparedVariant,
    })
    return () => {
      runComparison.choose(null)
      stop()
    }
  }, [variant, comparedVariant, shown])
}
