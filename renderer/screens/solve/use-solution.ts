import { useEffect, useState } from 'react'
import type { ApiResult } from '../../../app/contract/api.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'

export interface LoadedSolution extends ApiResult<'exerciseSolution'> {
  /** The reason why the solution could not be loaded. */
  readonly problem?: string
}

/** Loads the reference solution of an exercise. Returns null until it has arrived. */
export function useSolution(lab: string, exercise: string): LoadedSolution | null {
  const [loaded, setLoaded] = useState<{ exercise: string; solution: LoadedSolution } | null>(null)
  useEffect(() => {
    let isCurrent = true
    void getRpcClient()
      .exerciseSolution({ lab, exercise })
      .catch((error) => ({ changes: [], answer: '', problem: toApiFailure(error).message }))
      .then((solution) => isCurrent && setLoaded({ exercise, solution }))
    return () => {
      isCurrent = false
    }
  }, [lab, exercise])
  return loaded?.exercise === exercise ? loaded.solution : null
}
