import { createContext, useContext, useMemo } from 'react'
import { chooseOverviewBins } from '../../../../app/analysis/overview/run-overview.ts'
import type { TimeBins } from '../../../../app/analysis/overview/time-bins.ts'
import type { FinishedRun } from '../../../workspace/current-run/run-state.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { useSettledRows } from './use-settled-rows.ts'

/** Another run that the user switches to, and whose values the scales must therefore also fit. */
export interface Counterpart {
  readonly run: FinishedRun
  /** The original run decides the order of the rows on both sides. */
  readonly isOriginal: boolean
}

export const CounterpartContext = createContext<Counterpart | null>(null)

/** Returns the bins of the displayed run. They omit a long wait at its end. */
export function useTimeBins(): TimeBins {
  const counterpart = useContext(CounterpartContext)
  const indexes = useRun((run) => run.indexes)
  const rows = useSettledRows()
  // The overview is built again when the result arrives, and the bins must cover the same rows.
  const hasResult = useRun((run) => run.result !== null)
  const { binUs, count } = useMemo(
    () => chooseOverviewBins(counterpart ? [indexes, counterpart.run.indexes] : [indexes]),
    [indexes, rows, hasResult, counterpart],
  )
  return useMemo(() => ({ binUs, count }), [binUs, count])
}
