/** Comparing code: one text of two variants, and the runs of both. */
import { useEffect } from 'react'
import { comparison } from '../compare/comparison-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { compareWith, type LabState, labStore, showFile } from '../store/lab.ts'
import { differingFiles, oppositeOf } from '../store/variant-files.ts'

/** Compares the shown code with its opposite, in a file that differs; or ends the comparison. */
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

/** Whether the shown file is compared: what a lab is made of is the same in all variants. */
export const isCompared = ({ against, file, contents }: LabState): boolean =>
  against !== null && contents !== null && !(file in contents.definition)

/** As long as code is compared, the shown run is with that of the other variant. */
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
