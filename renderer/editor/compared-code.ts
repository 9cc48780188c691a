/** Compares the code and the runs of two variants. */
import { useEffect } from 'react'
import { comparison } from '../compare/comparison-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { compareWith, type LabState, labStore, showFile } from '../store/lab.ts'
import { differingFiles, oppositeOf } from '../store/variant-files.ts'

/**
 * Starts or ends a comparison with the opposite variant. If the current file is identical in both,
 * switches to one that differs.
 */
export function toggleComparison(): void {
  const { contents, variant, against, edits, file } = labStore.get()
  if (!contents) return
  if (against !== null) {
    compareWith(null)
    return
  }
  const other = oppositeOf(contents, variant)
  const [first, ...more] = differingFiles(contents, edits, other, variant)
  if (first !== undefined && first !== file && !more.includes(file)) showFile(first)
  compareWith(other)
}

/** Definition files are never compared, because they are the same in all variants. */
export const isCompared = ({ against, file, contents }: LabState): boolean =>
  against !== null && contents !== null && !(file in contents.definition)

/** While code is being compared, also compares the current run with the other variant's run. */
export function useRunsOf({ variant, against }: LabState): void {
  const shown = useRun(({ spec }) => spec?.variant)
  useEffect(() => {
    if (against === null) return
    const stop = comparison.follow()
    comparison.choose({ kind: 'variant', variant: shown === against ? variant : against })
    return () => {
      comparison.choose(null)
      stop()
    }
  }, [variant, against, shown])
}
